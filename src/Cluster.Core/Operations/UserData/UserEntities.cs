using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>Finds the application's entities whose rules name one user as their owner.</summary>
/// <remarks>A search throws <see cref="CallFailedException"/> while a kind's keys are being rebuilt.</remarks>
internal sealed class UserEntities(EntityKindsFeature kinds, string user)
{
    private const int PageSize = 100;

    /// <summary>A younger effect is probably being handed over, and a lock on its row would hold that up.</summary>
    private const int MarkAfterMs = 500;

    /// <summary>The pairs of characters that can enclose a number in compact JSON.</summary>
    private static readonly string[] s_aroundNumbers = [":,", ":}", "[,", ",,", ",]", "[]"];

    private readonly EntityJournal _journal = kinds.Host.Setup.Journal;
    private readonly string _key = KeyTable.OwnerKey(user);

    /// <summary>
    /// The SQL condition that an effect or its outcome has the user's id as a JSON string, number or Guid.
    /// </summary>
    public StoreStatement EffectNamesThem()
    {
        var sql = _journal.Store.Sql;
        JavaScriptEncoder[] usual = [JavaScriptEncoder.UnsafeRelaxedJsonEscaping, JavaScriptEncoder.Default];
        var spellings = usual
            .Concat(kinds.Kinds.Select(kind => kind.Commands.Encoder))
            .Select(Quoted)
            .DistinctBy(Convert.ToHexString)
            .ToList();
        if (user.All(char.IsAsciiDigit))
            spellings.AddRange(s_aroundNumbers.Select(ends => Encoding.UTF8.GetBytes($"{ends[0]}{user}{ends[1]}")));
        if (Guid.TryParse(user, out var guid))
            spellings.Add(Encoding.UTF8.GetBytes($"\"{guid}\""));
        var values = spellings.Select((bytes, i) => (Name: $"spelling{i}", Value: (object)bytes)).ToArray();
        return new($"{In("body")} OR (outcome IS NOT NULL AND ({In("outcome")}))", values);

        string In(string column) => string.Join(" OR ", values.Select(value => sql.HasBytes(column, value.Name)));

        byte[] Quoted(JavaScriptEncoder encoder) =>
            [(byte)'"', .. JsonEncodedText.Encode(user, encoder).EncodedUtf8Bytes, (byte)'"'];
    }

    /// <summary>
    /// Returns the statement that adds the member <c>$erased</c> to the JSON of the effects that meet an SQL condition.
    /// A deleted entity has no owner, so a later erasure could not find its effects otherwise.
    /// </summary>
    public StoreStatement NameThemInEffects(StoreStatement condition)
    {
        var named = EffectNamesThem();
        byte[] start = [.. "{\"$erased\":\""u8, .. JsonEncodedText.Encode(user).EncodedUtf8Bytes, .. "\","u8];
        return new(
            $"""
            UPDATE {_journal.Store.Table(EffectTable.Name)}
            SET body = CAST(@start || substr(body, 2) AS {_journal.Store.Sql.BlobType})
            WHERE ({condition.Sql}) AND NOT ({named.Sql})
                AND since < {_journal.Store.Sql.NowMs} - {MarkAfterMs}
            """,
            [("start", start), .. condition.Values, .. named.Values]
        );
    }

    /// <inheritdoc cref="KeyTable.MarkKept" />
    public StoreStatement MarkKept(string entity) => new KeyTable(_journal.Store).MarkKept(entity, user);

    /// <summary>Returns whether an entity belongs to an earlier user of this id, whose erasure has kept it.</summary>
    public async Task<bool> WasKeptAsync(string entity) =>
        await _journal
            .Reader.ReadAsync(new KeyTable(_journal.Store).FindKept(entity, user), _ => true)
            .ConfigureAwait(false)
            is not [];

