using System.Collections.Concurrent;
using System.IO.Compression;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Entities;

public sealed class SqliteFindAndDeleteTests(ITestOutputHelper output) : FindAndDeleteTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresFindAndDeleteTests(ITestOutputHelper output, PostgresWriterTests.Server server)
    : FindAndDeleteTests(output, server.Postgres),
        IClassFixture<PostgresWriterTests.Server>;

public abstract class FindAndDeleteTests(ITestOutputHelper output, PostgresServer? server) : AgentNodes(output, server)
{
    [Fact]
    public async Task A_look_up_has_each_acknowledged_change_in_pages()
    {
        await StartAsync();
        foreach (var id in new[] { "b", "é", "Z", "a'%", "c" })
        {
            await SendAsync(id, new("") { Keys = ["open", $"of \"{id}\"", "open"] });
            Assert.Equal([id], await Entities.FindAsync($"of \"{id}\""));
        }

        await SendAsync("c", new("") { Keys = ["Open"] });
        // A rebuild that has read the entity before its last event must not bring the old keys back.
        var late = new KeyTable(Store.Address).Replace("agent", "c", seq: 1, ["open"]);
        // Nor may a paused node's rebuild, after one of another version has replaced it.
        var overtaken = new KeyTable(Store.Address).Replace("agent", "c", seq: 2, ["open"], rebuild: "0.1k");
        await JournalStore.Of(Node.System).WriteAsync(new StatementWork([.. late, .. overtaken], default));

        Assert.Equal(["Z", "a'%", "b"], await Entities.FindAsync("open", limit: 3));
        Assert.Equal(["é"], await Entities.FindAsync("open", after: "b"));
        Assert.Equal(["c"], await Entities.FindAsync("Open"));
        Assert.Empty(await Entities.FindAsync("op%"));
        await Assert.ThrowsAsync<ArgumentException>("key", () => Entities.FindAsync(KeyTable.OwnerKey("eve")));
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>("limit", () => Entities.FindAsync("open", limit: 1_001));
    }

    [Fact]
    public async Task Keys_are_rebuilt_once_all_nodes_have_their_version_and_no_look_up_is_answered_before()
    {
        Rules = new Rules<Agent, Say>(Rules.Initial, Rules.Apply);
        var ann = await StartAsync();
        var ids = Enumerable.Range(100, 250).Select(i => $"{i}").ToList();
        await Task.WhenAll(ids.Append("damaged").Select(id => SendAsync(id, new("") { Keys = ["open"] })));
        Store.Execute("UPDATE ac_journal SET manifest = 'later' WHERE persistence_id = 'entity/agent/damaged'");
        await Assert.ThrowsAsync<InvalidOperationException>(() => Entities.FindAsync("open"));

        Rules = new Agents();
        await StartAsync("bob", ann);
        var early = await Assert.ThrowsAsync<EntityException>(() => Entities.FindAsync("open"));
        Assert.StartsWith("Node ann has another version", early.Message, StringComparison.Ordinal);
        await ann.StopAsync();

        Assert.Equal(ids, await AnswerAsync(() => Entities.FindAsync("open", limit: 1_000)));
        await Net.NotedAsync("The keys of entity agent/damaged cannot be rebuilt");
        await Node.StopAsync();
        Rules = new Agents { KeysVersion = 2 };
        await StartAsync();
        Assert.Equal(ids, await AnswerAsync(() => Entities.FindAsync("open2", limit: 1_000)));
        Assert.Empty(await Entities.FindAsync("open"));

        using var export = new MemoryStream();
        await Node.Get<IUserData>().ExportAsync("perhaps its owner", export);
        using var zip = new ZipArchive(export);
        Assert.NotNull(zip.GetEntry("entities/agent.incomplete"));
        await Assert.ThrowsAsync<EntityException>(() => Entities.GetAsync("damaged"));
        await Entities.DeleteAsync("damaged");
        Assert.True((await Entities.GetAsync("damaged")).IsDeleted);
    }

    [Fact]
    public async Task Look_ups_are_answered_throughout_an_update_of_the_state_alone()
    {
        var ann = await StartAsync();
        await SendAsync("a", new("") { Keys = ["open"] });
        var old = Entities;

        Rules = new OtherState();
        await StartAsync("bob", ann);
        // Ann may finish a rebuild of her own between bob's start and his join.
        var kinds = ann.Get<EntityKindsFeature>();
        await kinds.Journal.WriteAsync(new StatementWork(kinds.IndexOf(kinds.Find("agent")!).EndInterim, default));

        Assert.Equal(["a"], await old.FindAsync("open"));
        Assert.Equal(["a"], await Entities.FindAsync("open"));
        await ann.StopAsync();
        Assert.Equal(["a"], await Entities.FindAsync("open"));
        await TestCluster.UntilAsync("the keys are rebuilt", () => Count("ac_entity_index WHERE kind <> 'agent'") == 0);
        Assert.Equal(["a"], await Entities.FindAsync("open"));
    }

