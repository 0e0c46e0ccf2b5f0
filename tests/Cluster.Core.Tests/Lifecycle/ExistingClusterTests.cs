using System.Collections.Concurrent;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Presence;
using ActorCluster.Sessions;
using ActorCluster.Storage;
using ActorCluster.Tests.Controllers;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Persistence;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Lifecycle;

/// <summary>Our features in a cluster that the application runs.</summary>
public sealed class ExistingClusterTests(ITestOutputHelper output)
{
    private static readonly IMessageExtractor s_extractor = HashCodeMessageExtractor.Create(2, message =>
        message as string
    );

    [Fact]
    public async Task All_features_work_and_the_applications_settings_regions_and_journal_stay_its_own()
    {
        // First, on a file of its own: Akka.Persistence.Sql holds SQLite's write lock while the JIT compiles its first
        // queries.
        await using var plain = new StockCluster(output);
        var alone = await plain.StartAsync(akka => WithHotel(akka), hasServices: false);
        Assert.Equal("stored lobby", await StoreAsync(alone));
        var stock = alone.GetRequiredService<ActorSystem>();

        await using var cluster = new StockCluster(output);
        var terms = new ConcurrentQueue<string>();
        var ann = await cluster.StartAsync(With);
        var bob = await cluster.StartAsync(With);
        await StockCluster.ReadyAsync(ann, bob);

        await ann.GetRequiredService<IChatRooms>().JoinAsync("lobby", "eve");
        await bob.GetRequiredService<IChatRooms>().SayAsync("lobby", "eve", "hello");
        Assert.Equal(
            ["", "hello"],
            (await ann.GetRequiredService<IChatRooms>().HistoryAsync("lobby")).Select(entry => entry.Text)
        );
        using var online = ann.GetRequiredService<IPresence>().Hold("eve");
        await TestCluster.UntilAsync<bool>(
            "eve is online",
            () => bob.GetRequiredService<IPresence>().IsOnlineAsync("eve"),
            isOnline => isOnline
        );
        await ann.GetRequiredService<IConferences>().JoinAsync("standup", "eve");
        Assert.NotNull(await bob.GetRequiredService<IConferences>().ViewAsync("standup"));
        var jobs = bob.GetRequiredService<IJobs>();
        Assert.Equal(
            JobState.Done,
            (await jobs.WaitAsync(await jobs.SubmitAsync("idle")).WaitAsync(TestCluster.DefaultTimeout))!.State
        );
        Assert.Equal(
            1,
            await bob.GetRequiredService<ActorRegistry>()
                .Get<SingletonActorTests.Tally>()
                .Ask<long>("token", TestCluster.DefaultTimeout)
        );
        Assert.Empty((await ann.GetRequiredService<IClientSessions>().DisconnectUserAsync("eve")).Unreached);
        Assert.Equal(
            ann.GetRequiredService<IGatewayNode>().Secrets.Single(),
            bob.GetRequiredService<IGatewayNode>().Secrets.Single()
        );

        Assert.Equal("stored lobby", await StoreAsync(ann));
        var database = new TestStore(StoreLocation.ForSqliteFile(cluster.File));
        Assert.Equal(
            "hotel",
            database.Execute(
                "SELECT group_concat(DISTINCT persistence_id) FROM journal WHERE persistence_id NOT LIKE '/system/sharding/room%'"
            )
        );
        Assert.Equal(0L, database.Execute("SELECT count(*) FROM ac_journal WHERE persistence_id = 'hotel'"));
        Assert.All(
            (string[])
                [
                    "akka.remote.dot-netty.tcp.transport-class",
                    "akka.remote.dot-netty.tcp.maximum-frame-size",
                    "akka.cluster.downing-provider-class",
                    "akka.cluster.failure-detector.acceptable-heartbeat-pause",
                    "akka.cluster.gossip-interval",
                    "akka.cluster.sharding.retry-interval",
                    "akka.cluster.singleton.hand-over-retry-interval",
                    "akka.persistence.journal.plugin",
                    "akka.persistence.snapshot-store.plugin",
                ],
            key =>
                Assert.Equal(
                    stock.Settings.Config.GetString(key),
                    ann.GetRequiredService<ActorSystem>().Settings.Config.GetString(key)
                )
        );
        Assert.Empty(ann.GetRequiredService<IGatewayNode>().Status().Findings);

        static Task<string> StoreAsync(IServiceProvider node) =>
            node.GetRequiredService<ActorRegistry>().Get<HotelRoom>().Ask<string>("lobby", TestCluster.DefaultTimeout);

        static AkkaConfigurationBuilder WithHotel(AkkaConfigurationBuilder akka) =>
            akka.WithShardRegion<HotelRoom>("room", _ => Props.Create<HotelRoom>(), s_extractor, new ShardOptions());

        void With(AkkaConfigurationBuilder akka) =>
            WithHotel(akka)
                .WithChatRooms()
                .WithPresence()
                .WithConferences()
                .WithJob<Idle>()
                .WithSingletonActor<SingletonActorTests.Tally>("tally", (term, _) =>
                    Props.Create(() => new SingletonActorTests.Tally(term.Token, terms))
                );
    }