    /// <summary>
    /// Returns the number of an entity's newest event; null if the user no longer owns it. One statement reads both, so
    /// no event up to that number was stored for a later owner.
    /// </summary>
    public async Task<long?> NewestOwnedEventAsync(string kind, string id)
    {
        var query = new StoreStatement(
            $"""
            SELECT (
                SELECT coalesce(max(sequence_number), 0) FROM {_journal.Store.Table(JournalSchema.Journal)}
                WHERE persistence_id = @entity)
            FROM {_journal.Store.Table(KeyTable.Keys)}
            WHERE name = @key AND kind = @kind AND id = @id
            """,
            ("entity", EntityKind.PersistenceIdAt($"{kind}/{id}")),
            ("key", _key),
            ("kind", kind),
            ("id", id)
        );
        var found = await _journal.Reader.ReadAsync(query, row => row.GetInt64(0)).ConfigureAwait(false);
        return found is [var newest] ? newest : null;
    }

    public async Task<bool> MayHaveAnyAsync(CancellationToken cancel) =>
        await PagesAsync(cancel).AnyAsync(cancel).ConfigureAwait(false)
        || await IncompleteKindsAsync().ConfigureAwait(false) is not []
        || await IsInAnEffectAsync().ConfigureAwait(false);

    private async Task<bool> IsInAnEffectAsync()
    {
        var (condition, values) = EffectNamesThem();
        var any = new StoreStatement(
            $"SELECT 1 FROM {_journal.Store.Table(EffectTable.Name)} WHERE {condition} LIMIT 1",
            values
        );
        return await _journal.Reader.ReadAsync(any, _ => true).ConfigureAwait(false) is not [];
    }

    /// <summary>Returns the <see cref="KeyTable.KindsWithUnknownOwners"/> that have any entity.</summary>
    public async Task<List<string>> IncompleteKindsAsync()
    {
        var query = new KeyTable(_journal.Store).KindsWithUnknownOwners;
        var found = await _journal
            .Reader.ReadAsync(query, row => (row.GetString(0), row.GetInt64(1)))
            .ConfigureAwait(false);
        List<string> incomplete = [];
        foreach (var (kind, unreadable) in found)
        {
            if (unreadable > 0 || await HasEntitiesAsync(kind).ConfigureAwait(false))
                incomplete.Add(kind);
        }

        return incomplete;
    }

    private async ValueTask<bool> HasEntitiesAsync(string kind)
    {
        var id = $"persistence_id{_journal.Store.Sql.Bytewise}";
        var any = new StoreStatement(
            $"""
            SELECT 1 FROM {_journal.Store.Table(JournalSchema.Journal)}
            WHERE {id} > @start AND {id} < @end AND NOT deleted AND NOT ({JournalSchema.IsTombstone}) LIMIT 1
            """,
            JournalSchema.Tombstone,
            ("start", EntityKind.PersistenceIdAt($"{kind}/")),
            ("end", EntityKind.PersistenceIdAt($"{kind}0")) // '0' follows '/'.
        );
        return await _journal.Reader.ReadAsync(any, _ => true).ConfigureAwait(false) is not [];
    }

    private Task<List<string>> KindsWithOwnersAsync() =>
        _journal.Reader.ReadAsync(
            new(
                $"""
                SELECT kind FROM {_journal.Store.Table(KeyTable.Indexes)}
                WHERE version LIKE '%{EntityKind.WithOwners}'
                """
            ),
            row => row.GetString(0)
        );

    /// <summary>
    /// Includes the kinds that only other nodes have, or that only their hosts' build gives owners. Leaves out those
    /// whose rules have stopped naming owners.
    /// </summary>
    public async IAsyncEnumerable<List<(string Kind, string Id)>> PagesAsync(
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        await kinds.RequireOwnerKeysAsync(_key, cancel).ConfigureAwait(false);
        var withOwners = await KindsWithOwnersAsync().ConfigureAwait(false);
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
            if (
                page.FindAll(entity =>
                    withOwners.Contains(entity.Kind) || kinds.Find(entity.Kind)?.HasOwners != false
                ) is
                { Count: > 0 } owned
            )
                yield return owned;
        }
    }
}
