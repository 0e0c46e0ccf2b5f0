using System.CommandLine;
using System.Data;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using ActorCluster.Upgrades;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Cli;

/// <summary>
/// The <c>--store</c> option, which selects a verb's database. Without it, the environment variables that a node would
/// use apply.
/// </summary>
internal static class StoreOption
{
    private const string Forms = "sqlite:FILE or 'postgres:Host=...;Username=...;Password=...;Database=...'";

    public static readonly Option<string> Store = new("--store")
    {
        Description =
            $"The database: {Forms}, or a postgres:// URL. "
            + "Default: Cluster__Store__Sqlite, Cluster__Store__Postgres or Cluster__Store__PostgresFile. "
            + "Include the nodes' Search Path, if they have one.",
    };

    /// <summary>
    /// Adds the option to a verb, and sets an action that reads a consistent snapshot of the database. It works whether
    /// or not nodes are running.
    /// </summary>
    public static Command WithReadAction(Command verb, Func<StoreView, Output, Task<int>> read)
    {
        verb.Add(Store);
        verb.SetAction(
            (parseResult, _) => ReadAsync(GetAddress(parseResult), view => read(view, Output.For(parseResult)))
        );
        return verb;
    }

    /// <summary>Runs a callback on a read-only snapshot of the database.</summary>
    /// <exception cref="RejectionException">
    /// The database cannot be read, is only partly restored, or unused.
    /// </exception>
    public static async Task<T> ReadAsync<T>(StoreAddress store, Func<StoreView, Task<T>> read)
    {
        try
        {
            await using var session = await store
                .OpenAsync(SessionKind.Bulk, SqliteOpenMode.ReadOnly)
                .ConfigureAwait(false);
            var connection = session.Connection;
            await using var snapshot = connection is SqliteConnection file
                ? file.BeginTransaction(deferred: true)
                : connection.BeginTransaction(IsolationLevel.RepeatableRead);
            var db = StoreSession.On(connection, snapshot);
            var tables = await Migrations.TablesAsync(db, store).ConfigureAwait(false);
            if (tables.Contains(StorePreparation.RestoreMarkerTable))
                throw new RejectionException(StorePreparation.DescribeIncompleteRestore(store));
            if (tables.Overlaps(["ac_cluster", "ac_lease"]))
                return await read(new StoreView(db, store, tables)).ConfigureAwait(false);
            throw await TakeOver.DescribePendingAsync(db, store).ConfigureAwait(false) is { } pending
                ? new RejectionException(pending)
                : new UnusedDatabaseException(StoreLocation.Describe(store));
        }
        catch (Exception cause) when (StoreUnavailableException.IsCause(cause))
        {
            throw new RejectionException(
                $"{StoreLocation.Describe(store)} cannot be read: {StoreErrors.DescribeWithCauses(cause)}",
                cause
            );
        }
    }

    /// <summary>Returns the database from <c>--store</c> or the environment, or null if neither is set.</summary>
    public static string? GetConfigured(ParseResult parseResult) =>
        parseResult.GetValue(Store) ?? FromEnvironment("Sqlite") ?? FromEnvironment("Postgres");

    public static StoreAddress GetAddress(ParseResult parseResult) =>
        Parse(GetConfigured(parseResult) ?? throw new RejectionException($"specify the database: --store {Forms}."));

    /// <summary>Returns the valid connection string of PostgreSQL, as the operator has written it.</summary>
    public static string GetPostgres(ParseResult parseResult) =>
        GetAddress(parseResult).IsPostgres
            ? ParseOptions(GetConfigured(parseResult)!).Postgres
            : throw new RejectionException("several machines cannot share SQLite. Specify a PostgreSQL database.");

    public static StoreAddress Parse(string text)
    {
        var options = ParseOptions(text);
        if (StoreLocation.FindError(options) is { } error)
            throw new RejectionException(error);
        var store = StoreLocation.Resolve(options);
        store.Postgres.AcceptsStandby = true;
        return store;
    }

    private static StoreOptions ParseOptions(string text)
    {
        if (PostgresConnectionString.IsUrl(text.Trim()))
            return new StoreOptions { Postgres = text.Trim() };
        return text.Split(':', 2, StringSplitOptions.TrimEntries) switch
        {
            [var kind, { Length: > 0 } file] when kind.Equals("sqlite", StringComparison.OrdinalIgnoreCase) =>
                new StoreOptions { Sqlite = file },
            [var kind, { Length: > 0 } server] when kind.ToLowerInvariant() is "postgres" or "postgresql" =>
                new StoreOptions { Postgres = server },
            _ when File.Exists(text) => new StoreOptions { Sqlite = text },
            _ => throw new RejectionException($"specify the database as {Forms}."),
        };
    }

    private static string? FromEnvironment(string kind)
    {
        var variable = $"Cluster__Store__{kind}";
        if (Environment.GetEnvironmentVariable(variable) is { Length: > 0 } value)
            return $"{kind}:{value}";
        if (Environment.GetEnvironmentVariable($"{variable}File") is { Length: > 0 } file)
            return $"{kind}:{SecretFiles.Read($"{variable}File", file)}";
        return null;
    }
}
