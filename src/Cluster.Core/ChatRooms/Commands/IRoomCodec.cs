namespace ActorCluster.ChatRooms;

/// <summary>
/// Defines how some commands and events are serialized. <see cref="RoomCodecAttribute{T}"/> registers it.
/// </summary>
internal interface IRoomCodec
{
    void Register(RoomCodecs codecs);
}

/// <summary>
/// The non-generic base of <see cref="RoomCodecAttribute{T}"/>, by which <see cref="RoomCodecs"/> finds all codecs.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal abstract class RoomCodecAttribute : Attribute
{
    public abstract IRoomCodec Create();
}

/// <summary>
/// Registers a codec from its own file, so that this layer need not reference the commands of higher layers.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class RoomCodecAttribute<T> : RoomCodecAttribute
    where T : IRoomCodec, new()
{
    public override IRoomCodec Create() => new T();
}
