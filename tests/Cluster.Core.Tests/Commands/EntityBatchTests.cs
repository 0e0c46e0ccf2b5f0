using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

/// <summary>A node's side of the mail. The test plays its shard region, and a node in a second actor system.</summary>
public sealed class EntityBatchTests : TestKit, INodeView
{
    private const string Settings =
        "akka { actor.provider = cluster, remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }";
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(20);

    private readonly TestStore _store = new();
    private readonly ActorSystem _far = ActorSystem.Create("far", SetupOf());
    private readonly ChatHost _host;
    private readonly TestProbe _other;
    private long _id;

    public EntityBatchTests(ITestOutputHelper output)
        : base(SetupOf(), "test", output)
    {
        var journal = new RoomJournal(_store.Address);
        var limits = new CallLimits { AskTimeout = TimeSpan.FromMinutes(1) };
        _host = new ChatHost(this, new(this, limits, journal.Entities, TimeProvider.System, null), journal);
        _other = CreateTestProbe(_far);
    }

    HostState INodeView.State => HostState.Serving;

    ImmutableArray<ChatNode> INodeView.Nodes => [];

    [Fact]
    public async Task Calls_wait_for_their_shard_and_go_to_its_node_together_in_order()
    {
        _host.Start(Sys, TestActor, null);
        _host.Entities.Start(Sys);
        var rooms = Enumerable
            .Range(0, 100_000)
            .Select(i => $"room{i}")
            .Where(room => ChatRoomRegion.ShardOf(room) == "7")
            .Take(50)
            .ToList();
        foreach (var room in rooms)
            _ = SayAsync(room);
        await ExpectMsgAsync<LocateEntity>(Soon);
        await FromOtherAsync(new EntityLocated(rooms[0]));

        var mails = new List<EntityBatch>();
        while (mails.Sum(mail => mail.Items.Count) < rooms.Count)
            mails.Add(await ToOtherAsync());
        Assert.Equal(
            rooms,
            mails.SelectMany(mail => mail.Items).Cast<RoomCall>().Select(call => call.Key).Take(rooms.Count)
        );
    }

    [Fact]
    public async Task A_call_that_its_node_does_not_answer_is_led_by_the_region_again()
    {
        _host.Start(Sys, TestActor, null);
        _host.Entities.Start(Sys);
        var reply = SayAsync("raku");
        await ExpectMsgAsync<LocateEntity>(Soon);
        await FromOtherAsync(new EntityLocated("raku"));
        await ToOtherAsync();

        // The room is on this node now.
        while (await ReceiveOneAsync(Soon) is var next && next is LocateEntity or RoomCall && !reply.IsCompleted)
        {
            var said = new RoomReply(RoomRefusal.None, 5, 1);
            LastSender.Tell(
                next is RoomCall call ? new CallReplies([new(call.Number, said)]) : new EntityLocated("raku"),
                LastSender
            );
            if (next is RoomCall)
                break;
        }
        Assert.Equal(5, (await reply.WaitAsync(Soon)).Seq);
    }

    [Fact]
    public async Task After_a_move_no_call_overtakes_those_that_the_former_node_still_forwards()
    {
        _host.Start(Sys, TestActor, null);
        _host.Entities.Start(Sys);
        var first = SayAsync("raku");
        await FromOtherAsync(new EntityLocated("raku"));
        var call = (RoomCall)(await ToOtherAsync()).Items[0];
        (await HostAsync()).Tell(
            new EntityBatch(1, [new CallReplies([new(call.Number, new RoomReply(RoomRefusal.None, 5, 1))])]),
            CreateTestProbe(_far)
        );
        await first.WaitAsync(Soon);

        _ = SayAsync("raku");
        await _other.FishForMessageAsync(message => message is EntityBatch { Items: [LocateEntity] }, Soon);
        await FromOtherAsync(new EntityLocated("raku"));
        Assert.Equal(2, ((RoomCall)(await ToOtherAsync()).Items[0]).Id.Sequence);
    }

    [Fact]
    public async Task A_node_whose_region_has_ended_sends_calls_back()
    {
        var region = CreateTestProbe();
        _host.Start(Sys, region, null);
        _host.Entities.Start(Sys);
        Sys.Stop(region);
        var call = new RoomCall("raku", 9, new SayCommand("ann", "hi"), default, 0);
        await AwaitAssertAsync(
            async () =>
            {
                await FromOtherAsync(new EntityBatch(0, [call]));
                var mail = await _other.FishForMessageAsync<EntityBatch>(
                    mail => mail.Items.Count > 0,
                    TimeSpan.FromSeconds(1)
                );
                Assert.Equal(CallFailure.Unavailable, ((CallReplies)mail.Items[0]).Items[0].Failure?.Kind);
            },
            Soon
        );
    }

