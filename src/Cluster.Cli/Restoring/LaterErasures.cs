using System.Data.Common;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.Cli.Restoring;

/// <summary>
/// Requests again, in a restored database, the erasures that were made after its backup. They come from the old
/// database, if that was moved aside as docs/backup.md says.
/// </summary>
internal static class LaterErasures
{
    /// <summary>Returns a note for the operator; null if there is no old database, or no erasure to repeat.</summary>
    public static async Task<string?> RepeatAsync(StoreAddress store, DateTimeOffset backupMadeAt)
    {
        using var restored = await BulkConnection.OpenAsync(store, writes: true).ConfigureAwait(false);
        List<string> users;
        try
        {
            users = await FindAsync(restored, backupMadeAt.ToUnixTimeMilliseconds()).ConfigureAwait(false);
        }
        catch (DbException cause)
        {
            return $"The erasures of the old database are not repeated, because it cannot be read: {cause.Message}";
        }

        if (users.Count == 0)
            return null;
        var erasures = new ErasureTable(store);
        foreach (var statement in erasures.Statements.Concat(erasures.CompletionStatements))
            await restored.Db.RunAsync(statement).ConfigureAwait(false);
        foreach (var user in users)
            await erasures.RequestAsync(restored.Db, user).ConfigureAwait(false);
        return "These users were erased after the backup. The nodes erase them again, but you must delete their "
            + $"accounts: {string.Join(", ", users.Select(user => OneLine.Sanitize(user)))}";
    }

    private static async Task<List<string>> FindAsync(BulkConnection restored, long backupMadeAt)
    {
        using var old = await OpenOldAsync(restored.Address).ConfigureAwait(false);
        if (old is null)
            return [];
        var repeated = await ErasuresInAsync(restored).ConfigureAwait(false);
        List<string> users =
        [
            .. from erasure in await ErasuresInAsync(old).ConfigureAwait(false)
            where erasure.Value >= backupMadeAt && erasure.Value > repeated.GetValueOrDefault(erasure.Key)
            orderby erasure.Value
            select erasure.Key,
        ];
        return users.Count > 0 && await SharesEventsAsync(restored, old).ConfigureAwait(false) ? users : [];
    }

    private static async Task<BulkConnection?> OpenOldAsync(StoreAddress store)
    {
        if (store.File is not { } file)
            return await BulkConnection
                .OpenAsync(store with { Schema = $"{store.Schema}_before" })
                .ConfigureAwait(false);
        var aside = Path.Combine(Path.GetDirectoryName(file)!, "aside", Path.GetFileName(file));
        return File.Exists(aside) ? await BulkConnection.OpenFileAsync(aside).ConfigureAwait(false) : null;
    }

    /// <summary>Returns the time of each erased user's last request.</summary>
    private static async Task<Dictionary<string, long>> ErasuresInAsync(BulkConnection source)
    {
        var tables = await source.TablesAsync().ConfigureAwait(false);
        Dictionary<string, long> times = [];
        foreach (var table in tables.Intersect([ErasureTable.Requests, ErasureTable.Completions]))
        {
            var select = $"SELECT user_name, at FROM {source.Address.Table(table)}";
            var rows = await source
                .Db.ReadAsync(row => (row.GetString(0), row.GetInt64(1)), select)
                .ConfigureAwait(false);
            foreach (var (user, at) in rows)
                times[user] = Math.Max(at, times.GetValueOrDefault(user));
        }

        return times;
    }

    /// <summary>In the database of another cluster, the same id may belong to another person.</summary>
    private static async Task<bool> SharesEventsAsync(BulkConnection restored, BulkConnection old)
    {
        if (await NewestAsync(restored, long.MaxValue).ConfigureAwait(false) is not [var last, ..] newest)
            return false;
        return newest.Intersect(await NewestAsync(old, last.Position).ConfigureAwait(false)).Any();

        static Task<List<(long Position, long Created)>> NewestAsync(BulkConnection source, long upTo) =>
            source.Db.ReadAsync(
                row => (row.GetInt64(0), row.GetInt64(1)),
                $"""
                SELECT ordering, created FROM {source.Address.Table(JournalSchema.Journal)}
                WHERE ordering > 0 AND ordering <= @upTo ORDER BY ordering DESC LIMIT 1000
                """,
                ("upTo", upTo)
            );
    }
}
