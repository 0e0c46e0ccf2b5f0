using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// A unit of work for <see cref="IStoreWriter"/>. It is atomic, and may share its commit with others.
/// </summary>
/// <param name="cancel">
/// Cancelled when the caller stops waiting. Work that has not begun by then is not written.
/// </param>
internal abstract class StoreWork(CancellationToken cancel)
{
    private readonly TaskCompletionSource _done = new();

    /// <summary>A second token that cancels work which has not begun; see <see cref="IMayBeAbandoned"/>.</summary>
    public CancellationToken Abandoned { get; init; }

    public bool IsCancelled => cancel.IsCancellationRequested || Abandoned.IsCancellationRequested;

    /// <summary>Completes when the work is durable. If the task fails, the work is not known to be committed.</summary>
    public Task Done => _done.Task;

    /// <summary>Called once when the work leaves the queue. It may add rows, and must not throw.</summary>
    public Action? BeforeCommit { get; init; }

    /// <summary>The error, which is set before <see cref="Complete"/>; null if the work was committed.</summary>
    public Exception? Failure { get; set; }

    /// <summary>The number of rows that the work counts as, which limits the size of a commit.</summary>
    public abstract int Rows { get; }

    /// <summary>
    /// Returns the first failure that is not a <see cref="JournalConflictException"/>; null if there is none.
    /// </summary>
    public static Exception? FailureIn(List<StoreWork> writes) =>
        writes.Find(write => write.Failure is not (null or JournalConflictException))?.Failure;

    /// <summary>Completes <see cref="Done"/>, and runs its continuations on this thread.</summary>
    public void Complete()
    {
        if (Failure is null)
            _done.TrySetResult();
        else
            _done.TrySetException(Failure);
    }
}

/// <summary>A row of the journal, without its persistence id.</summary>
/// <param name="Seq">The event's sequence number.</param>
/// <param name="Serializer">The id of the serializer.</param>
/// <param name="Manifest">The manifest, from which the serializer knows the type.</param>
/// <param name="Message">The serialized event.</param>
/// <param name="Tags">The tags for queries; null for none.</param>
internal readonly record struct JournalEntry(
    long Seq,
    int Serializer,
    string Manifest,
    byte[] Message,
    IReadOnlyCollection<string>? Tags = null
)
{
    /// <summary>The row's time in ticks; null for that of its commit.</summary>
    public long? Created { get; init; }
}

/// <summary>Events of one persistent actor, to be written together or not at all.</summary>
/// <param name="id">The actor's persistence id.</param>
/// <param name="entries">The events: at least one, numbered without a gap.</param>
/// <param name="requiresPredecessor">
/// Whether to reject the events if the journal lacks the preceding one. This detects that the database has lost
/// acknowledged commits, as it can in a failover.
/// </param>
/// <param name="cancel">Cancelled when the caller stops waiting.</param>
/// <param name="extraStatements">Further statements to run in the same commit.</param>
internal sealed class EventsWork(
    string id,
    IReadOnlyList<JournalEntry> entries,
    bool requiresPredecessor,
    CancellationToken cancel,
    IReadOnlyList<StoreStatement>? extraStatements = null
) : StoreWork(cancel)
{
    public string Id { get; } = id;

    public IReadOnlyList<StoreStatement> ExtraStatements { get; } = extraStatements ?? [];

    public IReadOnlyList<JournalEntry> Entries => entries;

    /// <summary>The sequence number of the event that the journal must already have; 0 for none.</summary>
    public long PredecessorSeq { get; } = requiresPredecessor ? entries[0].Seq - 1 : 0;

    /// <inheritdoc />
    public override int Rows => Entries.Count;

    /// <summary>Fails the work because its events do not continue the actor's journal.</summary>
    public void FailWithConflict() =>
        Failure = new JournalConflictException(
            $"{Id}: event {Entries[0].Seq} is not the next one of the journal; the actor is running elsewhere, "
                + "or its journal has lost events."
        );
}

/// <summary>Statements that are committed together or not at all.</summary>
internal sealed class StatementWork : StoreWork
{
    /// <param name="statements">
    /// The statements, each with a single SQL command. PostgreSQL rejects several commands in one statement only when
    /// it runs in a batch, which depends on whether the commit happens to be shared. Checking here makes that mistake
    /// fail every time.
    /// </param>
    /// <param name="cancel">Cancelled when the caller stops waiting.</param>
    public StatementWork(IReadOnlyList<StoreStatement> statements, CancellationToken cancel)
        : base(cancel)
    {
        if (statements.Any(statement => statement.Sql.Contains(';', StringComparison.Ordinal)))
            throw new ArgumentException("Pass each SQL statement separately.", nameof(statements));
        Statements = statements;
    }

    public StatementWork(StoreStatement statement, CancellationToken cancel)
        : this([statement], cancel) { }

    public StatementWork(string sql, (string Name, object Value)[] values, CancellationToken cancel)
        : this([new StoreStatement(sql, values)], cancel) { }

    /// <summary>How many rows the statements are expected to change.</summary>
    public int ExpectedRows { get; init; } = 1;

    /// <inheritdoc />
    public override int Rows => ExpectedRows;

    public IReadOnlyList<StoreStatement> Statements { get; }
}
