using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// The fanouts of the application's entities on this node. An event that cannot be read is not logged; its readers get
/// an exception.
/// </summary>
internal sealed class JsonFanouts(EntityHost host) : EntityFanouts<JsonItem>(host, static _ => { })
{
    /// <summary>
    /// The maximum number of events in one read, so that a page of large events stays within a few megabytes.
    /// </summary>
    private const int PageMax = 100;

    private readonly EntityHost _host = host;

    private readonly string _readSql = $"""
        SELECT sequence_number, manifest, message FROM {host.Setup.Journal.Store.Table(JournalSchema.Journal)}
        WHERE persistence_id = @id AND sequence_number > @after AND NOT deleted
        ORDER BY sequence_number LIMIT @limit
        """;

    public override async Task<StreamBounds> BoundsAsync(string key)
    {
        var result = await JsonQuery.AskAsync(_host.Calls, key).ConfigureAwait(false);
        return new StreamBounds(1, result.Seq, result.HeadAt) { IsDeleted = result.IsDeleted };
    }

    protected override async Task<IReadOnlyList<JsonItem>?> ReadJournalAsync(string key, long after, int limit)
    {
        var statement = new StoreStatement(
            _readSql,
            ("id", EntityKind.PersistenceIdOf(key)),
            ("after", after),
            ("limit", Math.Min(limit, PageMax))
        );
        try
        {
            var items = await _host
                .Setup.Journal.Reader.ReadAsync(statement, row =>
                    JsonRow
                        .ReadAt(row.GetInt64(0), $"{row.GetValue(1)}", row.GetFieldValue<byte[]>(2))
                        .ToItem(row.GetInt64(0))
                )
                .ConfigureAwait(false);
            // A tombstone takes the place of the deleted events, because readers accept no gap.
            if (items is [.., { Content.IsDeletion: true } tombstone])
                items[^1] = tombstone with { Seq = after + items.Count };
            var unbroken = items.TakeWhile((item, i) => item.Seq == after + i + 1).ToList();
            return unbroken.Count > 0 || items.Count == 0 ? unbroken : throw JsonRow.GapError(after, items[0].Seq);
        }
        catch (Exception cause) when (StoreErrors.IsDatabaseFailure(cause))
        {
            return CallFailedException.OfStore(cause) is { IsRetryable: false } final ? throw final : null;
        }
    }
}
