using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>Exports and erases the application's entities whose rules name one user as their owner.</summary>
/// <remarks>Each call throws <see cref="CallFailedException"/> while a kind's keys are being rebuilt.</remarks>
internal sealed class UserEntities(EntityKindsFeature kinds, string user)
{
    private const int PageSize = 100;
    private const int RemainsNamedMax = 20;

    /// <summary>How often the erasure looks whether the deleted entities' last effects have been handed over.</summary>
    private const int EffectChecksMax = 20;

    private static readonly TimeSpan s_effectCheckEvery = TimeSpan.FromMilliseconds(250);

    private readonly EntityJournal _journal = kinds.Host.Setup.Journal;
    private readonly string _key = KeyTable.OwnerKey(user);

    public async Task<bool> AnyAsync(CancellationToken cancel) =>
        await PagesAsync(cancel).AnyAsync(cancel).ConfigureAwait(false);

    public async Task ExportAsync(Utf8JsonWriter json, CancellationToken cancel)
    {
        var stored = new StoredEntities(kinds.Journal);
        json.WriteStartArray();
        await foreach (var page in PagesAsync(cancel).ConfigureAwait(false))
        {
            foreach (var (kind, id) in page)
            {
                json.WriteStartObject();
                json.WriteString("kind", kind);
                json.WriteString("id", id);
                if (kinds.Find(kind) is { } known)
                    await WriteStateAsync(json, stored.LoadAsync(known, known.KeyOf(id), cancel)).ConfigureAwait(false);
                await WriteEventsAsync(
                        json,
                        stored.EventsAsync(EntityKind.PersistenceIdAt($"{kind}/{id}"), 0, cancel),
                        cancel
                    )
                    .ConfigureAwait(false);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
    }

    /// <summary>Deletes the user's entities. Returns a description of what is left; empty for nothing.</summary>
    public async Task<string> EraseAsync(CancellationToken stop)
    {
        List<string> named = [];
        var count = 0;
        await foreach (var page in PagesAsync(stop).ConfigureAwait(false))
        {
            ConcurrentBag<string> deleted = [];
            var results = await Task.WhenAll(page.Select(entity => EraseAsync(entity.Kind, entity.Id, deleted, stop)))
                .ConfigureAwait(false);
            List<string> left =
            [
                .. results.OfType<string>(),
                .. await WaitingEffectsAsync(deleted, stop).ConfigureAwait(false),
            ];
            count += left.Count;
            named.AddRange(left.Take(RemainsNamedMax - named.Count));
        }

        if (count > named.Count)
            named.Add($"Data of {count - named.Count} further entities is left.");
        var incomplete = new StoreStatement(
            $"SELECT kind FROM {_journal.Store.Table(KeyTable.Indexes)} WHERE unreadable > 0"
        );
        foreach (var kind in await _journal.Reader.ReadAsync(incomplete, row => row.GetString(0)).ConfigureAwait(false))
            named.Add($"Entities of the kind {kind} whose keys could not be rebuilt were not searched.");
        return string.Join(" | ", named.Select(text => OneLine.Sanitize(text)));
    }

    private static async Task WriteStateAsync(Utf8JsonWriter json, Task<IJsonMemory> loading)
    {
        try
        {
            var result = (await loading.ConfigureAwait(false)).Query(withState: true);
            var state = result.State ?? throw new InvalidDataException(result.Error);
            json.WritePropertyName("state");
            json.WriteRawValue(state, skipInputValidation: true);
        }
        catch (InvalidDataException cause)
        {
            json.WriteString("error", cause.Message);
        }
    }

    private static async Task WriteEventsAsync(
        Utf8JsonWriter json,
        IAsyncEnumerable<(long, JsonEvent)> events,
        CancellationToken cancel
    )
    {
        json.WriteStartArray("events");
        await foreach (var (seq, stored) in events.ConfigureAwait(false))
        {
            json.WriteStartObject();
            json.WriteNumber("seq", seq);
            json.WriteString("at", DateTimeOffset.FromUnixTimeMilliseconds(stored.AtUnixMs));
            json.WriteString("name", stored.Content.Name);
            JsonRow.WriteData(json, stored.Content);
            json.WriteEndObject();
            if (json.BytesPending > EntityLimits.CommandOrEventBytesMax)
                await json.FlushAsync(cancel).ConfigureAwait(false);
        }

        json.WriteEndArray();
    }

    private async Task<string?> EraseAsync(
        string kind,
        string id,
        ConcurrentBag<string> deleted,
        CancellationToken stop
    )
    {
        var entity = $"{kind}/{id}";
        if (kinds.Find(kind) is not { } known)
            return $"Entity {entity} was kept: the node that runs erasures lacks its kind. Delete it with DeleteAsync.";
        try
        {
            var result = await kinds.DeleteAsync(known.KeyOf(id), user).WaitAsync(stop).ConfigureAwait(false);
            if (!result.IsDeleted)
                return (result.Error ?? result.Rejection) is { } reason ? $"Entity {entity} was kept: {reason}" : null;
        }
        catch (CallFailedException failure) when (!failure.IsRetryable)
        {
            return $"Entity {entity} was kept: {failure.Message}";
        }

        deleted.Add(entity);
        return null;
    }

    /// <summary>
    /// Describes the effects from or to deleted entities that are not handed over within a few seconds.
    /// </summary>
    private async Task<List<string>> WaitingEffectsAsync(IEnumerable<string> deleted, CancellationToken stop)
    {
        var sql = _journal.Store.Sql;
        var table = _journal.Store.Table(EffectTable.Name);
        var query = new StoreStatement(
            $"""
            SELECT sender FROM {table} WHERE {sql.Among("sender", "deleted")}
            UNION SELECT receiver FROM {table} WHERE {sql.Among("receiver", "deleted")}
            """,
            ("deleted", sql.List(deleted))
        );
        for (var checks = 1; ; checks++, await Task.Delay(s_effectCheckEvery, stop).ConfigureAwait(false))
        {
            var waiting = await _journal.Reader.ReadAsync(query, row => row.GetString(0)).ConfigureAwait(false);
            if (waiting.Count == 0 || checks == EffectChecksMax)
                return waiting.ConvertAll(entity =>
                    $"Entity {entity} is deleted, but effects from or to it wait. 'actorcluster effects' shows them."
                );
        }
    }

    /// <summary>
    /// Includes the kinds that only other nodes have, but not those whose rules no longer name owners.
    /// </summary>
    private async IAsyncEnumerable<List<(string Kind, string Id)>> PagesAsync(
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        await kinds.RequireOwnerKeysAsync(_key, cancel).ConfigureAwait(false);
        var sql = $"""
            SELECT kind, id FROM {_journal.Store.Table(KeyTable.Keys)}
            WHERE name = @key AND (kind, id) > (@kind, @id)
            ORDER BY kind, id LIMIT {PageSize}
            """;
        for (var after = (Kind: "", Id: ""); ; )
        {
            var next = new StoreStatement(sql, ("key", _key), ("kind", after.Kind), ("id", after.Id));
            var page = await _journal
                .Reader.ReadAsync(next, row => (Kind: row.GetString(0), Id: row.GetString(1)))
                .ConfigureAwait(false);
            if (page.Count == 0)
                yield break;
            after = page[^1];
            if (page.FindAll(entity => kinds.Find(entity.Kind)?.HasOwners != false) is { Count: > 0 } owned)
                yield return owned;
        }
    }
}