    [Theory]
    [InlineData("a mail is lost")]
    [InlineData("the room ends")]
    [InlineData("the node ends")]
    public async Task A_subscriber_is_told_to_ask_again_when(string what)
    {
        _host.Start(Sys, TestActor, null);
        _host.Entities.Start(Sys);
        var listener = new Listener();
        _host.Subscribe("raku", listener);
        await FromOtherAsync(new EntityBatch(1, [new EntitySubscribed("raku", 4, 1)]));
        await FromOtherAsync(
            new EntityBatch(2, [new EntityEvents("raku", [new RoomItem(5, new SaidEvent("ann", "hi"), 0)])])
        );
        await AwaitAssertAsync(() => Assert.Equal(["following 4", "news 5"], listener.Heard), Soon);

        if (what == "the node ends")
            _far.Stop(_other);
        else
            await FromOtherAsync(
                what == "a mail is lost" ? new EntityBatch(4, []) : new EntityBatch(3, [new SubscriptionEnded("raku")])
            );
        await AwaitAssertAsync(() => Assert.Equal(["following 4", "news 5", "gone"], listener.Heard), Soon);
    }

    [Fact]
    public async Task A_node_confirms_its_last_mail_when_nothing_follows()
    {
        _host.Start(Sys, TestActor, null);
        _host.Entities.Start(Sys);
        await FromOtherAsync(new EntityBatch(0, [new EntitySubscribe("raku")]));
        await ExpectMsgAsync<EntitySubscribe>(Soon);
        Assert.Equal(1, (await _other.ExpectMsgAsync<EntityBatch>(Soon)).Number);
        Assert.Equal(2, (await _other.ExpectMsgAsync<EntityBatch>(Soon)).Number);
    }

    [Fact]
    public void Mail_is_split_to_fit_the_frames_of_the_stock_transport()
    {
        var text = new string('語', 4_000);
        List<IWire> items =
        [
            .. Enumerable
                .Range(1, 200)
                .Select(seq => new EntityEvents($"room{seq}", [new RoomItem(seq, new SaidEvent("ann", text), 0)])),
        ];
        var mails = FrameBudget.Split(items, FrameBudget.SizeOf).ToList();
        Assert.Equal(items, mails.SelectMany(some => some));
        Assert.All(mails, some =>
            Assert.InRange(RoomWire.Serialize(new EntityBatch(1, some)).Bytes.Length, 1, FrameBudget.Bytes)
        );
    }

    [Fact]
    public void Each_kind_of_item_crosses_a_link_in_a_mail()
    {
        var call = new RoomCall("raku", 1, new SayCommand("ann", "hi"), new CommandId(new ClientId(2), 3), 2);
        IWire[] items =
        [
            call,
            new EntityCallBundle([call]),
            new RoomQuery("raku", 4, "ann", true),
            new EntitySubscribe("raku", Stop: true),
            new LocateEntity("raku"),
            new RoomTyping("raku", "ann"),
            new CallReplies([new(1, new RoomReply(RoomRefusal.None, 5, 6))]),
            new EntitySubscribed("raku", 7, 8),
            new EntityEvents("raku", [new RoomItem(9, new SaidEvent("ann", "hi"), 10)]),
        ];
        var (_, manifest, bytes) = RoomWire.Serialize(new EntityBatch(11, [.. items, new SubscriptionEnded("raku")]));
        var read = (EntityBatch)RoomWire.Types.Single(type => type.Manifests.Contains(manifest)).Read(manifest, bytes);
        Assert.Equal((11, new SubscriptionEnded("raku")), (read.Number, read.Items[^1]));
        Assert.Equal(
            items.Select(item => RoomWire.Serialize(item).Bytes),
            read.Items.SkipLast(1).Select(item => RoomWire.Serialize(item).Bytes)
        );
    }

    protected override void AfterAll()
    {
        _host.Entities.DisposeAsync().AsTask().Wait(TimeSpan.FromSeconds(5));
        Shutdown(_far);
        base.AfterAll();
        _store.Dispose();
    }

    private static Akka.Actor.Setup.ActorSystemSetup SetupOf() =>
        BootstrapSetup
            .Create()
            .WithConfig(Akka.Configuration.ConfigurationFactory.ParseString(Settings).WithFallback(DefaultConfig))
            .And(WireSerializer.Setup(RoomWire.Types));

    private Task<RoomReply> SayAsync(string room) =>
        _host.ExecuteAsync(
            room,
            new SayCommand("ann", "hi"),
            new CommandId(new ClientId(7), ++_id),
            IRoomHost.Unordered
        );

    private Task<IActorRef> HostAsync() =>
        _far.ActorSelection($"{Akka.Cluster.Cluster.Get(Sys).SelfAddress}/user/{EntityHost.InboxName}")
            .ResolveOne(Soon);

    private async Task FromOtherAsync(object message) => (await HostAsync()).Tell(message, _other);

    private async Task<EntityBatch> ToOtherAsync() =>
        (EntityBatch)await _other.FishForMessageAsync(message => message is EntityBatch { Number: 0 }, Soon);

    private sealed class Listener : IEntityListener
    {
        public ConcurrentQueue<string> Heard { get; } = [];

        public void OnSubscribed(long head, int count) => Heard.Enqueue($"following {head}");

        public void OnCommitted(IReadOnlyList<EntityItem> items) => Heard.Enqueue($"news {items[0].Seq}");

        public void OnSubscriptionLost() => Heard.Enqueue("gone");
    }
}
