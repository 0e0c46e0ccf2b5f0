using System.CommandLine;
using System.Data;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Cli;

/// <summary>Which store a verb looks at: what <c>--store</c> says, else what a node would take from the environment.</summary>
internal static class StoreOption
{
    private const string Forms = "sqlite:FILE or 'postgres:Host=...;Username=...;Password=...;Database=...'";

    public static readonly Option<string> Store = new("--store")
    {
        Description = $"{Forms}; else Cluster__Store__Sqlite or Cluster__Store__Postgres.",
    };

    /// <summary>A verb that reads the store as it is at one moment, while nodes run or not.</summary>
    public static Command Reading(Command verb, Func<StoreView, Output, Task<int>> read)
    {
        verb.Add(Store);
        verb.SetAction((given, _) => ReadAsync(AddressOf(given), view => read(view, Output.Of(given))));
        return verb;
    }

    public static async Task<T> ReadAsync<T>(StoreAddress store, Func<StoreView, Task<T>> read)
    {
        try
        {
            await using var session = await store
                .OpenAsync(SessionKind.Bulk, SqliteOpenMode.ReadOnly)
                .ConfigureAwait(false);
            var connection = session.Connection;
            await using var moment = connection is SqliteConnection file
                ? file.BeginTransaction(deferred: true)
                : connection.BeginTransaction(IsolationLevel.RepeatableRead);
            var db = StoreSession.On(connection, moment);
            var tables = await Migrations.TablesAsync(db, store).ConfigureAwait(false);
            if (tables.Contains(StorePreparation.HalfRestored))
                throw new RefusalException(StorePreparation.NotRestored(store));
            return tables.Overlaps(["ac_cluster", "ac_lease"])
                ? await read(new StoreView(db, store, tables)).ConfigureAwait(false)
                : throw new FormerStoreException();
        }
        catch (Exception cause) when (StoreUnavailableException.IsCause(cause))
        {
            throw new RefusalException(
                $"{StoreLocation.Describe(store)} cannot be read: {StoreErrors.WithCauses(cause)}",
                cause
            );
        }
    }

    public static string? Named(ParseResult given) =>
        given.GetValue(Store) ?? FromEnvironment("Sqlite") ?? FromEnvironment("Postgres");

    public static StoreAddress AddressOf(ParseResult given) =>
        Parse(Named(given) ?? throw new RefusalException($"name the store: --store {Forms}."));

    public static StoreAddress Parse(string text)
    {
        var options = PostgresText.IsUrl(text.Trim())
            ? new StoreOptions { Postgres = text.Trim() }
            : text.Split(':', 2, StringSplitOptions.TrimEntries) switch
            {
                [var kind, { Length: > 0 } file] when kind.Equals("sqlite", StringComparison.OrdinalIgnoreCase) =>
                    new StoreOptions { Sqlite = file },
                [var kind, { Length: > 0 } server] when kind.ToLowerInvariant() is "postgres" or "postgresql" =>
                    new StoreOptions { Postgres = server },
                _ when File.Exists(text) => new StoreOptions { Sqlite = text },
                _ => throw new RefusalException($"specify the database as {Forms}."),
            };
        var store = StoreLocation.Fault(options) is { } fault
            ? throw new RefusalException(fault)
            : StoreLocation.Of(options);
        store.Postgres.AcceptsStandby = true;
        return store;
    }

    private static string? FromEnvironment(string kind) =>
        Environment.GetEnvironmentVariable($"Cluster__Store__{kind}") is { Length: > 0 } value ? $"{kind}:{value}"
        : Environment.GetEnvironmentVariable($"Cluster__Store__{kind}File") is { Length: > 0 } file
            ? $"{kind}:{SecretFiles.Read($"Cluster__Store__{kind}File", file)}"
        : null;
}