    [Fact]
    public async Task An_actor_that_opts_in_gets_our_plugins_even_if_it_starts_before_their_tables_exist()
    {
        await using var cluster = new StockCluster(output);
        var scribe = ActorRefs.Nobody as IActorRef;
        var ann = await cluster.StartAsync(akka =>
            akka.WithActors((system, _) => scribe = system.ActorOf(Scribe.Of("order", Plugin.Ours)))
                .WithClusterPersistence()
        );

        Assert.Equal(1L, await Scribe.DoAsync(scribe, order => order.Write("paid")));
        Assert.IsType<SaveSnapshotSuccess>(await Scribe.DoAsync(scribe, order => order.SaveSnapshot("state")));

        var database = new TestStore(StoreLocation.ForSqliteFile(cluster.File));
        Assert.Equal(
            "order",
            database.Execute("SELECT persistence_id FROM ac_journal JOIN ac_snapshot USING (persistence_id)")
        );
        var settings = ann.GetRequiredService<ActorSystem>().Settings.Config.GetConfig("akka.persistence");
        Assert.Equal("akka.persistence.journal.sql", settings.GetString("journal.plugin"));
        Assert.Equal(50, settings.GetInt("max-concurrent-recoveries"));
        await StockCluster.ReadyAsync(ann);
    }

