using ActorCluster.Storage;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Persistence.Sql.Config;

namespace ActorCluster.Persistence;

/// <summary>The journal and snapshots of a system, in the cluster's store.</summary>
internal static class JournalSetup
{
    /// <summary>The journal of ours; a program's own actors may use another one beside it.</summary>
    public const string Journal = "akka.persistence.journal.actorcluster";

    /// <summary>The snapshots that belong to it.</summary>
    public const string Snapshots = "akka.persistence.snapshot-store.actorcluster";

    /// <summary>Makes ours the default plugins. It stands behind the application's settings.</summary>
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

    /// <summary>Where the store is and how it is reached, for a system without Akka.Hosting.</summary>
    public static ActorSystemSetup Setup(StoreAddress store)
    {
        var options = new MultiDataOptionsSetup();
        AddTo(options, store);
        return ActorSystemSetup.Create(new JournalStore(store), options);
    }

    /// <summary>Its settings, to stand behind the program's.</summary>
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
                  # It never blocks. Akka's default is a thread of its own, which each request would have to wake.
                  plugin-dispatcher = akka.actor.default-dispatcher
                  auto-initialize = off
                  read-isolation-level = {{reads}}
                  # The filter drops events of an owner that comes back, as if he had written them too late.
                  replay-filter.mode = off
                  # Never open: half open, it throws inside the journal and the snapshot store, and whoever asked them waits for his own time-out. Callers pause between repeats as it is.
                  circuit-breaker { max-failures = 1000000000, call-timeout = 10 s, reset-timeout = 1 s }
                  recovery-event-timeout = 10 s
                  # For this journal alone. It is enough to fill a batch of each of the three queries of a recovery.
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
