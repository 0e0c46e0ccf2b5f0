using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>
/// Copies a tenant's rooms to another cluster of the same release, so exactly that clients resume there. Both need
/// PostgreSQL. Thread-safe.
/// </summary>
/// <remarks>
/// A prefix selects the rooms whose names begin with it, and the users whose ids do, with their names, their blocks,
/// and their conversations with each other and with bots. The application must keep users away from the copy until it
/// is complete, and from the original afterwards; see examples/cells. Calls throw <see cref="HistoryException"/> if
/// they are rejected, and <see cref="ChatRoomException"/> if the database or a file store is unavailable.
/// </remarks>
public interface IRoomTransfers
{
    /// <summary>Counts what a transfer would copy, and what it would leave behind.</summary>
    /// <param name="prefix">The tenant's prefix, such as <c>acme.</c>.</param>
    /// <param name="cancel">Stops the call.</param>
    Task<PrefixContents> CountAsync(string prefix, CancellationToken cancel = default);

    /// <summary>Writes one pass of a transfer. Users may go on chatting.</summary>
    /// <param name="prefix">The tenant's prefix.</param>
    /// <param name="target">The stream that the other cluster reads with <see cref="ReceiveAsync"/>.</param>
    /// <param name="after">The last pass that the other cluster has received whole; null for the first pass.</param>
    /// <param name="cancel">Stops the call.</param>
    /// <exception cref="HistoryException">
    /// A user is being erased, or was since the first pass; or a feed handler has been stuck on the rooms for 15 s.
    /// </exception>
    Task<TransferPass> SendAsync(
        string prefix,
        Stream target,
        TransferPass? after = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Waits until the feed handlers have processed the rooms' events, and writes the rest. Users must be kept away.
    /// Repeat it until a pass <see cref="TransferPass.IsComplete"/>.
    /// </summary>
    /// <inheritdoc cref="SendAsync" />
    Task<TransferPass> SendLastAsync(
        string prefix,
        Stream target,
        TransferPass? after = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Stores one pass. Its events reach no handler or webhook here, except for the notices that were not yet due in
    /// the other cluster. After a failure, remove the copy and begin again.
    /// </summary>
    /// <param name="prefix">The tenant's prefix.</param>
    /// <param name="source">What <see cref="SendAsync"/> has written. It is trusted like the database itself.</param>
    /// <param name="cancel">Stops the call.</param>
    /// <exception cref="HistoryException">
    /// The pass is cut off, or a first one finds rooms with the prefix; or this cluster has another release or a
    /// shorter retention, or lacks a bot.
    /// </exception>
    Task ReceiveAsync(string prefix, Stream source, CancellationToken cancel = default);

    /// <summary>
    /// Deletes for good all that a transfer copies, and the users' statuses. After a failure, call it again.
    /// </summary>
    /// <param name="prefix">The tenant's prefix.</param>
    /// <param name="cancel">Stops the call.</param>
    /// <returns>
    /// False, and nothing is deleted, while a feed handler has not processed all events of the rooms. Pending
    /// notices are dropped.
    /// </returns>
    Task<bool> TryRemoveAsync(string prefix, CancellationToken cancel = default);
}

/// <summary>What a cluster has under a prefix. Only the rooms are transferred.</summary>
/// <param name="Rooms">The rooms and conversations, including deleted ones.</param>
/// <param name="Conferences">The conferences whose names begin with it, including those that have ended.</param>
/// <param name="Entities">The application's entities whose ids begin with it.</param>
/// <param name="Jobs">
/// The waiting and running jobs whose input has the tenant's name as a word: <c>acme</c> for the prefix <c>acme.</c>.
/// </param>
public sealed record PrefixContents(long Rooms, long Conferences, long Entities, long Jobs)
{
    /// <summary>Those of <see cref="Jobs"/> that are running or due, such as an assistant's answers.</summary>
    public long ActiveJobs { get; init; }

    /// <summary>The conversations with a person who lacks the prefix.</summary>
    public long SharedConversations { get; init; }
}

/// <summary>A pass that was written.</summary>
public sealed record TransferPass
{
    internal TransferPass() { }

    /// <summary>The number of new events in it.</summary>
    public long Events { get; internal init; }

    /// <summary>The number of files that it lacks, because their contents are lost.</summary>
    public long LostFiles { get; internal init; }

    /// <summary>
    /// Whether it is a last pass, and the rooms got no event while it was written. Only then is the copy consistent.
    /// </summary>
    public bool IsComplete { get; internal init; }

    /// <summary>The journal position up to which it has the events.</summary>
    internal long Position { get; init; }

    /// <summary>The time of the last erasure before the first pass.</summary>
    internal long LastErasure { get; init; }
}
