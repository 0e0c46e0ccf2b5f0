using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Configuration;
using LinqToDB;

namespace ActorCluster.Tests.Persistence;

/// <summary>A journal with its snapshot store.</summary>
public enum Plugin
{
    Ours,

    /// <summary>Akka.Persistence.Sql as it comes.</summary>
    Stock,
}

internal static class Plugins
{
    public static string JournalId(this Plugin plugin) =>
        plugin == Plugin.Ours ? ClusterPersistence.JournalPluginId : "akka.persistence.journal.stock";

    public static string SnapshotsId(this Plugin plugin) =>
        plugin == Plugin.Ours ? ClusterPersistence.SnapshotPluginId : "akka.persistence.snapshot-store.stock";

    /// <summary>The stock plugins on our tables.</summary>
    public static Config Stock(StoreAddress store)
    {
        var shared = $$"""
            connection-string = "{{store.ConnectionString.Replace('\\', '/')}}"
            provider-name = "{{(store.IsPostgres ? ProviderName.PostgreSQL15 : ProviderName.SQLiteMS)}}"
            read-isolation-level = {{(store.IsPostgres ? "unspecified" : "read-uncommitted")}}
            auto-initialize = off
            default {
              schema-name = {{(store.IsPostgres ? store.Schema : "null")}}
              journal { table-name = ac_journal, use-writer-uuid-column = off }
              tag.table-name = ac_tags
              snapshot.table-name = ac_snapshot
            }
            """;
        return $$"""
            {{Plugin.Stock.JournalId()}} {
              class = "Akka.Persistence.Sql.Journal.SqlWriteJournal, Akka.Persistence.Sql"
              {{shared}}
            }
            {{Plugin.Stock.SnapshotsId()}} {
              class = "Akka.Persistence.Sql.Snapshot.SqlSnapshotStore, Akka.Persistence.Sql"
              {{shared}}
            }
            """;
    }
}
