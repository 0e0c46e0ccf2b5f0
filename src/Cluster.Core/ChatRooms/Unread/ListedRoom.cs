namespace ActorCluster.ChatRooms;

/// <summary>An entry of a user's list, with what the database held for its counts at the same moment.</summary>
/// <param name="Entry">The entry. It counts all messages after the read position as unread, and no mentions.</param>
internal sealed record ListedRoom(OwnRoom Entry)
{
    /// <summary>The events that are neither read nor expired.</summary>
    public EventSpan Unread { get; init; }

    /// <summary>The journal position of the room's newest event.</summary>
    public long HeadPosition { get; init; }

    /// <summary>The user's own messages and the deleted ones, as of <see cref="UncountedUpTo"/>.</summary>
    public SequenceSet Uncounted { get; } = new();

    /// <summary>The journal position that the <see cref="UncountedWriter"/> had reached.</summary>
    public long UncountedUpTo { get; init; }

    /// <summary>The journal positions of the unread mentions, as of <see cref="MentionsUpTo"/>.</summary>
    public IReadOnlyList<long> Mentions { get; init; } = [];

    /// <summary>The journal position that the <see cref="MentionWriter"/> had reached.</summary>
    public long MentionsUpTo { get; init; }

    /// <summary>The streamed messages of which the user has read the beginning, but not the end.</summary>
    public IReadOnlyList<long> HalfRead { get; init; } = [];
}
