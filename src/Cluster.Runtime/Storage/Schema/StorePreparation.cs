using System.Data.Common;
using ActorCluster.Hosting;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Migrates the schema before anything else uses the database. Only one node does so at a time. Otherwise, when several
/// nodes start together on an empty database, all but one would fail to create the tables.
/// </summary>
internal static class StorePreparation
{
    /// <summary>The name of a marker table that exists while a restore is incomplete.</summary>
    public const string RestoreMarkerTable = "ac_restoring";

    private const int SqliteAuthorizationDenied = 23;
    private const int SqliteBusy = 5;
    private const int SqliteReadOnly = 8;
    private const int SqliteCorrupt = 11;
    private const int SqliteCannotOpen = 14;
    private const int SqliteNotADatabase = 26;
    private const int DiskFull = 28;
    private const int DiskFullOnWindows = unchecked((int)0x80070070);

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);

    /// <summary>Returns the error message for a database that has the table <see cref="RestoreMarkerTable"/>.</summary>
    public static string DescribeIncompleteRestore(StoreAddress store) =>
        $"A restore into {StoreLocation.Describe(store)} has not finished. "
        + "Run the same restore again: it resumes where it stopped.";

    /// <summary>
    /// Prepares the database. It retries for as long as the database is unavailable or a step has to wait.
    /// </summary>
    /// <param name="store">The database.</param>
    /// <param name="migrations">The migrations, in the order in which they are applied.</param>
    /// <param name="onWait">Called with the reason before each retry.</param>
    /// <param name="steps">Further work in the same transaction.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <exception cref="ClusterStartException">The database is reachable, but cannot be used.</exception>
    public static Task RunAsync(
        StoreAddress store,
        IReadOnlyList<Migration> migrations,
        Action<string> onWait,
        IReadOnlyList<IPreparationStep>? steps = null,
        CancellationToken cancel = default
    ) => RetryAsync(store, db => PrepareAsync(db, store, migrations, steps ?? []), onWait, cancel);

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

    /// <summary>Runs work on a new session until it is done, or the database rejects it.</summary>
    /// <param name="store">The database.</param>
    /// <param name="prepare">Returns null when it is done, and otherwise the reason to wait.</param>
    /// <param name="onWait">Called with the reason before each retry.</param>
    /// <param name="cancel">Stops the wait.</param>
    public static async Task RetryAsync(
        StoreAddress store,
        Func<StoreSession, Task<string?>> prepare,
        Action<string> onWait,
        CancellationToken cancel
    )
    {
        while (true)
        {
            try
            {
                // Task.Run provides a thread that SQLite's driver may block.
                if (await Task.Run(() => AttemptAsync(store, prepare)).ConfigureAwait(false) is not { } reason)
                    return;
                onWait(reason);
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
                if (DescribeRejection(store, cause) is { } rejection)
                    throw new ClusterStartException(rejection, cause);
                onWait(DescribeWait(store, cause));
            }
            await Task.Delay(RetryDelay, cancel).ConfigureAwait(false);
        }
    }

    private static async Task<string?> AttemptAsync(StoreAddress store, Func<StoreSession, Task<string?>> prepare)
    {
        await store.BeforeAccess().ConfigureAwait(false);
        return await store.Engine.PrepareAsync(store, prepare).ConfigureAwait(false);
    }

    /// <summary>Describes a transient failure, for which the start waits.</summary>
    private static string DescribeWait(StoreAddress store, Exception cause) =>
        cause switch
        {
            SqliteException { SqliteErrorCode: SqliteBusy } => $"another process has locked {PathOf(store)}; "
                + "a node that migrates the database may need a minute",
            PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } =>
                $"{StoreLocation.Describe(store)}: {PostgresHosts.ReadOnlyMessage}",
            PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable } =>
                "a migration is waiting for a table that another session has locked",
            { InnerException: PostgresException { SqlState: PostgresErrorCodes.TooManyConnections } } =>
                $"{StoreLocation.Describe(store)}: {StoreErrors.DescribeWithCauses(cause)}",
            _ => $"{StoreLocation.Describe(store)} does not answer: {StoreErrors.DescribeWithCauses(cause)}",
        };

    /// <summary>Describes a permanent failure and its fix; null if the failure is transient.</summary>
    private static string? DescribeRejection(StoreAddress store, Exception cause)
    {
        var location = StoreLocation.Describe(store);
        return cause switch
        {
            SqliteException { SqliteErrorCode: SqliteCorrupt } =>
                $"{PathOf(store)} is damaged: {cause.Message.TrimEnd('.')}. Restore a backup.",
            SqliteException { SqliteErrorCode: SqliteNotADatabase } =>
                $"{PathOf(store)} is not an SQLite database. Move that file away, or name another one.",
            SqliteException { SqliteErrorCode: SqliteReadOnly or SqliteCannotOpen or SqliteAuthorizationDenied }
            or UnauthorizedAccessException =>
                $"{PathOf(store)} cannot be opened for writing: {cause.Message.TrimEnd('.')}. "
                    + "Give this process write access to the file and its folder, or name another one.",
            IOException when !store.IsPostgres && !IsDiskFull(cause) =>
                $"{PathOf(store)} cannot be created: {cause.Message.TrimEnd('.')}. "
                    + "Name another file in Cluster:Store:Sqlite.",
            PostgresException
            {
                SqlState: PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification
            } => $"{location} rejects this node's login: {((PostgresException)cause).MessageText}. "
                + "Check the server's pg_hba.conf, or correct Username and Password in Cluster:Store:Postgres.",
            PostgresException { SqlState: PostgresErrorCodes.InvalidCatalogName } =>
                $"{location}: {((PostgresException)cause).MessageText}. "
                    + "Create it, or name another one in Cluster:Store:Postgres.",
            PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege, MessageText: var text }
                when text.Contains("owner", StringComparison.Ordinal) =>
                $"{location}: {text}. This version migrates the tables in PostgreSQL, "
                    + "so start its first node with the role that owns them.",
            PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege, MessageText: var text } =>
                $"{location}: {text}. Let the user of Cluster:Store:Postgres create and write to tables there: "
                    + $"CREATE SCHEMA IF NOT EXISTS {store.Schema}; "
                    + $"GRANT CREATE, USAGE ON SCHEMA {store.Schema} TO ... "
                    + "If another role has created or restored the tables, also: "
                    + $"GRANT ALL ON ALL TABLES IN SCHEMA {store.Schema} TO ...; "
                    + $"GRANT ALL ON ALL SEQUENCES IN SCHEMA {store.Schema} TO ...",
            PostgresException { SqlState: ApplicationPool.WrongSchemaState, MessageText: var text } => $"{text}.",
            _ => null,
        };
    }

    private static bool IsDiskFull(Exception cause) => cause.HResult is DiskFull or DiskFullOnWindows;

    private static string PathOf(StoreAddress store) => SqliteEngine.PathOf(store);
}
