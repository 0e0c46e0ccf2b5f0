using System.Collections.Concurrent;
using ActorCluster.Common;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// Deletes one user's entities. An effect that is under way may give the user another entity, so it waits for such
/// effects, and searches again until it finds nothing to delete.
/// </summary>
internal sealed class EntityEraser(EntityKindsFeature kinds, string user)
{
    public const int SearchesMax = 10;
    public const string Endless = "The user keeps getting new entities. Erase again.";

    /// <summary>
    /// The last of the remains if any of them is not by the rules' choice. The tool looks for this text.
    /// </summary>
    public const string Incomplete = "The erasure is incomplete.";

    private const int RemainsNamedMax = 20;
    private const int EntitiesPerQuery = 10_000;
    private const int EffectChecksMax = 20;

    private static readonly TimeSpan s_effectCheckEvery = TimeSpan.FromMilliseconds(250);

    private readonly EntityJournal _journal = kinds.Host.Setup.Journal;
    private readonly ConcurrentBag<string> _deleted = [];
    private readonly UserEntities _owned = new(kinds, user);

    /// <summary>Whether the last search has left anything but entities that their rules keep.</summary>
    private volatile bool _hasFailed;

    /// <summary>Returns a description of what is left; empty for nothing.</summary>
    public async Task<string> EraseAsync(CancellationToken stop)
    {
        var remains = new List<string>();
        for (var search = 1; await EraseFoundAsync(remains, stop).ConfigureAwait(false); search++)
        {
            if (search < SearchesMax)
                continue;
            remains.Insert(0, Endless);
            _hasFailed = true;
            break;
        }

        await kinds.Deleted.FinishInterruptedAsync().WaitAsync(stop).ConfigureAwait(false);
        if (remains.Count > RemainsNamedMax)
            remains = [.. remains.Take(RemainsNamedMax), "Further entities or effects are left."];
        var unsearched = await _owned.IncompleteKindsAsync().ConfigureAwait(false);
        foreach (var kind in unsearched)
            remains.Add($"Entities of the kind {kind} whose keys could not be rebuilt were not searched.");
        if (_hasFailed || unsearched.Count > 0)
            remains.Add(Incomplete);
        return string.Join(" | ", remains.Select(text => OneLine.Sanitize(text)));
    }

    /// <summary>Replaces the list with what is left now. Returns whether it has deleted any entity.</summary>
    private async Task<bool> EraseFoundAsync(List<string> remains, CancellationToken stop)
    {
        var deletedBefore = _deleted.Count;
        remains.Clear();
        Note(await WaitingEffectsAsync(_owned.EffectNamesThem(), stop).ConfigureAwait(false));
        foreach (var some in _deleted.Chunk(EntitiesPerQuery))
        {
            Note(await WaitingEffectsAsync(Involves(some), stop).ConfigureAwait(false));
            await MarkWaitingEffectsAsync(some, stop).ConfigureAwait(false);
        }

        _hasFailed = remains.Count > 0;
        await foreach (var page in _owned.PagesAsync(stop).ConfigureAwait(false))
        {
            // After a crash, nothing else would connect the user with the effects of entities that are deleted by then.
            await MarkWaitingEffectsAsync(page.Select(entity => $"{entity.Kind}/{entity.Id}"), stop)
                .ConfigureAwait(false);
            Note(
                await Task.WhenAll(page.Select(entity => EraseAsync(entity.Kind, entity.Id, stop)))
                    .ConfigureAwait(false)
            );
        }

        return _deleted.Count > deletedBefore;

        void Note(IEnumerable<string?> left) =>
            remains.AddRange([.. left.OfType<string>().Except(remains).Take(RemainsNamedMax + 1 - remains.Count)]);
    }

    private async Task<string?> EraseAsync(string kind, string id, CancellationToken stop)
    {
        if (await TryDeleteAsync(kind, id, stop).ConfigureAwait(false) is not { } reason)
            return null;
        await kinds.Journal.WriteAsync(new StatementWork(_owned.MarkKept($"{kind}/{id}"), stop)).ConfigureAwait(false);
        return $"Entity {kind}/{id} was kept: {reason}";
    }

    /// <summary>Returns why an entity is kept; null if it is deleted, or has another owner by now.</summary>
    private async Task<string?> TryDeleteAsync(string kind, string id, CancellationToken stop)
    {
        if (kinds.Find(kind) is not { } known)
            return Failed("the node that runs erasures lacks its kind. Delete it with DeleteAsync.");
        try
        {
            var result = await kinds.DeleteAsync(known.KeyOf(id), user).WaitAsync(stop).ConfigureAwait(false);
            if (!result.IsDeleted)
                return result.Error is { } error ? Failed(error) : result.Rejection;
        }
        catch (CallFailedException failure) when (!failure.IsRetryable)
        {
            return Failed(failure.Message);
        }

        _deleted.Add($"{kind}/{id}");
        return null;
    }

    private string Failed(string reason)
    {
        _hasFailed = true;
        return reason;
    }

    private Task MarkWaitingEffectsAsync(IEnumerable<string> entities, CancellationToken stop) =>
        kinds.Journal.WriteAsync(new StatementWork([_owned.NameThemInEffects(Involves(entities))], stop));

    private StoreStatement Involves(IEnumerable<string> entities)
    {
        var sql = _journal.Store.Sql;
        return new($"{sql.Among("sender", "ids")} OR {sql.Among("receiver", "ids")}", ("ids", sql.List(entities)));
    }

    /// <summary>
    /// Describes the effects that meet an SQL condition, and are not handed over within a few seconds.
    /// </summary>
    private async Task<List<string>> WaitingEffectsAsync(StoreStatement condition, CancellationToken stop)
    {
        var query = condition with
        {
            Sql = $"""
                SELECT DISTINCT sender, receiver FROM {_journal.Store.Table(EffectTable.Name)}
                WHERE {condition.Sql} LIMIT {RemainsNamedMax + 1}
                """,
        };
        for (var checks = 1; ; checks++, await Task.Delay(s_effectCheckEvery, stop).ConfigureAwait(false))
        {
            var waiting = await _journal
                .Reader.ReadAsync(query, row => Describe(row.GetString(0), row.GetString(1)))
                .ConfigureAwait(false);
            if (waiting.Count == 0 || checks == EffectChecksMax)
                return waiting;
        }

        static string Describe(string sender, string receiver) =>
            $"An effect from {EffectLog.Shown(sender)} to {EffectLog.Shown(receiver)} waits, and may have the user's "
            + "data. Erase again once 'actorcluster effects' no longer shows it.";
    }
}
