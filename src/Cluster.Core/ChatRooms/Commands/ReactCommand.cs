[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.ReactCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Adds an emoji to a message or, with <c>IsOff</c>, removes it.</summary>
internal sealed record ReactCommand(string User, long MessageSeq, string Emoji, bool IsOff = false)
    : ChangeCommand(User, MessageSeq)
{
    public override uint ContentFingerprint =>
        ComputeFingerprint(IsOff ? "unreact" : "react", Emoji, number: MessageSeq);

    public override int TextLength => Emoji.Length;

    public override RoomEffects Effects => RoomEffects.Speak;

    public override Rejection? Validate(RoomKind kind) => base.Validate(kind) ?? ValidateEmoji();

    private Rejection? ValidateEmoji() =>
        ChatNames.IsEmoji(Emoji)
            ? null
            : Rejection.Invalid("emoji", $"A reaction is one emoji of 1 to {ChatNames.EmojiMax} UTF-16 code units.");
}

/// <summary>The user added an emoji to a message or, with <c>IsOff</c>, removed it.</summary>
internal sealed record ReactedEvent(string User, long MessageSeq, string Emoji, bool IsOff)
    : ChangedEvent(User, MessageSeq)
{
    public override string Kind => "reacted";

    public override int TextLength => Emoji.Length;

    public override SaidEvent Apply(SaidEvent message, long seq)
    {
        var before = message.Reactions.FirstOrDefault(r => r.Emoji == Emoji);
        var hasReacted = before?.Users.Contains(User) ?? false;
        var isAlreadyApplied = IsOff ? !hasReacted : hasReacted;
        if (message.IsDeleted || isAlreadyApplied)
            return message;
        if (before is null)
            return message with { Reactions = [.. message.Reactions, new Reaction(Emoji, [User])] };
        var after = before with { Users = IsOff ? [.. before.Users.Where(u => u != User)] : [.. before.Users, User] };
        return message with
        {
            Reactions = [.. message.Reactions.Select(r => r == before ? after : r).Where(r => r.Users.Count > 0)],
        };
    }

    public override EventFacts Describe() =>
        new(RoomEntryKind.Reacted)
        {
            MessageSeq = MessageSeq,
            Text = Emoji.Length > 0 ? Emoji : null,
            IsOff = IsOff,
        };
}

/// <summary>An emoji under a message, with the users who added it, the earliest first.</summary>
internal sealed record Reaction(string Emoji, IReadOnlyList<string> Users);

internal sealed class ReactCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<ReactCommand>(
            9,
            "React",
            react =>
                new()
                {
                    TargetSeq = react.MessageSeq,
                    Text = react.Emoji,
                    Off = react.IsOff,
                },
            wire => new(wire.User, wire.TargetSeq, wire.Text, wire.Off)
        );
        codecs.Look<ReactedEvent>(webhook: "message.reacted", archive: "reacted", read: (user, facts) =>
            facts.MessageSeq == 0 ? null : new(user, facts.MessageSeq, facts.Text ?? "", facts.IsOff)
        );
        codecs.Event<ReactedEvent>(
            RoomWire.Reacted,
            reacted =>
                new()
                {
                    TargetSeq = reacted.MessageSeq,
                    Text = reacted.Emoji,
                    Off = reacted.IsOff,
                },
            wire => new(wire.User, wire.TargetSeq, wire.Text, wire.Off)
        );
    }
}
