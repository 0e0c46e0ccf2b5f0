using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// Deletes one user's entities. An effect that is under way may give the user another entity, or release one that
/// its rules keep. So it waits for such effects, and searches again until it finds nothing new.
/// </summary>
internal sealed class EntityEraser(EntityKindsFeature kinds, string user)
{
    public const int SearchesMax = 20;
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
    private readonly UserEntities _owned = new(kinds, user);

    /// <summary>The entities that any search has found, deleted or not.</summary>
    private readonly HashSet<string> _found = new(StringComparer.Ordinal);

    /// <summary>What the last search has left through an error or a waiting effect.</summary>
    private readonly List<string> _failures = [];

    /// <summary>The entities that their rules have kept in the last search.</summary>
    private readonly List<string> _kept = [];
    private volatile bool _hasDeleted;

    /// <summary>Returns a description of what is left, with the failures first; empty for nothing.</summary>
    public async Task<string> EraseAsync(CancellationToken stop)
    {
        for (var search = 1; await EraseFoundAsync(stop).ConfigureAwait(false); search++)
        {
            if (search < SearchesMax)
                continue;
            _failures.Insert(0, Endless);
            break;
        }

        await kinds.Deleted.FinishInterruptedAsync().WaitAsync(stop).ConfigureAwait(false);
        foreach (var kind in await _owned.IncompleteKindsAsync().ConfigureAwait(false))
            _failures.Add(
                $"Entities of the kind {kind} whose keys are not rebuilt were not searched. "
                    + "Either no node hosts the kind, or some cannot be read; run 'actorcluster check'."
            );
        List<string> remains = [.. _failures, .. _kept];
        if (remains.Count > RemainsNamedMax)
            remains = [.. remains.Take(RemainsNamedMax), "Further entities or effects are left."];
        if (_failures.Count > 0)
            remains.Add(Incomplete);
        return string.Join(" | ", remains.Select(text => OneLine.Sanitize(text)));
    }

    private static void Note(List<string> list, IEnumerable<string?> left) =>
        list.AddRange([.. left.OfType<string>().Except(list).Take(RemainsNamedMax + 1 - list.Count)]);

    /// <summary>Makes one search. Returns whether it has deleted an entity, or found a new one.</summary>
    private async Task<bool> EraseFoundAsync(CancellationToken stop)
    {
        var foundBefore = _found.Count;
        _hasDeleted = false;
        _failures.Clear();
        _kept.Clear();
        Note(_failures, await WaitingEffectsAsync(_owned.EffectNamesThem(), stop).ConfigureAwait(false));
        foreach (var some in _found.Chunk(EntitiesPerQuery))
        {
            Note(_failures, await WaitingEffectsAsync(Involves(some), stop).ConfigureAwait(false));
            await MarkWaitingEffectsAsync(some, stop).ConfigureAwait(false);
        }

        await foreach (var page in _owned.PagesAsync(stop).ConfigureAwait(false))
        {
            var entities = page.ConvertAll(entity => $"{entity.Kind}/{entity.Id}");
            _found.UnionWith(entities);
            // After a crash, nothing else would connect the user with the effects of entities that are deleted by then.
            await MarkWaitingEffectsAsync(entities, stop).ConfigureAwait(false);
            var results = await Task.WhenAll(page.Select(entity => EraseAsync(entity.Kind, entity.Id, stop)))
                .ConfigureAwait(false);
            foreach (var (left, isFailure) in results)
                Note(isFailure ? _failures : _kept, [left]);
        }

        return _hasDeleted || _found.Count > foundBefore;
    }

    private async Task<(string? Left, bool IsFailure)> EraseAsync(string kind, string id, CancellationToken stop)
    {
        var (reason, isFailure) = await TryDeleteAsync(kind, id, stop).ConfigureAwait(false);
        if (reason is null)
            return (null, false);
        await kinds.Journal.WriteAsync(new StatementWork(_owned.MarkKept($"{kind}/{id}"), stop)).ConfigureAwait(false);
        return ($"Entity {kind}/{id} was kept: {reason}", isFailure);
    }

    /// <summary>Returns why an entity is kept; no reason if it is deleted, or has another owner by now.</summary>
    private async Task<(string? Reason, bool IsFailure)> TryDeleteAsync(string kind, string id, CancellationToken stop)
    {
        if (kinds.Find(kind) is not { } known)
            return (
                "the node that runs erasures lacks its kind. Call WithEntities for it there, and erase again.",
                true
            );
        try
        {
            var result = await kinds.DeleteAsync(known.KeyOf(id), user).WaitAsync(stop).ConfigureAwait(false);
            if (!result.IsDeleted)
                return (result.Error ?? result.Rejection, result.Error is not null);
        }
        catch (CallFailedException failure) when (!failure.IsRetryable)
        {
            return (failure.Message, true);
        }

        _hasDeleted = true;
        return (null, false);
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
            $"An effect from {RoomEffectsFeature.Shown(sender)} to {RoomEffectsFeature.Shown(receiver)} waits, and may have the user's "
            + "data. Erase again once 'actorcluster effects' no longer shows it.";
    }
}
