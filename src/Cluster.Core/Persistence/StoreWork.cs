using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>Something to be written, in a commit that it may share.</summary>
/// <param name="cancel">Whoever waits has given up; what has not begun by then need not be written.</param>
internal abstract class StoreWork(CancellationToken cancel)
{
    private readonly TaskCompletionSource _done = new();

    /// <summary>A second token with the same effect: see <see cref="IMayBeAbandoned"/>.</summary>
    public CancellationToken Abandoned { get; init; }

    public bool IsGivenUp => cancel.IsCancellationRequested || Abandoned.IsCancellationRequested;

    /// <summary>Ends when it is on stable storage, or with the reason why it is not known that it is.</summary>
    public Task Done => _done.Task;

    /// <summary>Set before <see cref="Tell"/>; null where it is written.</summary>
    public Exception? Failure { get; set; }

    /// <summary>How much of a commit it takes.</summary>
    public abstract int Rows { get; }

    /// <summary>The first failure that is the database's, and not another owner's write.</summary>
    public static Exception? FailureIn(List<StoreWork> writes) =>
        writes.Find(write => write.Failure is not (null or JournalConflictException))?.Failure;

    /// <summary>Ends <see cref="Done"/>, and runs what waits for it.</summary>
    public void Tell()
    {
        if (Failure is null)
            _done.TrySetResult();
        else
            _done.TrySetException(Failure);
    }
}

/// <summary>A row of the journal, without the actor that it is of.</summary>
/// <param name="Seq">Its number.</param>
/// <param name="Serializer">Who reads it.</param>
/// <param name="Manifest">Under which name.</param>
/// <param name="Message">Its bytes.</param>
/// <param name="Tags">By which it is found; null for none.</param>
internal readonly record struct JournalEntry(
    long Seq,
    int Serializer,
    string Manifest,
    byte[] Message,
    IReadOnlyCollection<string>? Tags = null
);

/// <summary>Events of one persistent actor, to be written together or not at all.</summary>
/// <param name="id">The actor's persistence id.</param>
/// <param name="entries">At least one, numbered without a gap.</param>
/// <param name="followsOn">They are refused where the journal lacks the event before them: it may have lost what it had acknowledged.</param>
/// <param name="cancel">As above.</param>
/// <param name="beside">What changes with them.</param>
internal sealed class EventsWork(
    string id,
    IReadOnlyList<JournalEntry> entries,
    bool followsOn,
    CancellationToken cancel,
    IReadOnlyList<StoreStatement>? beside = null
) : StoreWork(cancel)
{
    public string Id { get; } = id;

    public IReadOnlyList<StoreStatement> Beside { get; } = beside ?? [];

    public IReadOnlyList<JournalEntry> Entries => entries;

    /// <summary>The event that must be there; 0 for none.</summary>
    public long Follows { get; } = followsOn ? entries[0].Seq - 1 : 0;

    /// <inheritdoc />
    public override int Rows => Entries.Count;

    /// <summary>Another owner has written in its place.</summary>
    public void Conflicts() =>
        Failure = new JournalConflictException(
            $"{Id}: event {Entries[0].Seq} is not the next one of the journal; the actor is running elsewhere, or its journal has lost events."
        );
}

/// <summary>Statements that are committed together or not at all.</summary>
internal sealed class StatementWork : StoreWork
{
    /// <param name="statements">One SQL statement each. PostgreSQL's batches refuse more, but only when the commit happens to be shared.</param>
    /// <param name="cancel">As above.</param>
    public StatementWork(IReadOnlyList<StoreStatement> statements, CancellationToken cancel)
        : base(cancel)
    {
        if (statements.Any(statement => statement.Sql.Contains(';', StringComparison.Ordinal)))
            throw new ArgumentException("Give each SQL statement by itself.", nameof(statements));
        Statements = statements;
    }

    public StatementWork(StoreStatement statement, CancellationToken cancel)
        : this([statement], cancel) { }

    public StatementWork(string sql, (string Name, object Value)[] values, CancellationToken cancel)
        : this([new StoreStatement(sql, values)], cancel) { }

    /// <summary>How many rows it is expected to change.</summary>
    public int Weight { get; init; } = 1;

    /// <inheritdoc />
    public override int Rows => Weight;

    public IReadOnlyList<StoreStatement> Statements { get; }
}