    [Fact]
    public async Task It_is_rolled_out_by_a_role_and_calls_are_retryable_until_a_member_has_it()
    {
        await using var cluster = new StockCluster(output);
        await cluster.StartAsync(null);
        var caller = await cluster.StartAsync(akka =>
            akka.WithClusterStore(Section(("Limits:AskTimeout", "1s"))).WithChatRooms("chat").WithPresence("chat")
        );
        await StockCluster.ReadyAsync(caller);
        var rooms = caller.GetRequiredService<IChatRooms>();

        var failure = await Assert.ThrowsAsync<ChatRoomException>(() => rooms.JoinAsync("lobby", "eve"));

        Assert.True(failure.IsTransient);
        Assert.StartsWith("No member has the role 'chat'", failure.Message, StringComparison.Ordinal);
        Assert.Contains(cluster.Log, line => line.Contains("No member has the role 'chat'", StringComparison.Ordinal));
        await StockCluster.ReadyAsync(
            await cluster.StartAsync(akka => akka.WithChatRooms("chat").WithPresence("chat"), role: "chat")
        );
        Assert.Equal(1, (await Hosting.TestNet.AnswerAsync(() => rooms.JoinAsync("lobby", "eve"))).Seq);
        Assert.False(
            await Hosting.TestNet.AnswerAsync(() => caller.GetRequiredService<IPresence>().IsOnlineAsync("eve"))
        );
        Assert.DoesNotContain(cluster.Log, line => line.Contains("serializ", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task Bursts_of_the_longest_messages_fit_into_Akkas_default_frames()
    {
        await using var cluster = new StockCluster(output);
        var host = await cluster.StartAsync(akka => akka.WithChatRooms("chat"), role: "chat");
        // Other tests can starve this process for seconds. A frame that is too large fails with any timeout.
        var caller = await cluster.StartAsync(akka =>
            akka.WithClusterStore(Section(("Limits:AskTimeout", "30s"))).WithChatRooms("chat")
        );
        await StockCluster.ReadyAsync(host, caller);
        var rooms = caller.GetRequiredService<IChatRooms>();
        await rooms.JoinAsync("lobby", "eve");
        var heard = HearAsync(100);
        var text = new string('会', ChatRoom.TextCharactersMax);

        var replies = await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => rooms.SayAsync("lobby", "eve", text)));
        await Task.WhenAll(replies.Select(reply => rooms.EditAsync("lobby", "eve", reply.Seq, text[1..])));

        Assert.Equal(
            Enumerable.Range(2, 100).Select(seq => (long)seq),
            await heard.WaitAsync(TestCluster.DefaultTimeout)
        );
        Assert.Equal(RoomRefusal.TextTooLong, (await rooms.SayAsync("lobby", "eve", new string('x', 200_000))).Refusal);
        Assert.DoesNotContain(cluster.Log, line => line.Contains("oversized", StringComparison.OrdinalIgnoreCase));

        async Task<List<long>> HearAsync(int count)
        {
            var seqs = new List<long>();
            await foreach (var entry in rooms.ListenAsync("lobby", after: 1))
            {
                seqs.Add(entry.Seq);
                if (seqs.Count == count)
                    break;
            }
            return seqs;
        }
    }

    [Theory]
    [InlineData("UPDATE ac_life SET state = 'Out'")]
    [InlineData("DELETE FROM ac_life")]
    public async Task A_member_whose_row_is_lost_registers_again_and_nobody_is_downed(string statement)
    {
        await using var cluster = new StockCluster(output);
        var ann = await cluster.StartAsync(akka => akka.WithChatRooms().WithJob<Idle>());
        var bob = await cluster.StartAsync(akka => akka.WithChatRooms().WithJob<Idle>());
        await StockCluster.ReadyAsync(ann, bob);
        var database = new TestStore(StoreLocation.ForSqliteFile(cluster.File));

        database.Execute($"{statement}; DELETE FROM {JobSchema.Hosts}; DELETE FROM ac_controller_host");

        await TestCluster.UntilAsync(
            "both are in",
            () => database.Execute("SELECT count(*) FROM ac_life WHERE state = 'In'"),
            found => found is 2L
        );
        await TestCluster.UntilAsync(
            "both offer their jobs",
            () => database.Execute($"SELECT count(*) FROM {JobSchema.Hosts}"),
            found => found is 2L
        );
        var jobs = bob.GetRequiredService<IJobs>();
        Assert.Equal(
            JobState.Done,
            (await jobs.WaitAsync(await jobs.SubmitAsync("idle")).WaitAsync(TestCluster.DefaultTimeout))!.State
        );
        Assert.Equal(
            [MemberStatus.Up, MemberStatus.Up],
            Cluster.Get(ann.GetRequiredService<ActorSystem>()).State.Members.Select(member => member.Status)
        );
    }

    [Fact]
    public async Task A_second_cluster_on_the_same_tables_waits_and_says_why()
    {
        await using var cluster = new StockCluster(output);
        var first = await cluster.StartAsync(akka => akka.WithChatRooms());
        await StockCluster.ReadyAsync(first);

        var second = (
            await cluster.StartAsync(akka => akka.WithChatRooms(), isOwnSeed: true)
        ).GetRequiredService<IGatewayNode>();

        await TestCluster.UntilAsync(
            "it says why",
            () => second.Readiness.Reason,
            why => why.Contains("uses the same tables", StringComparison.Ordinal)
        );
        Assert.True(first.GetRequiredService<IGatewayNode>().Readiness.IsReady);
    }

    [Fact]
    public async Task A_member_with_another_database_stops_before_it_runs_anything()
    {
        await using var cluster = new StockCluster(output);
        var terms = new ConcurrentQueue<string>();
        var first = await cluster.StartAsync(WithTally);
        await StockCluster.ReadyAsync(first);

        var second = await cluster.StartAsync(akka =>
            WithTally(akka.WithClusterStore(Section(("Sqlite", $"{cluster.File}.other"))))
        );

        var end = await TestCluster.UntilAsync(
            "it ends",
            () => second.GetRequiredService<NodeState>().End,
            end => end is not null
        );
        Assert.Contains("uses a database other than", end!.Reason, StringComparison.Ordinal);
        await TestCluster.UntilAsync("it stops", () =>
            second.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping.IsCancellationRequested
        );
        Environment.ExitCode = 0; // It has set that of this process.
        Assert.Equal(["start 1"], terms);

        void WithTally(AkkaConfigurationBuilder akka) =>
            akka.WithSingletonActor<SingletonActorTests.Tally>("tally", (term, _) =>
                Props.Create(() => new SingletonActorTests.Tally(term.Token, terms))
            );
    }

    [Fact]
    public async Task Controllers_run_while_rooms_wait_for_an_older_member_that_lacks_them()
    {
        await using var cluster = new StockCluster(output);
        await cluster.StartAsync(null);

        var node = await cluster.StartAsync(akka => akka.WithChatRooms().WithJob<Idle>());

        var jobs = node.GetRequiredService<IJobs>();
        await TestCluster.UntilAsync("it is a member", () => node.GetRequiredService<JobsFeature>().Intake.IsCompleted);
        Assert.Equal(
            JobState.Done,
            (await jobs.WaitAsync(await jobs.SubmitAsync("idle")).WaitAsync(TestCluster.DefaultTimeout))!.State
        );
        Assert.False(node.GetRequiredService<IGatewayNode>().Readiness.IsReady);
    }

    [Fact]
    public async Task A_region_that_Akka_stops_on_a_running_member_starts_again()
    {
        await using var cluster = new StockCluster(output);
        var ann = await cluster.StartAsync(akka => akka.WithChatRooms());
        var bob = await cluster.StartAsync(akka => akka.WithChatRooms());
        await StockCluster.ReadyAsync(ann, bob);
        var rooms = bob.GetRequiredService<IChatRooms>();
        await rooms.JoinAsync("lobby", "eve");
        var region = ClusterSharding.Get(bob.GetRequiredService<ActorSystem>()).ShardRegion("actorcluster-room");

        await region.GracefulStop(TestCluster.DefaultTimeout, GracefulShutdown.Instance);

        Assert.Equal(2, (await rooms.SayAsync("lobby", "eve", "hello")).Seq);
    }

    [Fact]
    public async Task A_forgotten_AddClusterServices_is_warned_of()
    {
        await using var cluster = new StockCluster(output);

        await cluster.StartAsync(akka => akka.WithChatRooms(), hasServices: false);

        Assert.Contains(cluster.Log, line =>
            line.Contains("Call services.AddClusterServices()", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task With_our_downing_provider_a_node_has_one_row()
    {
        await using var cluster = new StockCluster(output);
        var provider =
            "akka.cluster.downing-provider-class = \"ActorCluster.Standalone.StoreDowningProvider, ActorCluster.Runtime\"";
        var node = await cluster.StartAsync(akka => akka.AddHocon(provider, HoconAddMode.Prepend).WithChatRooms());
        await StockCluster.ReadyAsync(node);

        Assert.Equal(1, (await node.GetRequiredService<IChatRooms>().JoinAsync("lobby", "eve")).Seq);
        Assert.Equal(
            1L,
            new TestStore(StoreLocation.ForSqliteFile(cluster.File)).Execute("SELECT count(*) FROM ac_life")
        );
    }

    [Fact]
    public async Task A_region_name_that_the_application_has_too_is_rejected_at_the_start()
    {
        await using var cluster = new StockCluster(output);

        var rejected = await Assert.ThrowsAsync<ClusterStartException>(() =>
            cluster.StartAsync(akka =>
                akka.WithChatRooms()
                    .WithShardRegion<HotelRoom>(
                        "actorcluster-room",
                        _ => Props.Create<HotelRoom>(),
                        s_extractor,
                        new ShardOptions()
                    )
            )
        );

        Assert.Equal(
            "The application has a shard region named 'actorcluster-room', which ActorCluster needs. Rename that region.",
            rejected.Message
        );
    }

    internal static IConfigurationSection Section(params (string Key, string Value)[] values) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(
                values.Select(value => KeyValuePair.Create($"Cluster:{value.Key}", (string?)value.Value))
            )
            .Build()
            .GetSection("Cluster");

    private sealed class Idle : IJob
    {
        public Task<string> RunAsync(JobRun run, CancellationToken stop) => Task.FromResult("");
    }

    private sealed class HotelRoom : UntypedPersistentActor
    {
        public override string PersistenceId => "hotel";

        protected override void OnCommand(object message) =>
            Persist(message, stored => Sender.Tell($"stored {stored}"));

        protected override void OnRecover(object message) { }
    }
}
