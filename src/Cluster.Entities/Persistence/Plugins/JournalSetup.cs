using ActorCluster.Storage;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Persistence.Sql.Config;

namespace ActorCluster.Persistence;

/// <summary>
/// Configures an actor system with ActorCluster's journal and snapshot store, which use the cluster's database.
/// </summary>
internal static class JournalSetup
{
    /// <summary>The plugin id of the journal. The application's own actors may use another journal.</summary>
    public const string Journal = "akka.persistence.journal.actorcluster";

    /// <summary>The plugin id of the snapshot store.</summary>
    public const string Snapshots = "akka.persistence.snapshot-store.actorcluster";

    /// <summary>Makes both plugins the defaults. It is a fallback, so the application's settings override it.</summary>
    private const string AsDefaults =
        $"akka.persistence {{ journal.plugin = \"{Journal}\", snapshot-store.plugin = \"{Snapshots}\" }}";

    /// <summary>Adds both plugins to a system. The tables must exist: <see cref="JournalSchema"/>.</summary>
    public static AkkaConfigurationBuilder WithClusterJournal(
        this AkkaConfigurationBuilder akka,
        JournalStore journal,
        bool asDefaults
    )
    {
        var store = journal.Address;
        akka.AddHocon(asDefaults ? Config(store) : Plugins(store), HoconAddMode.Append).AddSetup(journal);
        var options = akka.Setups.OfType<MultiDataOptionsSetup>().FirstOrDefault();
        if (options is null)
            akka.AddSetup(options = new MultiDataOptionsSetup());
        AddTo(options, store);
        return akka;
    }

    /// <summary>
    /// Returns the setup that connects the plugins to the database, for a system without Akka.Hosting.
    /// </summary>
    public static ActorSystemSetup Setup(StoreAddress store)
    {
        var options = new MultiDataOptionsSetup();
        AddTo(options, store);
        return ActorSystemSetup.Create(new JournalStore(store), options);
    }

    /// <summary>Returns the plugins' settings, to be used as a fallback for the application's.</summary>
    public static Config Config(StoreAddress store) =>
        ConfigurationFactory.ParseString(AsDefaults).WithFallback(Plugins(store));

    private static Config Plugins(StoreAddress store)
    {
        var (provider, schema, reads, _) = PluginDatabase.Of(store);
        return ConfigurationFactory.ParseString(
            $$"""
            akka.persistence {
              journal {
                actorcluster {
                  class = "{{typeof(ClusterJournal).AssemblyQualifiedName}}"
                  plugin-id = "{{Journal}}"
                  # The journal never blocks. Akka's default is a dedicated thread, which each request would wake.
                  plugin-dispatcher = akka.actor.default-dispatcher
                  auto-initialize = off
                  read-isolation-level = {{reads}}
                  # The filter would treat the events of an actor that returns to a node as late, and drop them.
                  replay-filter.mode = off
                  # The breaker must never open. When half open, it throws inside the journal and the snapshot
                  # store, and their callers wait until they time out. Callers already pause between retries.
                  circuit-breaker { max-failures = 1000000000, call-timeout = 10 s, reset-timeout = 1 s }
                  recovery-event-timeout = 10 s
                  # Applies to this journal only. It is enough to fill a batch of each of a recovery's three queries.
                  max-concurrent-recoveries = 1024
                  default {
                    {{schema}}
                    journal.table-name = "{{JournalSchema.Journal}}"
                    journal.use-writer-uuid-column = off
                    tag.table-name = "{{JournalSchema.Tags}}"
                  }
                }
              }
              query.journal.actorcluster {
                class = "{{typeof(ClusterReadJournal.Provider).AssemblyQualifiedName}}"
                plugin-id = "{{ClusterReadJournal.Identifier}}"
                write-plugin = "{{Journal}}"
                provider-name = "{{provider}}"
                read-isolation-level = {{reads}}
                max-concurrent-queries = 4
                # A query waits for its turn. After a timeout, its stream would end and its turn never be returned.
                query-throttle-timeout = 1 d
                journal-sequence-retrieval.ask-timeout = 1 m
                default {
                  {{schema}}
                  journal.table-name = "{{JournalSchema.Journal}}"
                  journal.use-writer-uuid-column = off
                  tag.table-name = "{{JournalSchema.Tags}}"
                }
              }
              snapshot-store {
                actorcluster {
                  class = "{{typeof(ClusterSnapshots).AssemblyQualifiedName}}"
                  plugin-id = "{{Snapshots}}"
                  plugin-dispatcher = akka.actor.default-dispatcher
                  auto-initialize = off
                  read-isolation-level = {{reads}}
                  circuit-breaker { max-failures = 1000000000, call-timeout = 10 s, reset-timeout = 1 s }
                  default {
                    {{schema}}
                    snapshot.table-name = "{{JournalSchema.Snapshots}}"
                  }
                }
              }
            }
            """
        );
    }

    private static void AddTo(MultiDataOptionsSetup setup, StoreAddress store)
    {
        var options = PluginDatabase.Of(store).Connections();
        setup.AddDataOptions(Journal, options);
        setup.AddDataOptions(Snapshots, options);
        setup.AddDataOptions(ClusterReadJournal.Identifier, options);
    }
}
