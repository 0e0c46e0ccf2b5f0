using ActorCluster.ChatRooms;

[assembly: ActorCluster.Rooms.RoomCodec<ActorCluster.Rooms.EditCodec>]

namespace ActorCluster.Rooms;

/// <summary>Replaces the text of the user's own message.</summary>
internal sealed record EditCommand(string User, long Of, string Text) : ChangeCommand(User, Of)
{
    public override uint Mark => MarkOf("edit", Text, number: Of);

    public override int TextLength => Text.Length;

    public override CommandIntent? Intent => CommandIntent.Speak;

    public override Rejection? Validate(RoomKind kind) => base.Validate(kind) ?? Rejection.UnlessText(Text, "text");
}

/// <summary>A message has another text.</summary>
/// <param name="User">Its author.</param>
/// <param name="Of">Its sequence number.</param>
/// <param name="Text">Null if another change followed: the journal keeps a text in one row only, so that it can be deleted.</param>
internal sealed record EditedEvent(string User, long Of, string? Text) : ChangedEvent(User, Of)
{
    public override string Kind => "edited";

    public override int TextLength => Text?.Length ?? 0;

    public override SaidEvent Apply(SaidEvent message, long seq) =>
        Text is null || message.IsDeleted || message.EditedBy > seq ? message : message with { Text = Text, EditedBy = seq };

    public override RoomEntry Describe(RoomEntry entry) => entry with { Kind = RoomEntryKind.Edited, Of = Of, Text = Text ?? "" };
}

internal sealed class EditCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<EditCommand>(7, "Edit", edit => new() { Of = edit.Of, Text = edit.Text }, wire => new(wire.User, wire.Of, wire.Text));
        codecs.Event<EditedEvent>(
            "room.edited.v1",
            edited => edited.Text is null ? new() { Of = edited.Of } : new() { Of = edited.Of, Text = edited.Text },
            wire => new(wire.User, wire.Of, wire.HasText ? wire.Text : null));
    }
}