    [Fact]
    public async Task An_unreadable_entity_that_is_deleted_during_a_rebuild_leaves_no_mark()
    {
        await RebuildAsync(meanwhile: () => Entities.DeleteAsync("damaged"));

        Assert.Equal((1, 0), (Count("ac_entity_key"), Count("ac_entity_key WHERE id = 'damaged'")));
    }

    [Fact]
    public async Task A_rebuild_does_not_mark_an_entity_whose_deletion_has_left_unreadable_events()
    {
        await RebuildAsync(before: () => Entities.DeleteAsync("damaged"));

        Assert.Equal((1, 0), (Count("ac_entity_key"), Count("ac_entity_key WHERE id = 'damaged'")));
    }

    [Fact]
    public async Task A_rebuild_replays_long_histories_one_at_a_time()
    {
        string[] ids = ["a", "b", "c"];
        await StartAsync();
        foreach (var id in ids)
            await Task.WhenAll(
                Enumerable.Range(0, 250).Select(_ => SendAsync(id, new("") { Keys = ["open"], From = id }))
            );
        await Node.StopAsync();
        Store.Execute("DELETE FROM ac_snapshot");
        var rules = new WatchedReplays { KeysVersion = 2 };
        Rules = rules;

        await StartAsync();

        Assert.Equal(ids, await AnswerAsync(() => Entities.FindAsync("open2")));
        Assert.Equal(ids, rules.Replayed.Chunk(250).Select(run => Assert.Single(run.Distinct())).Order());
    }

    [Theory]
    [InlineData("UPDATE ac_life SET roles = 'actorcluster-entity-agent'")]
    [InlineData("UPDATE ac_life SET roles = 'another-role'")]
    [InlineData("DELETE FROM ac_life")]
    public async Task Keys_are_rebuilt_after_a_release_without_keys_has_run_alone(string trace)
    {
        await StartAsync();
        await SendAsync("a", new("") { Keys = ["open"] });
        await Node.StopAsync();
        Store.Execute($"DELETE FROM ac_entity_key; {trace}");

        await StartAsync();

        Assert.Equal(["a"], await AnswerAsync(() => Entities.FindAsync("open")));
    }

    [Fact]
    public async Task Keys_outlast_a_restart_but_not_the_upgrade_from_a_last_host_without_keys()
    {
        await StartAsync();
        await SendAsync("a", new("") { Keys = ["open"] });
        await Node.StopAsync();
        await (await StartAsync("old")).StopAsync();
        Store.Execute("UPDATE ac_life SET roles = '' WHERE name = 'old'");
        HasAgents = false;
        await StartAsync("bob");
        Assert.Equal(1, Count("ac_entity_index WHERE target = 0"));

        await Node.StopAsync();
        Store.Execute("DELETE FROM ac_migration WHERE feature = 'entities' AND number = 4");
        await StartAsync("bob");

        Assert.Equal(0, Count("ac_entity_index"));
    }

    [Fact]
    public async Task A_deleted_entity_leaves_a_tombstone_ends_its_streams_and_still_delivers_its_effects()
    {
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        Clock = clock;
        await StartAsync();
        await SendAsync("a", new("secret", "agent b poison") { Keys = ["open"] });
        for (var round = 0; round < 5; round++)
            await Task.WhenAll(Enumerable.Range(0, 500).Select(_ => SendAsync("a", new(""))));
        await using var live = Entities.ListenAsync("a", after: 2_500).GetAsyncEnumerator();
        Assert.True(await live.MoveNextAsync());

        await Entities.DeleteAsync("a");

        const string OfIt = "WHERE persistence_id = 'entity/agent/a'";
        Assert.Equal((1, 0), (Count($"ac_journal {OfIt} AND length(message) > 0"), Count($"ac_snapshot {OfIt}")));
        Assert.False(await live.MoveNextAsync().AsTask().WaitAsync(TestCluster.DefaultTimeout));
        Assert.Empty(await Entities.FindAsync("open"));
        await TestCluster.UntilAsync("only the tombstone is left", () =>
        {
            clock.Advance(TimeSpan.FromMinutes(1));
            return Count($"ac_journal {OfIt}") == 1 && Count("ac_entity_timer") == 0;
        });
        await Node.StopAsync();
        Rules = new Agents { Poison = "fixed" };
        await StartAsync();
        Assert.Equal(new EntityReply(2_502, "Deleted"), await SendAsync("a", new("again")));
        Assert.True(await Entities.GetAsync("a") is { IsDeleted: true, State.Heard: [] });
        Assert.Empty(await Entities.ListenAsync("a").ToListAsync().AsTask().WaitAsync(TestCluster.DefaultTimeout));
        await Entities.DeleteAsync("a");
        await HearsAsync("b", "poison");
    }

