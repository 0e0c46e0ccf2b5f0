using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Lifecycle;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using ActorCluster.Users;
using Akka.Persistence.Query;
using Akka.Streams;
using Akka.Streams.Dsl;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;
using IWallets = ActorCluster.Entities.IEntities<
    ActorCluster.Tests.Entities.Wallet,
    ActorCluster.Tests.Entities.WalletCommand,
    ActorCluster.Tests.Entities.WalletEvent
>;

namespace ActorCluster.Tests.Entities;

/// <summary>The application's own entities, on real nodes.</summary>
public sealed class EntityTests(ITestOutputHelper output)
{
    private static readonly string[] s_ids = [.. Enumerable.Range(0, 12).Select(i => $"w/{i} é")];

    private readonly FakeTimeProvider _clock = new(DateTimeOffset.UtcNow)
    {
        AutoAdvanceAmount = TimeSpan.FromMicroseconds(1),
    };

    [Fact]
    public async Task Commands_take_effect_once_and_streams_and_timers_go_on_when_a_node_dies()
    {
        await using var net = NewNet();
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var (first, survivor) = (nodes[0].Get<IWallets>(), nodes[1].Get<IWallets>());
        var key = Guid.NewGuid();
        var until = _clock.GetUtcNow().AddHours(1);
        foreach (var id in s_ids)
        {
            Assert.Equal(new EntityReply(1), await AnswerAsync(() => first.SendAsync(id, new Pay(5), "eve", key)));
            Assert.Equal(new EntityReply(2), await survivor.SendAsync(id, new Limit(until)));
        }

        var heard = s_ids.Select(id => ListenAsync(survivor, id, count: 4)).ToList();
        await nodes[0].CrashAsync();
        foreach (var id in s_ids)
        {
            Assert.Equal(new EntityReply(1), await AnswerAsync(() => survivor.SendAsync(id, new Pay(5), "eve", key)));
            Assert.Equal(new EntityReply(2, "TooLittle"), await survivor.SendAsync(id, new Pay(-6)));
            Assert.Equal(new EntityReply(3), await survivor.SendAsync(id, new Pay(-2)));
        }

        _clock.Advance(TimeSpan.FromHours(1));

        WalletEvent[] expected = [new Paid(5), new Limited(until), new Paid(-2), new Expired()];
        foreach (var entries in await Task.WhenAll(heard))
        {
            Assert.Equal(expected, entries.Select(entry => entry.Event));
            Assert.Equal(["eve", null, null, null], entries.Select(entry => entry.User));
        }

        await TestCluster.UntilAsync(
            "no timer is left",
            () => new TestStore(nodes[1].Node.Store).Execute("SELECT 1 FROM ac_entity_timer"),
            found => found is null
        );
    }

    [Fact]
    public Task A_backup_has_events_keys_and_timers_which_fire_while_their_entities_are_unloaded() =>
        RestoreAsync(store: null);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task The_same_holds_on_PostgreSQL()
    {
        using var server = new PostgresServer();
        await RestoreAsync($"postgres:{server.ConnectionString}");
    }

