using System.Diagnostics;
using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// Makes an actor's writes wait, so that somebody else can read its journal and add events to it, however busy the
/// actor is. A turn has one write, and lasts until it is disposed. Not thread-safe.
/// </summary>
/// <remarks>
/// Only progress depends on a turn, never safety: the journal's unique key still decides. The holder must be quick,
/// and must not wait for any other write, because other actors' writes can wait too.
/// </remarks>
internal abstract class JournalTurn : IAsyncDisposable
{
    /// <summary>The <see cref="Stopwatch"/> timestamp at which the turn was asked for.</summary>
    public long Began { get; } = Stopwatch.GetTimestamp();

    /// <param name="store">The database.</param>
    /// <param name="id">The actor's persistence id.</param>
    public static async Task<JournalTurn> TakeAsync(StoreAddress store, string id)
    {
        JournalTurn turn = store.IsPostgres ? new OnPostgres(store, id) : new OnSqlite(store);
        try
        {
            await turn.BeginAsync().ConfigureAwait(false);
            return turn;
        }
        catch (Exception)
        {
            await turn.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Returns false, with nothing written, if the events do not continue the actor's journal.</summary>
    public abstract Task<bool> TryWriteAsync(EventsWork work);

    /// <summary>Ends the turn. It may be called again.</summary>
    public abstract ValueTask DisposeAsync();

    protected abstract Task BeginAsync();

    /// <summary>Holds the turnstile, at which all journal writers wait.</summary>
    private sealed class OnSqlite(StoreAddress store) : JournalTurn
    {
        private readonly WriteTurnstile _turnstile = WriteTurnstile.Open(store);
        private readonly SqliteLane _lane = new(store);

        public override Task<bool> TryWriteAsync(EventsWork work) =>
            Task.Run(() => _lane.CommitOrFindConflict([work]) is null);

        public override ValueTask DisposeAsync()
        {
            _lane.Dispose();
            _turnstile.Dispose();
            return ValueTask.CompletedTask;
        }

        protected override Task BeginAsync() => Task.Run(_turnstile.Enter);
    }

    /// <summary>
    /// Inserts and deletes a row with the actor's next sequence number. Nobody ever sees it, but the unique key makes
    /// another insert of that number wait for the end of this transaction.
    /// </summary>
    private sealed class OnPostgres(StoreAddress store, string id) : JournalTurn
    {
        /// <summary>A claim loses to a write in flight. The next runs at once, before the actor can write again.</summary>
        private const int Claims = 3;

        private readonly PostgresLane _lane = new(store);

        public override Task<bool> TryWriteAsync(EventsWork work) => _lane.TryInsertAsync([work]);

        public override ValueTask DisposeAsync() => _lane.DisposeAsync();

        protected override Task BeginAsync()
        {
            var journal = store.Table(JournalSchema.Journal);
            (string, object)[] values = [("id", id), ("position", Random.Shared.NextInt64(long.MinValue, 0))];
            StoreStatement[] claim =
            [
                new(
                    $"""
                    INSERT INTO {journal}(ordering, persistence_id, sequence_number, created, message, deleted)
                    SELECT @position, @id, sequence_number + 1, 0, '', TRUE FROM {journal}
                    WHERE persistence_id = @id ORDER BY sequence_number DESC LIMIT 1
                    ON CONFLICT DO NOTHING
                    """,
                    values
                ),
                new($"DELETE FROM {journal} WHERE ordering = @position AND persistence_id = @id", values),
            ];
            return _lane.BeginAsync(Enumerable.Repeat(claim, Claims).SelectMany(statements => statements));
        }
    }
}