    [Fact]
    public async Task A_stream_that_begins_during_an_outage_still_finds_that_its_entity_is_deleted()
    {
        await StartAsync();
        await SendAsync("a", new("one"));
        await Entities.DeleteAsync("a");
        Node.CutStore();
        await TestCluster.UntilAsync("the node knows", () => Node.Node.Membership!.StoreError is not null);

        var events = Entities.ListenAsync("a", after: 2).ToListAsync().AsTask();
        await Assert.ThrowsAsync<EntityException>(() => Entities.GetAsync("a"));
        Node.HealStore();

        Assert.Empty(await events.WaitAsync(TimeSpan.FromSeconds(20)));
    }

    [Fact]
    public async Task A_feed_handler_gets_its_kinds_events_and_deletions_and_a_failure_holds_up_one_entity()
    {
        var handler = new ReadModel();
        Services = services => services.AddSingleton(handler);
        With = akka =>
            akka.WithEntities("agent2", new Wallets()).WithEntityFeedHandler<ReadModel, Say>("model", "Agent");
        await StartAsync();
        await Node.Rooms.JoinAsync("lobby", "eve");
        await AnswerAsync(() => Node.Get<IEntities<Wallet, WalletCommand, WalletEvent>>().SendAsync("w", new Pay(1)));

        foreach (var (id, text) in new[] { ("a", "bad"), ("a", "held"), ("b", "one"), ("b", "two") })
            await SendAsync(id, new(text));
        await Node.ShowsAsync("stuck", "handler room seq", "model entity/agent/a 1");
        await TestCluster.UntilAsync("b is handled", () => handler.Seen.Count == 2);
        await Entities.DeleteAsync("a");

        await TestCluster.UntilAsync("the deletion is handled", () => handler.Seen.Count == 3);
        Assert.Equal(["b 1 one", "b 2 two", "a deleted"], handler.Seen);
        await Entities.DeleteAsync("b");
        await Node.ShowsAsync("stuck", "room seq", "entity/agent/b (deletion) 3");
    }

    [Fact]
    public async Task A_feed_handler_is_stuck_at_the_event_after_a_gap()
    {
        var handler = new ReadModel();
        await StartAsync();
        foreach (var text in new[] { "one", "two", "three" })
            await SendAsync("a", new(text));
        await Node.StopAsync();
        Store.Execute("DELETE FROM ac_journal WHERE persistence_id = 'entity/agent/a' AND sequence_number = 2");
        Services = services => services.AddSingleton(handler);
        With = akka => akka.WithEntityFeedHandler<ReadModel, Say>("model", "agent", feed => feed.FromBeginning = true);

        await StartAsync();

        await Node.ShowsAsync("stuck", "room seq", "entity/agent/a 3");
        Assert.Equal(["a 1 one"], handler.Seen);
    }

    [Fact]
    public async Task A_skip_outlasts_the_deletion_of_an_entity_at_which_a_stopped_handler_waits()
    {
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        var handler = new ReadModel();
        Clock = clock;
        Services = services => services.AddSingleton(handler);
        var withHandler = With = akka => akka.WithEntityFeedHandler<ReadModel, Say>("model", "agent");
        await StartAsync();
        await SendAsync("a", new("bad"));
        await SendAsync("c", new("bad"));
        await TestCluster.UntilAsync("both are stuck", () => Count("ac_feed_stuck") == 2);
        Store.Execute("UPDATE ac_feed_stuck SET request = 'skip' WHERE room LIKE '%/c'");
        await TestCluster.UntilAsync("c is skipped", () => Count("ac_feed_stuck WHERE request = 'skipped'") == 1);
        await Node.StopAsync();

        With = _ => { };
        await StartAsync();
        await SendAsync("c", new("next"));
        await Entities.DeleteAsync("a");
        await PassTimeUntilNoneAsync($"ac_entity_timer WHERE due = {Store.Execute("SELECT due FROM ac_entity_timer")}");
        await Node.StopAsync();
        With = withHandler;
        await StartAsync();

        await TestCluster.UntilAsync("both go on", () => handler.Seen.Count == 2);
        Assert.Equal(["a deleted", "c 2 next"], handler.Seen.Order());
        await PassTimeUntilNoneAsync("ac_journal WHERE persistence_id = 'entity/agent/a' AND deleted");

        Task PassTimeUntilNoneAsync(string rows) => TestCluster.UntilAsync($"there is no row in {rows}", () =>
            {
                clock.Advance(TimeSpan.FromHours(2));
                return Count(rows) == 0;
            });
    }

