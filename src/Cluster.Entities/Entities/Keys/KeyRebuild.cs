using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Entities;

/// <summary>
/// Writes the keys of a kind's existing entities, after the rules for keys were added or changed. It begins once all
/// hosts have the same rules, so that every later event maintains its own keys.
/// </summary>
internal sealed partial class KeyRebuild(EntityKind kind, KeyIndex index, JournalStore journal, ILogger log)
{
    private const int PositionsPerStep = 50_000;
    private const int EntitiesPerStep = 200;

    /// <summary>Entities with more events are replayed one at a time, so that the node keeps serving.</summary>
    private const int ShortHistoryMax = 20;

    private readonly StoreReader _reader = new(journal.Address, connectionsMax: 1);
    private readonly StoredEntities _entities = new(journal);
    private readonly KeyTable _keys = new(journal.Address);
    private readonly string _indexes = journal.Address.Table(KeyTable.Indexes);

    public string? Warning { get; private set; }

    /// <param name="rebuildsHere">Whether this node does the work. The other hosts only invalidate the keys.</param>
    /// <param name="stop">Stops the step.</param>
    public async Task<NextStep> StepAsync(bool rebuildsHere, CancellationToken stop)
    {
        var other = index.HostWithOtherKeys;
        if (other is null && !rebuildsHere)
        {
            Warning = null;
            return NextStep.AfterPeriod;
        }

        var progress = await ReadProgressAsync().ConfigureAwait(false);
        Warning = WarningOf(other, progress);
        if (progress is not null && (other is not null || progress.Version != kind.KeysVersion))
            await WriteAsync([new($"DELETE FROM {_indexes} WHERE kind = @kind", ("kind", kind.Name))], stop)
                .ConfigureAwait(false);
        else if (other is not null || progress?.Position >= progress?.Target)
            return NextStep.AfterPeriod;
        else if (progress is null)
            await WriteAsync([_keys.ForgetUnreadable(kind.Name), index.Begin], stop).ConfigureAwait(false);
        else
            await ContinueAsync(progress, stop).ConfigureAwait(false);
        return NextStep.SoonIf(hasMore: true);
    }

    [LoggerMessage(2372, LogLevel.Warning, "The keys of entity {Entity} cannot be rebuilt: {Reason}")]
    private static partial void NotRebuilt(ILogger log, string entity, string reason);

    private string? WarningOf(string? other, Progress? progress)
    {
        if (other is not null)
            return $"Entities of the kind {kind.Name} may not be found while node {other} has other keys.";
        return progress is { Unreadable: > 0 } && progress.Position >= progress.Target
            ? $"The keys of {progress.Unreadable} of the entities of the kind {kind.Name} could not be rebuilt, so "
                + "look-ups, exports and erasures may miss them. The log names them (event 2372). "
                + "Delete them, or fix the rules and raise KeysVersion."
            : null;
    }

    private async Task<Progress?> ReadProgressAsync()
    {
        var read = new StoreStatement(
            $"SELECT version, position, target, {_keys.UnreadableCount} FROM {_indexes} WHERE kind = @kind",
            ("kind", kind.Name)
        );
        var rows = await _reader
            .ReadAsync(read, row => new Progress(row.GetString(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3)))
            .ConfigureAwait(false);
        return rows.FirstOrDefault();
    }

    private async Task ContinueAsync(Progress progress, CancellationToken stop)
    {
        var upTo = Math.Min(progress.Target, progress.Position + PositionsPerStep);
        var table = journal.Address.Table(JournalSchema.Journal);
        // An entity that has lost its first events must be found too, so that it is reported.
        var firstEvents = new StoreStatement(
            $"""
            SELECT ordering, persistence_id FROM {table} j
            WHERE ordering > @after AND ordering <= @upTo
                AND {journal.Address.Sql.Position}(persistence_id, @prefix) = 1
                AND (sequence_number + 0 = 1 OR sequence_number = (
                    SELECT sequence_number FROM {table} WHERE persistence_id = j.persistence_id
                    ORDER BY sequence_number LIMIT 1))
            ORDER BY ordering LIMIT {EntitiesPerStep}
            """,
            ("after", progress.Position),
            ("upTo", upTo),
            ("prefix", kind.PersistenceIdPrefix)
        );
        var found = await _reader
            .ReadAsync(firstEvents, row => (Position: row.GetInt64(0), Id: row.GetString(1)))
            .ConfigureAwait(false);
        // The entities' own commits lock their rows in this order too, which avoids deadlocks.
        var ids = found.Select(entity => entity.Id).Order(StringComparer.Ordinal);
        using var longReplay = new SemaphoreSlim(1);
        var replacements = await Task.WhenAll(ids.Select(id => KeysOfAsync(id, longReplay, stop)))
            .ConfigureAwait(false);
        var reached = found.Count == EntitiesPerStep ? found[^1].Position : upTo;
        StoreStatement[] end = reached >= progress.Target ? [index.EndInterim] : [];
        var advance = new StoreStatement(
            $"""
            UPDATE {_indexes} SET position = @reached
            WHERE kind = @kind AND version = @version AND position = @after AND target = @target
            """,
            ("reached", reached),
            ("kind", kind.Name),
            ("version", progress.Version),
            ("after", progress.Position),
            ("target", progress.Target)
        );
        await WriteAsync([.. replacements.SelectMany(statements => statements), advance, .. end], stop)
            .ConfigureAwait(false);
    }

    /// <summary>Returns the statements that write an entity's keys, or mark it as unreadable.</summary>
    private async Task<StoreStatement[]> KeysOfAsync(
        string persistenceId,
        SemaphoreSlim longReplay,
        CancellationToken stop
    )
    {
        var key = EntityKind.KeyOfPersistenceId(persistenceId);
        var newest = await _entities.NewestAsync(persistenceId, stop).ConfigureAwait(false);
        if (newest.IsDeletion)
            return [];
        var isLong = newest.Seq > ShortHistoryMax;
        if (isLong)
            await longReplay.WaitAsync(stop).ConfigureAwait(false);
        try
        {
            var memory = await _entities.LoadAsync(kind, key, long.MaxValue, stop).ConfigureAwait(false);
            return _keys.Replace(kind.Name, kind.IdOf(key), memory.Head, memory.Keys(), kind.KeysVersion);
        }
        catch (InvalidDataException cause)
        {
            NotRebuilt(log, EntityKind.Describe(key), OneLine.Sanitize(cause.Message));
            return _keys.MarkUnreadable(kind.Name, kind.IdOf(key), newest.Seq, kind.KeysVersion);
        }
        finally
        {
            if (isLong)
                longReplay.Release();
        }
    }

    private Task WriteAsync(StoreStatement[] statements, CancellationToken stop) =>
        journal.WriteAsync(new StatementWork(statements, stop) { ExpectedRows = statements.Length });

    private sealed record Progress(string Version, long Position, long Target, long Unreadable);
}
