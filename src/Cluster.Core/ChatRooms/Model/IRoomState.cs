namespace ActorCluster.ChatRooms;

/// <summary>
/// The state that one kind of room has in addition to its members. This layer carries it in snapshots and replies
/// without reading it.
/// </summary>
internal interface IRoomState;

/// <summary>A state that may be too large for one frame between nodes, and is therefore sent in pages.</summary>
/// <remarks>
/// The room may change between two pages, so a later page may be newer than the first. A reader still gets the right
/// state by applying all events after the sequence number that came with the first page.
/// </remarks>
internal interface IPagedState : IRoomState
{
    /// <summary>The <see cref="StatePart.After"/> of the next page; empty if this is the last one.</summary>
    string Next { get; }

    /// <summary>Returns this state combined with its next page.</summary>
    IPagedState With(IPagedState nextPage);
}

/// <summary>Selects the part of a room's state that a query returns.</summary>
/// <param name="IsOwn">Whether to omit all users except the one who asks.</param>
/// <param name="After">The position of a page, empty for the first; null if the caller cannot read pages.</param>
internal readonly record struct StatePart(bool IsOwn = false, string? After = null);
