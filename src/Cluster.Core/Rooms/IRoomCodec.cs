namespace ActorCluster.Rooms;

/// <summary>Says how some commands and events are written. <see cref="RoomCodecAttribute{T}"/> registers it.</summary>
internal interface IRoomCodec
{
    void Register(RoomCodecs codecs);
}

[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal abstract class RoomCodecAttribute : Attribute
{
    public abstract IRoomCodec Create();
}

/// <summary>Registers a codec from its own file, so that this layer names no command of the layers above it.</summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class RoomCodecAttribute<T> : RoomCodecAttribute
    where T : IRoomCodec, new()
{
    public override IRoomCodec Create() => new T();
}
