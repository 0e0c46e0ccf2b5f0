using System.Data.Common;
using ActorCluster.Hosting;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Migrates the schema before anything else looks at the store, one node at a time: of twelve that start at once on an empty database, eleven
/// would fail.
/// </summary>
internal static class StorePreparation
{
    /// <summary>A table that is there while a restore is not done.</summary>
    public const string HalfRestored = "ac_restoring";

    private const int Busy = 5;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>Why a database that has <see cref="HalfRestored"/> cannot be used.</summary>
    public static string NotRestored(StoreAddress store) =>
        $"A restore into {StoreLocation.Describe(store)} has not come to its end. Run the same restore again: it goes on where it stopped.";

    /// <param name="store">The database.</param>
    /// <param name="migrations">In the order in which they are applied.</param>
    /// <param name="waits">Told why, while the start waits.</param>
    /// <param name="steps">Further work in the same transaction.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <exception cref="ClusterStartException">The database answers, but cannot be used.</exception>
    public static Task RunAsync(
        StoreAddress store,
        IReadOnlyList<Migration> migrations,
        Action<string> waits,
        IReadOnlyList<IPreparationStep>? steps = null,
        CancellationToken cancel = default
    ) => RepeatAsync(store, db => PrepareAsync(db, store, migrations, steps ?? []), waits, cancel);

    private static async Task<string?> PrepareAsync(
        StoreSession db,
        StoreAddress store,
        IReadOnlyList<Migration> migrations,
        IReadOnlyList<IPreparationStep> steps
    )
    {
        await using var transaction = await db.BeginAsync().ConfigureAwait(false);
        await store.Engine.LockSchemaAsync(db).ConfigureAwait(false);
        foreach (var step in steps)
            await step.BeforeMigrationsAsync(db).ConfigureAwait(false);
        await Migrations.ApplyAsync(db, store, migrations).ConfigureAwait(false);
        foreach (var step in steps)
        {
            if (await step.AfterMigrationsAsync(db).ConfigureAwait(false) is { } reason)
                return reason;
        }
        await transaction.CommitAsync().ConfigureAwait(false);
        foreach (var step in steps)
            await step.CommittedAsync(db).ConfigureAwait(false);
        return null;
    }

    /// <param name="store">Where.</param>
    /// <param name="prepare">Returns null when done; else what has to pass first.</param>
    /// <param name="waits">Told that.</param>
    /// <param name="cancel">Ends the waiting.</param>
    private static async Task RepeatAsync(
        StoreAddress store,
        Func<StoreSession, Task<string?>> prepare,
        Action<string> waits,
        CancellationToken cancel
    )
    {
        while (true)
        {
            try
            {
                // On a thread that SQLite's driver may block.
                if (await Task.Run(() => OnceAsync(store, prepare)).ConfigureAwait(false) is not { } reason)
                    return;
                waits(reason);
            }
            catch (Exception cause)
                when (cause
                        is DbException
                            or IOException
                            or UnauthorizedAccessException
                            or TimeoutException
                            or System.Net.Sockets.SocketException
                )
            {
                if (Refusal(store, cause) is { } refusal)
                    throw new ClusterStartException(refusal, cause);
                waits(
                    cause is SqliteException { SqliteErrorCode: Busy }
                        ? $"another process holds {PathOf(store)}; a node that migrates a classic engine's database may need a minute"
                    : cause is PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction }
                        ? $"{StoreLocation.Describe(store)}: {PostgresHosts.ReadOnly}"
                    : cause is PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable }
                        ? "a migration waits for a table that another session has locked"
                    : $"{StoreLocation.Describe(store)} does not answer: {StoreErrors.WithCauses(cause)}"
                );
            }
            await Task.Delay(Pause, cancel).ConfigureAwait(false);
        }
    }

    private static async Task<string?> OnceAsync(StoreAddress store, Func<StoreSession, Task<string?>> prepare)
    {
        await store.Reach().ConfigureAwait(false);
        return await store.Engine.PrepareAsync(store, prepare).ConfigureAwait(false);
    }

    /// <summary>The cause and its fix; null for a failure that passes by itself.</summary>
    private static string? Refusal(StoreAddress store, Exception cause)
    {
        var place = StoreLocation.Describe(store);
        return cause switch
        {
            SqliteException { SqliteErrorCode: 11 } =>
                $"{PathOf(store)} is damaged: {cause.Message.TrimEnd('.')}. Restore a backup.",
            SqliteException { SqliteErrorCode: 26 } =>
                $"{PathOf(store)} is not an SQLite database. Move that file away, or name another one.",
            SqliteException { SqliteErrorCode: 8 or 14 or 23 } or UnauthorizedAccessException =>
                $"{PathOf(store)} cannot be opened for writing: {cause.Message.TrimEnd('.')}. Give this process write access to the file and its folder, or name another one.",
            IOException when !store.IsPostgres && !IsFull(cause) =>
                $"{PathOf(store)} cannot be made: {cause.Message.TrimEnd('.')}. Name another file in Cluster:Store:Sqlite.",
            PostgresException { SqlState: "28P01" or "28000" } =>
                $"{place} does not let this node in: {((PostgresException)cause).MessageText}. Correct Username and Password in Cluster:Store:Postgres.",
            PostgresException { SqlState: "3D000" } =>
                $"{place}: {((PostgresException)cause).MessageText}. Make it, or name another one in Cluster:Store:Postgres.",
            PostgresException { SqlState: "42501", MessageText: var text }
                when text.Contains("owner", StringComparison.Ordinal) =>
                $"{place}: {text}. This version migrates the tables, so start its first node with the role that owns them.",
            PostgresException { SqlState: "42501", MessageText: var text } =>
                $"{place}: {text}. Let the user of Cluster:Store:Postgres make and write tables there: "
                    + $"CREATE SCHEMA IF NOT EXISTS {store.Schema}; GRANT CREATE, USAGE ON SCHEMA {store.Schema} TO ... "
                    + "If another role has made or restored the tables, also: "
                    + $"GRANT ALL ON ALL TABLES IN SCHEMA {store.Schema} TO ...; "
                    + $"GRANT ALL ON ALL SEQUENCES IN SCHEMA {store.Schema} TO ...",
            _ => null,
        };
    }

    private static bool IsFull(Exception cause) => cause.HResult is 28 or unchecked((int)0x80070070);

    private static string PathOf(StoreAddress store) => SqliteEngine.PathOf(store);
}
