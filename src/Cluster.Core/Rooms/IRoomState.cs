namespace ActorCluster.Rooms;

/// <summary>What one kind of room holds beside its members. This layer carries it in snapshots and answers without reading it.</summary>
internal interface IRoomState;

/// <summary>A state that may be too large for one frame between nodes, and so travels in pages.</summary>
/// <remarks>A later page may be newer than the first. Applying the events after the first page's head gives the right state.</remarks>
internal interface IPagedState : IRoomState
{
    /// <summary>The <see cref="StatePart.After"/> of the next page; empty if this is the last one.</summary>
    string Next { get; }

    IPagedState With(IPagedState nextPage);
}

/// <summary>Which part of a room's state is asked for.</summary>
/// <param name="IsOwn">Of all users, only the one who asks is included.</param>
/// <param name="After">The position of a page, empty for the first; null if the caller cannot read pages.</param>
internal readonly record struct StatePart(bool IsOwn = false, string? After = null);
