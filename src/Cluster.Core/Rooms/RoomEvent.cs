using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>What happened in a room: one row of its journal. Its place there is its sequence.</summary>
internal abstract record RoomEvent(string User)
{
    /// <summary>The room exists, with its first member.</summary>
    public sealed record Created(string User) : RoomEvent(User)
    {
        /// <inheritdoc cref="RoomCommand.Join.IsAttended" />
        public bool IsAttended { get; init; }

        /// <summary>The user is its owner. Rooms of before there were owners have none.</summary>
        public bool IsOwned { get; init; }

        /// <inheritdoc cref="RoomCommand.Create.Title" />
        public string Title { get; init; } = "";

        /// <inheritdoc cref="RoomCommand.Create.Topic" />
        public string Topic { get; init; } = "";
    }

    /// <summary>The user is a member from here on.</summary>
    public sealed record Joined(string User) : RoomEvent(User)
    {
        /// <inheritdoc cref="RoomCommand.Join.IsAttended" />
        public bool IsAttended { get; init; }
    }

    /// <summary>The user is a member no more.</summary>
    public sealed record Left(string User) : RoomEvent(User);

    /// <summary>The user said something. The journal keeps it as it reads after all changes.</summary>
    public sealed record Said(string User, string Text) : RoomEvent(User)
    {
        /// <inheritdoc cref="RoomCommand.Say.Reply" />
        public long Reply { get; init; }

        /// <summary>Sequence of the event that gave it its text; 0: it was never edited.</summary>
        public long EditedBy { get; init; }

        /// <summary>Its text is gone.</summary>
        public bool IsDeleted { get; init; }

        /// <summary>By emoji, the earliest first.</summary>
        public IReadOnlyList<Reaction> Reactions { get; init; } = [];

        /// <summary>What it carries, in the order of whoever sent it.</summary>
        public IReadOnlyList<RoomFile> Files { get; init; } = [];
    }

    /// <summary>The user changed the room, or how somebody stands to it.</summary>
    public sealed record Managed(string User, RoomAct Act, string Whom, string Text) : RoomEvent(User);

    /// <summary>A message reads otherwise from here on.</summary>
    /// <param name="User">Who changed it.</param>
    /// <param name="Of">Its sequence.</param>
    public abstract record Changed(string User, long Of) : RoomEvent(User)
    {
        /// <summary>The message after the change; taken in again, it changes nothing.</summary>
        /// <param name="message">Before it.</param>
        /// <param name="seq">Of this event.</param>
        public abstract Said Apply(Said message, long seq);
    }

    /// <summary>It has another text.</summary>
    /// <param name="User">Who said it.</param>
    /// <param name="Of">Its sequence.</param>
    /// <param name="Text">Null where another change followed: the journal keeps a text in one place alone, so that it can be deleted.</param>
    public sealed record Edited(string User, long Of, string? Text) : Changed(User, Of)
    {
        /// <inheritdoc />
        public override Said Apply(Said message, long seq) => Text is null || message.IsDeleted || message.EditedBy > seq ? message : message with { Text = Text, EditedBy = seq };
    }

    /// <summary>It is gone.</summary>
    public sealed record Deleted(string User, long Of) : Changed(User, Of)
    {
        /// <inheritdoc />
        public override Said Apply(Said message, long seq) => message with { Text = "", IsDeleted = true, Reactions = [], Files = [] };
    }

    /// <summary>The user reacted to it, or takes that back.</summary>
    public sealed record Reacted(string User, long Of, string Emoji, bool IsOff) : Changed(User, Of)
    {
        /// <inheritdoc />
        public override Said Apply(Said message, long seq)
        {
            var before = message.Reactions.FirstOrDefault(r => r.Emoji == Emoji);
            if (message.IsDeleted || (before?.Users.Contains(User) ?? false) != IsOff) return message;
            if (before is null) return message with { Reactions = [.. message.Reactions, new Reaction(Emoji, [User])] };
            var after = before with { Users = IsOff ? [.. before.Users.Where(u => u != User)] : [.. before.Users, User] };
            return message with { Reactions = [.. message.Reactions.Select(r => r == before ? after : r).Where(r => r.Users.Count > 0)] };
        }
    }
}

/// <summary>An emoji under a message.</summary>
/// <param name="Emoji">Which.</param>
/// <param name="Users">Who reacted by it, the earliest first.</param>
internal sealed record Reaction(string Emoji, IReadOnlyList<string> Users);
