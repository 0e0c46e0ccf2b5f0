using ActorCluster.Persistence;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Serialization;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Persistence;

public sealed class PluginWriteTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_write_for_two_persistence_ids_stores_each_event_under_its_own()
    {
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("ann"))[0];
        var probe = node.CreateTestProbe();
        AtomicWrite[] writes =
        [
            new(new Persistent("a1", 1, "a")),
            new(new Persistent("b2", 2, "b")),
            new(new Persistent("a3", 3, "a")),
        ];

        Akka.Persistence.Persistence.Instance.Apply(node.System)
            .JournalFor(JournalSetup.Journal)
            .Tell(new WriteMessages(writes, probe, 1));

        await probe.ExpectMsgAsync<WriteMessagesSuccessful>(TestCluster.DefaultTimeout);
        Assert.Equal(["a1", "a3"], await Scribe.RecoveredAsync(node.System.ActorOf(Scribe.Of("a"))));
        Assert.Equal(["b2"], await Scribe.RecoveredAsync(node.System.ActorOf(Scribe.Of("b"))));
    }

    [Fact]
    public async Task The_plugins_serializer_writes_the_types_without_a_binding()
    {
        var hocon = $"""
            akka.actor.serializers.named = "{typeof(Named).AssemblyQualifiedName}"
            {JournalSetup.Journal}.serializer = named
            {JournalSetup.Snapshots}.serializer = named
            """;
        await using var net = new TestNet(output) { With = akka => akka.AddHocon(hocon, HoconAddMode.Prepend) };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var scribe = node.System.ActorOf(Scribe.Of("a"));

        await Scribe.DoAsync(scribe, self => self.Write(new Version(1, 2)));
        await Scribe.DoAsync(scribe, self => self.SaveSnapshot(new Uri("urn:b")));

        var store = new TestStore(node.Node.Store);
        Assert.Equal(7_002L, store.Execute("SELECT identifier FROM ac_journal WHERE persistence_id = 'a'"));
        Assert.Equal(7_002L, store.Execute("SELECT serializer_id FROM ac_snapshot WHERE persistence_id = 'a'"));
        await net.JoinRoomsAsync(node);
        Assert.Equal(1_100L, store.Execute("SELECT identifier FROM ac_journal WHERE persistence_id = 'room/room0'"));
    }

    private sealed class Named(ExtendedActorSystem system) : NewtonSoftJsonSerializer(system)
    {
        public override int Identifier => 7_002;
    }
}
