[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.SetDataCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Replaces the room's type and data.</summary>
internal sealed record SetDataCommand(string User, string Type, string Data) : RoomCommand(User)
{
    public override uint ContentFingerprint => ComputeFingerprint("data", Data, Type);

    public override int TextLength => Type.Length + Data.Length;

    public override RoomEffects Effects => RoomEffects.Speak | RoomEffects.Moderate;

    public override Rejection? Validate(RoomKind kind) => CustomData.Validate(Type, Data);
}

/// <summary>The room's type and data were replaced.</summary>
internal sealed record DataSetEvent(string User, string Type, string Data) : RoomEvent(User)
{
    public override string Kind => "data";

    public override int TextLength => Type.Length + Data.Length;

    public override EventFacts Describe() => new(RoomEntryKind.DataSet) { Type = Type, Data = Data };
}

internal sealed class SetDataCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<SetDataCommand>(
            11,
            "SetData",
            set => new() { Type = set.Type, Data = set.Data },
            wire => new(wire.User, wire.Type, wire.Data)
        );
        codecs.Look<DataSetEvent>(archive: "data", read: (user, facts) => new(user, facts.Type, facts.Data));
        codecs.Event<DataSetEvent>(
            "room.data.v1",
            set => new() { Type = set.Type, Data = set.Data },
            wire => new(wire.User, wire.Type, wire.Data)
        );
    }
}
