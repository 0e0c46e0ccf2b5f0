using System.Text;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Serialization;

namespace ActorCluster.Tests.Persistence;

public sealed class SqlitePluginNode() : PluginNode(null);

public sealed class PostgresPluginNode() : PluginNode(new PostgresServer());

/// <summary>
/// A node with our plugins and the stock ones on the same tables. Both have an event adapter and a custom serializer.
/// </summary>
public abstract class PluginNode(PostgresServer? server) : IAsyncLifetime
{
    private TestCluster _cluster = null!;

    public TestNode Node { get; private set; } = null!;

    internal TestStore Store { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        var schema = PostgresServer.NewSchema();
        var postgres = server is null ? null : $"{server.ConnectionString};Search Path={schema}";
        _cluster = new TestCluster { With = With };
        Node = _cluster.Start("ann", postgres);
        await Node.ServesWithAsync();
        Store = new TestStore(Node.Node.Store);

        void With(AkkaConfigurationBuilder akka)
        {
            var store = postgres is null
                ? StoreLocation.ForSqliteFile(_cluster.Store)
                : new StoreAddress(true, postgres, schema);
            akka.AddHocon(Plugins.Stock(store), HoconAddMode.Prepend)
                .WithCustomSerializer("notes", [typeof(Note)], system => new NoteSerializer(system));
            foreach (var plugin in Enum.GetValues<Plugin>())
                akka.AddHocon(Adapter(plugin), HoconAddMode.Prepend);
        }

        static string Adapter(Plugin plugin) =>
            $$"""
                {{plugin.JournalId()}} {
                  event-adapters.split = "{{typeof(Splitter).AssemblyQualifiedName}}"
                  event-adapter-bindings { "{{typeof(Sentence).FullName}}, {{typeof(Sentence).Assembly.GetName().Name}}" = split }
                }
                """;
    }

    public async Task DisposeAsync()
    {
        await _cluster.DisposeAsync();
        server?.Dispose();
    }

    internal IActorRef Start(Plugin plugin, string id) => Node.System.ActorOf(Scribe.Of(id, plugin));

    /// <summary>Asks the journal as a recovering actor does.</summary>
    internal async Task<Replay> ReplayAsync(
        Plugin plugin,
        string id,
        long from = 1,
        long to = long.MaxValue,
        long max = long.MaxValue
    )
    {
        var probe = Node.CreateTestProbe();
        Akka.Persistence.Persistence.Instance.Apply(Node.System)
            .JournalFor(plugin.JournalId())
            .Tell(new ReplayMessages(from, to, max, id, probe));
        var events = new List<IPersistentRepresentation>();
        while (true)
        {
            var message = await probe.ExpectMsgAsync<object>(TestCluster.DefaultTimeout);
            if (message is not ReplayedMessage replayed)
                return new Replay(
                    events,
                    (message as RecoverySuccess)?.HighestSequenceNr,
                    (message as ReplayMessagesFailure)?.Cause
                );
            events.Add(replayed.Persistent);
        }
    }

    internal Task<object> AskSnapshotsAsync(Plugin plugin, object request) =>
        Akka
            .Persistence.Persistence.Instance.Apply(Node.System)
            .SnapshotStoreFor(plugin.SnapshotsId())
            .Ask(request, TestCluster.DefaultTimeout);

    internal async Task<SelectedSnapshot?> LoadAsync(
        Plugin plugin,
        string id,
        SnapshotSelectionCriteria? criteria = null,
        long to = long.MaxValue
    ) =>
        Assert
            .IsType<LoadSnapshotResult>(
                await AskSnapshotsAsync(plugin, new LoadSnapshot(id, criteria ?? SnapshotSelectionCriteria.Latest, to))
            )
            .Snapshot;

    internal sealed record Replay(List<IPersistentRepresentation> Events, long? Highest, Exception? Failure)
    {
        public IEnumerable<long> Numbers => Events.Select(stored => stored.SequenceNr);

        public IEnumerable<object> Payloads => Events.Select(stored => stored.Payload);
    }

    /// <summary>Has a serializer of its own, with the manifest "note".</summary>
    internal sealed record Note(string Text)
    {
        public static readonly Note Unwritable = new("unwritable");
        public static readonly Note Unreadable = new("unreadable");
    }

    /// <summary>The adapter stores it in upper case, and replays its words.</summary>
    internal sealed record Sentence(string Text);

    private sealed class NoteSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
    {
        public override int Identifier => 7_001;

        public override string Manifest(object o) => "note";

        public override byte[] ToBinary(object obj) =>
            obj.Equals(Note.Unwritable)
                ? throw new NotSupportedException("Not this note.")
                : Encoding.UTF8.GetBytes(((Note)obj).Text);

        public override object FromBinary(byte[] bytes, string manifest) =>
            new Note(Encoding.UTF8.GetString(bytes)) is var note && note != Note.Unreadable
                ? note
                : throw new FormatException("Not this note.");
    }

    private sealed class Splitter : IEventAdapter
    {
        public string Manifest(object evt) => "";

        public object ToJournal(object evt) => new Sentence(((Sentence)evt).Text.ToUpperInvariant());

        public IEventSequence FromJournal(object evt, string manifest) =>
            EventSequence.Create(((Sentence)evt).Text.Split(' ').AsEnumerable<object>());
    }
}
