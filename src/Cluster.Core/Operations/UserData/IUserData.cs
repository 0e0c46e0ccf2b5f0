using ActorCluster.ChatRooms;

namespace ActorCluster.Users;

/// <summary>
/// Exports and erases the data that the cluster has stored about one user. Both actions are written to the audit log.
/// Thread-safe.
/// </summary>
public interface IUserData
{
    /// <summary>
    /// Writes a ZIP file with the user's profile, messages, reactions and files. It reads the whole journal once.
    /// </summary>
    /// <param name="user">The user's id, exactly as it is stored.</param>
    /// <param name="target">
    /// The stream to write to, which is left open. It need not be seekable, but must allow synchronous writes.
    /// </param>
    /// <param name="cancel">Stops the export, and leaves the file incomplete.</param>
    /// <exception cref="ChatRoomException">The database is unavailable.</exception>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    /// <exception cref="UnknownUserException">Nothing is stored about the id. Nothing was written.</exception>
    Task ExportAsync(string user, Stream target, CancellationToken cancel = default);

    /// <summary>
    /// Permanently deletes the user's messages, reactions, files, status and display name, and removes all memberships
    /// and rights from the id, so that a later user with the same id inherits nothing. Lock the account first, because
    /// anything that the user writes later is kept. The request is stored, so another node continues it if a node
    /// fails. During a rolling update, it finishes only once all nodes are updated.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Each message is deleted by its room, so sequence numbers keep having no gaps. Clients and feed handlers get a
    /// <c>deleted</c> event for each message and an empty <c>topic</c> event for each topic, both without a user.
    /// Afterwards, the user's content reaches a client only if a node had already queued it. Answers that an assistant
    /// is writing for the user are deleted too.
    /// </para>
    /// <para>
    /// A room forgets the user's invitations, guest role and right to return as its last owner, and records that as an
    /// <c>erased</c> event. An owner is succeeded by a member who is neither a guest nor a bot. The only host of a
    /// conference is succeeded by the participant who joined first, or else by a user who may enter, but never by a
    /// guest. The blocks that the user has set end.
    /// </para>
    /// <para>
    /// These traces go by themselves. The id in the record of a sign-out is dropped a day after the cookie would have
    /// expired, and the id in an assistant's jobs with those jobs. The 32-bit hashes of the user's last commands, from
    /// which only a very short text can be guessed, are dropped from the first snapshot that a room writes a day or
    /// more later. The hourly clean-up deletes a copy that an interrupted <c>files move</c> or <c>files put-back</c>
    /// finishes after the erasure. An open page shows the user's topics and titles until it is reloaded.
    /// </para>
    /// </remarks>
    /// <param name="user">The user's id, exactly as it is stored.</param>
    /// <param name="cancel">Stops the wait; the erasure itself continues.</param>
    /// <returns>The finished erasure.</returns>
    /// <exception cref="ChatRoomException">
    /// The database is unavailable. Call again: an erasure that has begun continues.
    /// </exception>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    /// <exception cref="UnknownUserException">Nothing is stored about the id, and it was never erased.</exception>
    Task<UserErasure> EraseAsync(string user, CancellationToken cancel = default);

    /// <summary>
    /// Returns the latest erasure of a user, or null if there is none. Completed erasures beyond the newest 1,000 are
    /// forgotten.
    /// </summary>
    /// <exception cref="ChatRoomException">The database is unavailable.</exception>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    Task<UserErasure?> FindErasureAsync(string user, CancellationToken cancel = default);
}

/// <summary>The erasure of one user.</summary>
/// <param name="User">The user's id.</param>
/// <param name="RequestedAt">When the erasure was requested.</param>
public sealed record UserErasure(string User, DateTimeOffset RequestedAt)
{
    /// <summary>Whether the erasure is complete.</summary>
    public bool IsDone { get; init; }

    /// <summary>The fraction of the journal that has been searched, 0 to 1.</summary>
    /// <remarks>It can fall while the journal grows.</remarks>
    public double Progress { get; init; }

    /// <summary>The number of deleted messages. After a node failure, it may be too low.</summary>
    public long Messages { get; init; }

    /// <summary>
    /// Once the erasure is complete, describes where the user's data may remain and how to remove it, such as in the
    /// tables that an upgrade has left. Otherwise it is empty.
    /// </summary>
    public string Remains { get; init; } = "";

    /// <summary>The journal position up to which the user's content has been removed.</summary>
    internal long Position { get; init; }

    /// <summary>
    /// Whether a node has recorded the request as done. After an upgrade, that may mean that only the user's
    /// content is removed, and that the id still has its rights.
    /// </summary>
    internal bool IsContentErased { get; init; }
}
