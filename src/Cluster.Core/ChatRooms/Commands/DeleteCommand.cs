[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.DeleteCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Deletes the user's own message or, for a moderator, any message.</summary>
internal sealed record DeleteCommand(string User, long MessageSeq) : ChangeCommand(User, MessageSeq)
{
    public override uint ContentFingerprint => ComputeFingerprint("delete", number: MessageSeq);

    public override Rejection? Validate(RoomKind kind) => null;
}

/// <summary>A message was deleted, which removes its text, data, reactions and files.</summary>
internal sealed record DeletedEvent(string User, long MessageSeq) : ChangedEvent(User, MessageSeq)
{
    public override string Kind => "deleted";

    // A SaidEvent is a stored chat message.
    public override SaidEvent Apply(SaidEvent message, long seq)
    {
        if (message.Stream == StreamState.Open)
            message = message with { EndedBy = seq };
        return message with
        {
            Text = "",
            Type = "",
            Data = "",
            IsDeleted = true,
            Reactions = [],
            Files = [],
            Stream = StreamState.None,
        };
    }

    public override EventFacts Describe() => new(RoomEntryKind.Deleted) { MessageSeq = MessageSeq };
}

internal sealed class DeleteCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<DeleteCommand>(
            8,
            "Delete",
            delete => new() { TargetSeq = delete.MessageSeq },
            wire => new(wire.User, wire.TargetSeq)
        );
        codecs.Look<DeletedEvent>(webhook: "message.deleted", archive: "deleted", read: (user, facts) =>
            facts.MessageSeq == 0 ? null : new(user, facts.MessageSeq)
        );
        codecs.Event<DeletedEvent>(
            RoomWire.Deleted,
            deleted => new() { TargetSeq = deleted.MessageSeq },
            wire => new(wire.User, wire.TargetSeq)
        );
    }
}
