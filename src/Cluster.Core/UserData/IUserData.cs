using ActorCluster.ChatRooms;

namespace ActorCluster.Users;

/// <summary>Exports and erases what the cluster has stored of one user. Both are written to the audit log. Thread-safe.</summary>
public interface IUserData
{
    /// <summary>Writes a ZIP file with the user's profile, messages, reactions and files. It reads the whole journal once.</summary>
    /// <param name="user">The user's id, exactly as it is stored.</param>
    /// <param name="target">Left open. It need not be seekable, but must allow synchronous writes.</param>
    /// <param name="cancel">Stops the export, and leaves the file incomplete.</param>
    /// <exception cref="ChatRoomException">The database is unavailable.</exception>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    /// <exception cref="UnknownUserException">Nothing is stored of the id. Nothing was written.</exception>
    Task ExportAsync(string user, Stream target, CancellationToken cancel = default);

    /// <summary>
    /// Deletes the user's messages, reactions, files, status and display name for good, and takes all memberships and rights from
    /// the id, so that its next owner inherits nothing. Lock the account first: what the user writes later stays. The request is
    /// stored, and another node continues it if one fails. During a rolling update it ends only once all nodes are updated.
    /// </summary>
    /// <param name="user">The user's id, exactly as it is stored.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The finished erasure.</returns>
    /// <exception cref="ChatRoomException">The database is unavailable. Call again: an erasure that has begun continues.</exception>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    /// <exception cref="UnknownUserException">Nothing is stored of the id, and it was never erased.</exception>
    Task<UserErasure> EraseAsync(string user, CancellationToken cancel = default);

    /// <summary>Returns the latest erasure of a user; null if none is among the newest 1,000.</summary>
    /// <exception cref="ChatRoomException">The database is unavailable.</exception>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    Task<UserErasure?> FindErasureAsync(string user, CancellationToken cancel = default);
}

/// <summary>The erasure of one user.</summary>
/// <param name="User">The user's id.</param>
/// <param name="RequestedAt">When it was requested.</param>
public sealed record UserErasure(string User, DateTimeOffset RequestedAt)
{
    /// <summary>Whether it is complete.</summary>
    public bool IsDone { get; init; }

    /// <summary>The share of the journal that was searched, 0 to 1.</summary>
    public double Progress { get; init; }

    /// <summary>How many messages were deleted. After a node's failure it may be too low.</summary>
    public long Messages { get; init; }

    /// <summary>Once it is complete: tables of the classic engine that may still hold the user's texts, and how to drop them. Else empty.</summary>
    public string Remains { get; init; } = "";

    internal long Position { get; init; }

    /// <summary>A node has marked the request as done. If that was a node of 0.2.1, the id still has rights.</summary>
    internal bool IsContentErased { get; init; }
}