    [Fact]
    public async Task A_fault_of_one_call_or_entity_is_named_and_leaves_the_others_and_the_rooms_alone()
    {
        await using var net = new TestNet(output) { With = akka => akka.WithEntities("wallet", new Wallets()) };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var wallets = node.Get<IWallets>();
        var store = new TestStore(node.Node.Store);
        await AnswerAsync(() => wallets.SendAsync("good", new Pay(5), "eve"));
        store.Execute(
            """
            INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, identifier, manifest, message)
            SELECT 'entity/wallet/newer', 1, 0, created, identifier, manifest, CAST('{"name":"future","at":1,"data":{}}' AS BLOB)
            FROM ac_journal WHERE persistence_id = 'entity/wallet/good'
            """
        );

        var thrown = await Assert.ThrowsAsync<EntityException>(() =>
            wallets.SendAsync("good", new Misbehave("decide"))
        );
        var unreadable = await Assert.ThrowsAsync<EntityException>(() => wallets.GetAsync("newer"));
        var unheard = await Assert.ThrowsAsync<EntityException>(() => ListenAsync(wallets, "newer", count: 1));

        Assert.Equal("Entity wallet/good: The rules threw InvalidOperationException: no decision", thrown.Message);
        Assert.False(thrown.MayHaveTakenEffect || thrown.IsTransient);
        Assert.All([unreadable, unheard], failure =>
            Assert.Contains("No event is named 'future'", failure.Message, StringComparison.Ordinal)
        );
        foreach (var id in new[] { "", "a\nb", "\ud800", new string('x', 129) })
            await Assert.ThrowsAsync<ArgumentException>("id", () => wallets.GetAsync(id));
        await Assert.ThrowsAsync<ArgumentException>("command", () => wallets.SendAsync("good", new UnlistedCommand()));
        await Assert.ThrowsAsync<ArgumentException>("command", () =>
            wallets.SendAsync("good", new Misbehave(new string('x', 40_000)))
        );

        // A timer whose rule fails is put off, and its entity still takes commands.
        await wallets.SendAsync("stuck", new Misbehave("throw"));
        await wallets.SendAsync("stuck", new Limit(DateTimeOffset.UtcNow.AddHours(-1)));
        await TestCluster.UntilAsync(
            "it is put off",
            () => (long)store.Execute("SELECT due FROM ac_entity_timer")!,
            found => found > DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()
        );
        Assert.Null((await wallets.SendAsync("stuck", new Limit(null))).Rejection);

        await node.Rooms.JoinAsync("good", "eve");
        await node.Rooms.SayAsync("good", "eve", "a needle");
        Assert.Single(await node.Rooms.RoomsOfAsync("eve"));
        await node.Get<IUserData>().EraseAsync("eve").WaitAsync(TestCluster.DefaultTimeout);
        Assert.Equal(new EntityView<Wallet>(new Wallet(5), 1), await wallets.GetAsync("good"));
    }

