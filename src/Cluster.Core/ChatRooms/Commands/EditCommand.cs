[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.EditCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Replaces the text of the user's own message. With an empty user, it edits a system message.</summary>
internal sealed record EditCommand(string User, long MessageSeq, string Text) : ChangeCommand(User, MessageSeq)
{
    /// <summary>The message's new data; empty to keep the current data.</summary>
    public string Data { get; init; } = "";

    public override uint ContentFingerprint => ComputeFingerprint("edit", Text, Data, MessageSeq);

    public override int TextLength => Text.Length + Data.Length;

    public override RoomEffects Effects => RoomEffects.Speak;

    public override Rejection? Validate(RoomKind kind) =>
        base.Validate(kind) ?? Rejection.ValidateText(Text, "text") ?? CustomData.Validate("", Data);
}

/// <summary>A message's text was replaced.</summary>
/// <param name="User">The message's author.</param>
/// <param name="MessageSeq">The message's sequence number.</param>
/// <param name="Text">
/// The new text; null if another change followed. The journal keeps a text only in the message's own row, so that it
/// can be deleted.
/// </param>
internal sealed record EditedEvent(string User, long MessageSeq, string? Text) : ChangedEvent(User, MessageSeq)
{
    /// <summary>The message's new data; empty if it has none, or if <see cref="Text"/> is null.</summary>
    public string Data { get; init; } = "";

    /// <summary>
    /// How a streamed message ended, if this event ends it; otherwise <see cref="StreamState.None"/>.
    /// </summary>
    public StreamState Stream { get; init; }

    public override string Kind => "edited";

    public override int TextLength => (Text?.Length ?? 0) + Data.Length;

    public EditedEvent WithoutContent() => this with { Text = null, Data = "" };

    /// <summary>
    /// Returns this event with the text and data of the stored message, if this event was the message's last edit.
    /// <paramref name="seq"/> is this event's sequence number.
    /// </summary>
    public EditedEvent WithContentOf(RoomEvent? message, long seq) =>
        message is SaidEvent { IsDeleted: false } stored && stored.EditedBy == seq
            ? this with
            {
                Text = stored.Text,
                Data = stored.Data,
            }
            : this;

    public override SaidEvent Apply(SaidEvent message, long seq)
    {
        if (EndsStream && message.Stream == StreamState.Open)
            message = message with { Stream = Stream, EndedBy = seq };
        return Text is null || message.IsDeleted || message.EditedBy > seq
            ? message
            : message with
            {
                Text = Text,
                Data = Data,
                EditedBy = seq,
            };
    }

    public override EventFacts Describe() =>
        new(RoomEntryKind.Edited)
        {
            MessageSeq = MessageSeq,
            Text = Text,
            Data = Data,
            Stream = Stream,
        };
}

internal sealed class EditCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<EditCommand>(
            7,
            "Edit",
            edit =>
                new()
                {
                    TargetSeq = edit.MessageSeq,
                    Text = edit.Text,
                    Data = edit.Data,
                },
            wire => new(wire.User, wire.TargetSeq, wire.Text) { Data = wire.Data }
        );
        codecs.Look<EditedEvent>(webhook: "message.edited", archive: "edited", read: (user, facts) =>
            facts.MessageSeq == 0
                ? null
                : new(user, facts.MessageSeq, facts.Text) { Data = facts.Data, Stream = facts.Stream }
        );
        codecs.Event<EditedEvent>(
            RoomWire.Edited,
            edited =>
                edited.Text is null
                    ? new() { TargetSeq = edited.MessageSeq, Stream = (int)edited.Stream }
                    : new()
                    {
                        TargetSeq = edited.MessageSeq,
                        Stream = (int)edited.Stream,
                        Text = edited.Text,
                        Data = edited.Data,
                    },
            wire =>
                new(wire.User, wire.TargetSeq, wire.HasText ? wire.Text : null)
                {
                    Data = wire.Data,
                    Stream = (StreamState)wire.Stream,
                }
        );
    }
}
