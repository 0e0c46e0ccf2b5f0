using ActorCluster.Hosting;
using Akka.Persistence.Query;

namespace ActorCluster.Entities;

/// <summary>
/// Sends commands to the entities of one kind, and reads their states and events. It is available on every node that
/// has called <c>WithEntities</c> for that kind. Thread-safe.
/// </summary>
/// <remarks>
/// An id has 1 to 128 UTF-16 code units and no control characters; it is compared exactly. Entities need not be
/// created: an id without events is in the initial state. Calls are retried, also during a failover, until
/// <c>Cluster:Limits:AskTimeout</c> has passed.
/// </remarks>
public interface IEntities<TState, TCommand, TEvent>
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    /// <summary>Sends a command, and returns when its events are committed or it is rejected.</summary>
    /// <remarks>
    /// A retry with the same key must have the same user and command, but may differ in the order within sets and
    /// dictionaries, and in properties that have their default value. <c>Guid.Empty</c> is not a valid key. If a rule
    /// throws or exceeds a limit, the entity's node logs only the first such failure after the entity was loaded, so
    /// that a client cannot flood the log.
    /// </remarks>
    /// <param name="id">The entity's id.</param>
    /// <param name="command">The command.</param>
    /// <param name="user">
    /// The user whom the rules see as <see cref="CommandContext.User"/>, and who is stored with the events; null for
    /// none.
    /// </param>
    /// <param name="once">
    /// An idempotency key; null for none. Once a command with this key has produced events, a further call with the
    /// same key returns that command's reply and has no effect. The key is remembered for a day, and only among the
    /// entity's last 60,000 events.
    /// </param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <exception cref="ArgumentException">
    /// The id or user is invalid, or the command has no name, is too large or cannot be serialized.
    /// </exception>
    /// <exception cref="EntityException">
    /// There was no reply, the rules have failed, or the key was used for another command.
    /// </exception>
    Task<EntityReply> SendAsync(
        string id,
        TCommand command,
        string? user = null,
        Guid? once = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Returns the state. It includes every command that was acknowledged on any node before this call.
    /// </summary>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    /// <exception cref="EntityException">There was no reply, or the entity or its state cannot be read.</exception>
    Task<EntityView<TState>> GetAsync(string id, CancellationToken cancel = default);

    /// <summary>
    /// Streams the committed events in order, each once and without a gap. The stream waits through failures, and ends
    /// by itself only if the entity is deleted.
    /// </summary>
    /// <param name="id">The entity's id.</param>
    /// <param name="after">The sequence number of the last event that the caller has; 0 for all events.</param>
    /// <param name="cancel">Ends the stream.</param>
    /// <exception cref="ArgumentException">The id is invalid, or <paramref name="after"/> is negative.</exception>
    /// <exception cref="EntityException">The entity cannot be loaded, or an event cannot be read.</exception>
    IAsyncEnumerable<EntityEntry<TEvent>> ListenAsync(string id, long after = 0, CancellationToken cancel = default);

    /// <summary>
    /// Decodes an event from Akka.Persistence.Query. Returns null if it does not belong to this kind of entity,
    /// or only marks a deletion.
    /// </summary>
    /// <exception cref="EntityException">The event cannot be read.</exception>
    EntityEntry<TEvent>? Read(EventEnvelope envelope);

    /// <summary>
    /// Returns the ids of the entities that have a key, in the order of their UTF-8 bytes. The result reflects every
    /// command that was acknowledged on any node before this call.
    /// </summary>
    /// <param name="key">A key that the rules' <c>KeysOf</c> returns. It is compared exactly.</param>
    /// <param name="after">The last id of the previous page; null or empty for the first page.</param>
    /// <param name="limit">The most ids to return, 1 to 1,000.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <exception cref="ArgumentException">An argument is invalid.</exception>
    /// <exception cref="InvalidOperationException">The rules have no <c>KeysOf</c>.</exception>
    /// <exception cref="EntityException">The database is unavailable, or the keys are being rebuilt.</exception>
    Task<IReadOnlyList<string>> FindAsync(
        string key,
        string? after = null,
        int limit = 50,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Deletes an entity's events, state, timer and keys for good. Its id cannot be used again: commands are rejected
    /// with <c>Deleted</c>. Effects that it has committed are still handed over. The call is idempotent.
    /// </summary>
    /// <remarks>
    /// It also works for an entity that cannot be loaded. The events' rows are empty when the call returns, and are
    /// removed ten minutes later, or a day at a time later while a feed handler has not passed them. If the call fails
    /// after the deletion and is not repeated, events before the last 2,000 keep their content for those ten minutes.
    /// </remarks>
    /// <param name="id">The entity's id.</param>
    /// <param name="cancel">Stops the wait; the entity may still be deleted.</param>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    /// <exception cref="EntityException">There was no reply.</exception>
    Task DeleteAsync(string id, CancellationToken cancel = default);
}

/// <summary>An entity's reply to a command.</summary>
/// <param name="Seq">
/// The sequence number of the command's last event; without events, that of the entity's newest one.
/// </param>
/// <param name="Rejection">The reason for which the rules rejected the command; null if they accepted it.</param>
public sealed record EntityReply(long Seq, string? Rejection = null)
{
    /// <summary>Returns this reply, unless it is a rejection.</summary>
    /// <exception cref="RejectedException">It is a rejection.</exception>
    public EntityReply ThrowIfRejected() => Rejection is null ? this : throw new RejectedException(Rejection);
}

/// <summary>An entity's state.</summary>
/// <param name="State">The state after all events.</param>
/// <param name="Seq">The sequence number of the newest event, after which a stream can continue; 0 for none.</param>
public sealed record EntityView<TState>(TState State, long Seq)
{
    /// <summary>Whether the entity was deleted. Its state is then the initial one.</summary>
    public bool IsDeleted { get; init; }
}

/// <summary>A committed event.</summary>
/// <param name="Id">The entity's id.</param>
/// <param name="Seq">Its sequence number, without gaps from 1.</param>
/// <param name="At">When it was decided.</param>
/// <param name="User">The user whose command caused it; null for none.</param>
/// <param name="Event">The event.</param>
public sealed record EntityEntry<TEvent>(string Id, long Seq, DateTimeOffset At, string? User, TEvent Event)
{
    /// <summary>
    /// Returns whether this event is new to a reader that has handled its entity up to another one. After a rollback of
    /// the database, a new event may have a <see cref="Seq"/> that is not higher. It then replaces the lost events from
    /// that number on.
    /// </summary>
    /// <param name="seq">The <see cref="Seq"/> of the last event that was handled.</param>
    /// <param name="at">Its <see cref="At"/>.</param>
    public bool IsAfter(long seq, DateTimeOffset at) => Seq > seq || At > at;
}

/// <summary>A call to an entity has failed.</summary>
/// <param name="message">What failed, and what may be done.</param>
/// <param name="mayHaveTakenEffect">Whether the call may have taken effect, or still may.</param>
/// <param name="isTransient">Whether the same call may succeed later.</param>
/// <param name="inner">The cause, if it arose on this node.</param>
public sealed class EntityException(string message, bool mayHaveTakenEffect, bool isTransient, Exception? inner = null)
    : Exception(message, inner)
{
    /// <summary>
    /// Whether the call may have taken effect, or still may. If you retry such a call, pass the same idempotency key,
    /// so that it does not take effect twice.
    /// </summary>
    public bool MayHaveTakenEffect { get; } = mayHaveTakenEffect;

    /// <summary>Whether the same call may succeed later.</summary>
    public bool IsTransient { get; } = isTransient;
}