    [Fact]
    public async Task An_entity_with_new_rules_or_a_damaged_snapshot_replays_all_its_events_and_gets_its_timer()
    {
        var version = 1;
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithEntities("wallet", new Wallets { StateVersion = version }),
        };
        var node = (await net.StartInOrderAsync("ann"))[0];
        var store = new TestStore(node.Node.Store);
        string[] ids = ["outdated", "damaged"];
        foreach (var id in ids)
        {
            await AnswerAsync(() => node.Get<IWallets>().GetAsync(id));
            await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => node.Get<IWallets>().SendAsync(id, new Pay(3))));
        }

        await node.Get<IWallets>().SendAsync("timed", new Limit(DateTimeOffset.UtcNow.AddDays(1)));
        await TestCluster.UntilAsync(
            "both have a snapshot",
            () => (long)store.Execute("SELECT count(*) FROM ac_snapshot WHERE persistence_id LIKE 'entity/%'")!,
            found => found == 2
        );
        await node.StopAsync();
        store.Execute("UPDATE ac_snapshot SET snapshot = x'ffffff' WHERE persistence_id = 'entity/wallet/damaged'");
        store.Execute("DELETE FROM ac_entity_timer"); // As if the former rules had no timer.
        version = 2;

        await (node = net.Start("ann")).ServesWithAsync();

        foreach (var id in ids)
            Assert.Equal(
                new EntityView<Wallet>(new Wallet(300), 100),
                await AnswerAsync(() => node.Get<IWallets>().GetAsync(id))
            );
        await AnswerAsync(() => node.Get<IWallets>().GetAsync("timed"));
        await TestCluster.UntilAsync(
            "the timer has a row",
            () => store.Execute("SELECT 1 FROM ac_entity_timer"),
            found => found is not null
        );
    }

    [Fact]
    public async Task In_an_existing_cluster_they_work_although_the_oldest_member_lacks_the_kind()
    {
        await using var cluster = new StockCluster(output);
        await cluster.StartAsync(akka => akka.WithChatRooms());
        var updated = await cluster.StartAsync(akka => akka.WithChatRooms().WithEntities("wallet", new Wallets()));
        await StockCluster.ReadyAsync(updated);
        var wallets = updated.GetRequiredService<IWallets>();

        foreach (var id in s_ids)
            Assert.Equal(
                new EntityReply(1),
                await AnswerAsync(() => wallets.SendAsync(id, new Pay(5), once: Guid.AllBitsSet))
            );

        Assert.Equal(
            ["actorcluster-entity-wallet", "shop"],
            Akka.Cluster.Cluster.Get(updated.GetRequiredService<Akka.Actor.ActorSystem>()).SelfRoles.Order()
        );
    }

    [Theory]
    [InlineData("Room", "is reserved by ActorCluster")]
    [InlineData("my wallets", "is not a valid name")]
    [InlineData(" WALLET ", "was added twice")]
    [InlineData("purse", "has the same three types as 'wallet'")]
    public async Task A_kind_that_cannot_be_told_from_another_stops_the_start(string kind, string cause)
    {
        await using var cluster = new StockCluster(output);

        var failure = await Assert.ThrowsAsync<ClusterStartException>(() =>
            cluster.StartAsync(akka => akka.WithEntities("wallet", new Wallets()).WithEntities(kind, new Wallets()))
        );

        Assert.Contains(cause, failure.Message, StringComparison.Ordinal);
    }

    private static async Task<List<EntityEntry<WalletEvent>>> ListenAsync(
        IWallets wallets,
        string id,
        int count,
        long after = 0
    )
    {
        using var limit = new CancellationTokenSource(TestCluster.DefaultTimeout);
        var entries = new List<EntityEntry<WalletEvent>>();
        await foreach (var entry in wallets.ListenAsync(id, after, limit.Token))
        {
            entries.Add(entry);
            if (entries.Count == count)
                break;
        }

        return entries;
    }

    /// <summary>Calls until there is a reply, as programs do.</summary>
    private static async Task<T> AnswerAsync<T>(Func<Task<T>> call)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await call();
            }
            catch (EntityException again) when (again.IsTransient && attempt < 5)
            {
                // The entity is moving.
            }
        }
    }

    private async Task RestoreAsync(string? store)
    {
        await using var net = NewNet();
        store ??= $"sqlite:{net.Folder}/restored.db";
        var node = (await net.StartInOrderAsync("ann"))[0];
        var wallets = node.Get<IWallets>();
        var key = Guid.NewGuid();
        await AnswerAsync(() => wallets.SendAsync("w", new Pay(5), once: key));
        await wallets.SendAsync("w", new Limit(_clock.GetUtcNow().AddHours(1)));
        await Task.WhenAll(Enumerable.Range(0, 150).Select(_ => wallets.SendAsync("w", new Pay(1))));
        await TestCluster.UntilAsync(
            "it has a snapshot",
            () =>
                new TestStore(node.Node.Store).Execute(
                    "SELECT 1 FROM ac_snapshot WHERE persistence_id = 'entity/wallet/w'"
                ),
            found => found is not null
        );
        var backup = (string)
            (await ToolTests.JsonAsync("backup", $"{net.Folder}/kept", "--store", $"sqlite:{net.Store}"))["backup"]!;
        await node.StopAsync();
        await ToolTests.JsonAsync("restore", backup, "--store", store);
        _clock.Advance(TimeSpan.FromHours(1));

        await (node = net.Start("ann", store.Split(':', 2)[1])).ServesWithAsync();

        // The table is read, because a call would wake the entity and so fire its timer.
        var restored = new TestStore(node.Node.Store);
        await TestCluster.UntilAsync(
            "the timer has fired",
            () => restored.Execute("SELECT 1 FROM ac_entity_timer"),
            found => found is null
        );
        wallets = node.Get<IWallets>();
        var events = await PersistenceQuery
            .Get(node.System)
            .ReadJournalFor<ClusterReadJournal>(ClusterReadJournal.Identifier)
            .CurrentEventsByPersistenceId("entity/wallet/w", 152, long.MaxValue)
            .RunWith(Sink.Seq<EventEnvelope>(), node.System.Materializer());
        Assert.Equal([new Paid(1), new Expired()], events.Select(envelope => wallets.Read(envelope)!.Event));
        Assert.Equal(events.Select(wallets.Read), await ListenAsync(wallets, "w", count: 2, after: 151));
        Assert.Equal(new EntityReply(1), await wallets.SendAsync("w", new Pay(5), once: key));
        Assert.Equal(153, (await wallets.GetAsync("w")).Seq);
        await ToolTests.JsonAsync("check", "--store", store);
    }

    private TestNet NewNet() =>
        new(output)
        {
            Settings = (_, options) => options.Node.Clock = _clock,
            With = akka => akka.WithEntities("wallet", new Wallets()),
        };
}