    [Fact]
    public async Task A_feed_handler_that_is_no_service_is_disposed_after_each_call()
    {
        var model = new ReadModel();
        Services = services => services.AddSingleton(model);
        With = akka => akka.WithEntityFeedHandler<Disposable, Say>("model", "agent");
        await StartAsync();

        await SendAsync("a", new("one"));

        await TestCluster.UntilAsync("the call has ended", () => model.Seen.Count == 2);
        Assert.Equal(["a 1 one", "disposed"], model.Seen);
    }

    /// <summary>Rebuilds the keys of a damaged entity, and of a slow one that holds up their shared commit.</summary>
    private async Task RebuildAsync(Func<Task>? before = null, Func<Task>? meanwhile = null)
    {
        await StartAsync();
        await SendAsync("damaged", new("") { Keys = ["open"] });
        await SendAsync("slow", new("") { Keys = ["open"] });
        await (before?.Invoke() ?? Task.CompletedTask);
        await Node.StopAsync();
        Store.Execute(
            """
            UPDATE ac_journal SET manifest = 'later', deleted = FALSE
            WHERE persistence_id = 'entity/agent/damaged' AND sequence_number = 1
            """
        );
        using var proceed = new ManualResetEventSlim(meanwhile is null);
        Rules = new SlowKeys(proceed) { KeysVersion = 2 };
        await StartAsync();
        if (meanwhile is not null)
        {
            await ((SlowKeys)Rules).Asked.Task.WaitAsync(TestCluster.DefaultTimeout);
            await meanwhile();
            proceed.Set();
        }

        Assert.Equal(["slow"], await AnswerAsync(() => Entities.FindAsync("open2")));
    }

    private sealed class WatchedReplays : Agents, IEntityRules<Agent, Say, Say>
    {
        public ConcurrentQueue<string> Replayed { get; } = [];

        Agent IEntityRules<Agent, Say, Say>.Apply(Agent state, Say happened)
        {
            Replayed.Enqueue(happened.From!);
            return Apply(state, happened);
        }
    }

    private sealed class SlowKeys(ManualResetEventSlim proceed) : Agents, IEntityRules<Agent, Say, Say>
    {
        public TaskCompletionSource Asked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        IEnumerable<string> IEntityRules<Agent, Say, Say>.KeysOf(Agent state)
        {
            Asked.TrySetResult();
            Assert.True(proceed.Wait(TestCluster.DefaultTimeout));
            return KeysOf(state);
        }
    }

    private sealed class Disposable(ReadModel model) : IEntityFeedHandler<Say>, IDisposable
    {
        public Task HandleAsync(EntityEntry<Say> entry, CancellationToken cancel) => model.HandleAsync(entry, cancel);

        public Task HandleDeletionAsync(string id, CancellationToken cancel) => model.HandleDeletionAsync(id, cancel);

        public void Dispose() => model.Seen.Enqueue("disposed");
    }

    private sealed class ReadModel : IEntityFeedHandler<Say>
    {
        public ConcurrentQueue<string> Seen { get; } = [];

        public Task HandleAsync(EntityEntry<Say> entry, CancellationToken cancel)
        {
            Seen.Enqueue(
                entry.Event.Text == "bad" ? throw new IOException("full") : $"{entry.Id} {entry.Seq} {entry.Event.Text}"
            );
            return Task.CompletedTask;
        }

        public Task HandleDeletionAsync(string id, CancellationToken cancel)
        {
            Seen.Enqueue(id == "b" ? throw new IOException("locked") : $"{id} deleted");
            return Task.CompletedTask;
        }
    }

    private sealed class OtherState : Agents, IEntityRules<Agent, Say, Say>
    {
        public int StateVersion => 2;
    }
}
