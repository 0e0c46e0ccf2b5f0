using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>What is asked of a room.</summary>
internal abstract record RoomCommand(string User)
{
    /// <summary>The user is an admin of the server: he may do in every room what an owner may.</summary>
    public bool IsAdmin { get; init; }

    /// <summary>By which a repeat is told from another command under the same id; never 0. The same in every release.</summary>
    public abstract uint Mark { get; }

    private protected static uint MarkOf(string kind, string text = "", string whom = "", long number = 0)
    {
        var mark = 2166136261; // FNV-1a.
        foreach (var part in (ReadOnlySpan<string>)[kind, text, whom])
        {
            foreach (var character in part) mark = (mark ^ character) * 16777619;
            mark = (mark ^ uint.MaxValue) * 16777619;
        }
        return ((mark ^ (uint)number) * 16777619) | 1;
    }

    /// <summary>Makes the room, with the user its first member.</summary>
    public sealed record Create(string User) : RoomCommand(User)
    {
        /// <inheritdoc cref="Join.IsAttended" />
        public bool IsAttended { get; init; }

        /// <summary>Under which it is shown; empty: its name.</summary>
        public string Title { get; init; } = "";

        /// <summary>What it is about.</summary>
        public string Topic { get; init; } = "";

        /// <inheritdoc />
        public override uint Mark => MarkOf("create");
    }

    /// <summary>The user becomes a member; a new public room is made.</summary>
    public sealed record Join(string User) : RoomCommand(User)
    {
        /// <summary>The user comes over a connection. A conference lets him go when he has none any more; a chat room does not care.</summary>
        public bool IsAttended { get; init; }

        /// <inheritdoc />
        public override uint Mark => MarkOf("join");
    }

    /// <summary>Ends membership, or declines an invitation.</summary>
    public sealed record Leave(string User) : RoomCommand(User)
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf("leave");
    }

    /// <summary>Appends a message; the user must be a member.</summary>
    public sealed record Say(string User, string Text) : RoomCommand(User)
    {
        /// <summary>Sequence of the message that it answers; 0 for none.</summary>
        public long Reply { get; init; }

        /// <summary>Ids of the files that it carries, none twice.</summary>
        public IReadOnlyList<string> Files { get; init; } = [];

        /// <summary>Those of them that the user may say, which the room's owner has looked up.</summary>
        public IReadOnlyList<RoomFile> Found { get; init; } = [];

        /// <inheritdoc />
        public override uint Mark => MarkOf("say", Text, string.Concat(Files), Reply);
    }

    /// <summary>Changes the room, or how somebody stands to it.</summary>
    /// <param name="User">Who.</param>
    /// <param name="Act">What.</param>
    /// <param name="Whom">To whom; empty where it concerns the room.</param>
    /// <param name="Text">With <see cref="RoomAct.Title"/> and <see cref="RoomAct.Topic"/>.</param>
    public sealed record Manage(string User, RoomAct Act, string Whom = "", string Text = "") : RoomCommand(User)
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf("manage", Text, Whom, (long)Act);
    }

    /// <summary>Does something to a message.</summary>
    /// <param name="User">Who.</param>
    /// <param name="Of">Sequence of the message.</param>
    public abstract record Change(string User, long Of) : RoomCommand(User)
    {
        /// <summary>The message as it reads now, which the room's owner has looked up; null for none.</summary>
        public RoomEvent.Said? Original { get; init; }
    }

    /// <summary>Gives one's own message another text.</summary>
    public sealed record Edit(string User, long Of, string Text) : Change(User, Of)
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf("edit", Text, number: Of);
    }

    /// <summary>Deletes one's own message, or as a moderator anybody's.</summary>
    public sealed record Delete(string User, long Of) : Change(User, Of)
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf("delete", number: Of);
    }

    /// <summary>Reacts to a message by an emoji, or takes that back.</summary>
    public sealed record React(string User, long Of, string Emoji, bool IsOff = false) : Change(User, Of)
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf(IsOff ? "unreact" : "react", Emoji, number: Of);
    }
}
