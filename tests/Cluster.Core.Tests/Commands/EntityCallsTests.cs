using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Tests.Storage;
using Akka.Actor;
using Akka.TestKit.Xunit2;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

/// <summary>What a node makes of rooms that answer late, wrongly or not at all; the test plays the rooms.</summary>
[Trait(Needs.Name, Needs.Time)]
public sealed class EntityCallsTests : TestKit
{
    private static readonly CommandId Id = new(new ClientId(7), 2);
    private readonly TestStore _store = new();
    private readonly RoomJournal _journal;
    private readonly ChatHost _host;

    public EntityCallsTests(ITestOutputHelper output)
        : base(
            "akka { actor.provider = cluster, remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }",
            "test",
            output
        )
    {
        _journal = new RoomJournal(_store.Address);
        var limits = new CallLimits { AskTimeout = TimeSpan.FromSeconds(2), CallsPerEntityMax = 3 };
        _host = new ChatHost(
            new Served(),
            new(new Served(), limits, _journal.Entities, TimeProvider.System, null),
            _journal
        );
    }

    [Fact]
    public async Task A_call_that_is_lost_is_sent_again_under_the_same_number_and_id()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var reply = SayAsync();
        var lost = await ExpectMsgAsync<RoomCall>();
        Assert.Equal(lost, await ExpectMsgAsync<RoomCall>());
        Answer(new CallReply(lost.Number, new RoomReply(RoomRefusal.None, 5, 1)));
        Answer(new CallReply(lost.Number, new RoomReply(RoomRefusal.None, 5, 1)));
        Assert.Equal(5, (await reply).Seq);
    }

    [Fact]
    public async Task A_call_is_not_reported_as_undone_while_an_earlier_copy_may_take_effect()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var reply = SayAsync();
        var first = await ExpectMsgAsync<RoomCall>();
        Answer(Failed(await ExpectMsgAsync<RoomCall>(), CallFailure.Busy));
        Answer(new CallReply(first.Number, new RoomReply(RoomRefusal.None, 5, 1)));
        Assert.Equal(5, (await reply).Seq);
    }

    [Fact]
    public async Task A_room_that_moves_is_asked_again_at_once()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var reply = SayAsync();
        var call = await ExpectMsgAsync<RoomCall>();
        Answer(Failed(call, CallFailure.Unavailable));
        Assert.Equal(call, await ExpectMsgAsync<RoomCall>(TimeSpan.FromMilliseconds(200)));
        Answer(new CallReply(call.Number, new RoomReply(RoomRefusal.None, 5, 1)));
        await reply;
    }

    [Theory]
    [InlineData(CallFailure.StoreUnavailable, CallFailure.StoreUnavailable)]
    [InlineData(null, CallFailure.Timeout)]
    [InlineData(CallFailure.Busy, CallFailure.Busy)]
    [InlineData(CallFailure.TooOld, CallFailure.TooOld)]
    [InlineData(CallFailure.Faulted, CallFailure.Faulted)]
    [InlineData(CallFailure.OutOfOrder, CallFailure.OutOfOrder)]
    internal async Task A_call_ends_in_what_it_met_with(CallFailure? answer, CallFailure told)
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var reply = SayAsync();
        while (!reply.IsCompleted)
            if (await ReceiveOneAsync(TimeSpan.FromMilliseconds(100)) is RoomCall call && answer is { } kind)
                Answer(Failed(call, kind));
        Assert.Equal(told, (await Assert.ThrowsAsync<CallFailedException>(() => reply)).Kind);
    }

    [Fact]
    public async Task A_command_that_came_before_its_predecessor_waits_for_it()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var (first, second) = (
            _host.ExecuteAsync("raku", new SayCommand("ann", "1"), Id with { Sequence = 1 }, 0),
            SayAsync(after: 1)
        );
        var (early, late) = (await ExpectMsgAsync<RoomCall>(), await ExpectMsgAsync<RoomCall>());
        Answer(Failed(late, CallFailure.OutOfOrder));
        Answer(Failed(late, CallFailure.OutOfOrder));
        Answer(new CallReply(early.Number, new RoomReply(RoomRefusal.None, 5, 1)));
        await first;
        Assert.Equal(late, await FishForMessageAsync(m => m is RoomCall c && c.Number == late.Number));
        Answer(new CallReply(late.Number, new RoomReply(RoomRefusal.None, 6, 1)));
        Assert.Equal(6, (await second).Seq);
    }

    [Fact]
    public async Task Too_many_calls_to_a_room_are_refused_at_once()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        for (var i = 0; i < 3; i++)
            _ = SayAsync();
        Assert.Equal(CallFailure.Busy, (await Assert.ThrowsAsync<CallFailedException>(() => SayAsync())).Kind);
    }

    [Fact]
    public async Task A_call_of_before_the_start_is_made_then()
    {
        var reply = SayAsync();
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var call = await ExpectMsgAsync<RoomCall>();
        Answer(new CallReply(call.Number, new RoomReply(RoomRefusal.None, 5, 1)));
        Assert.Equal(5, (await reply).Seq);
    }

    [Fact]
    public async Task What_the_program_does_not_host_is_told()
    {
        _host.Start(Sys, null, null);
        _host.Entities.Start(Sys);
        var refused = await Assert.ThrowsAsync<ChatRoomException>(() =>
            new ChatRoomClient(_host).JoinAsync("raku", "ann")
        );
        Assert.False(refused.MayHaveTakenEffect);
        Assert.False(refused.IsTransient);
        await Assert.ThrowsAsync<ChatRoomException>(() => new PresenceClient(_host).IsOnlineAsync("ann"));
    }

    [Fact]
    public async Task A_program_says_a_thing_once_by_its_key()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var (client, key) = (new ChatRoomClient(_host), Guid.NewGuid());
        _ = client.SayAsync("raku", "ann", "hi", key);
        _ = client.SayAsync("raku", "ann", "hi", key);
        _ = client.SayAsync("raku", "ann", "hi");
        var calls = new[]
        {
            await ExpectMsgAsync<RoomCall>(),
            await ExpectMsgAsync<RoomCall>(),
            await ExpectMsgAsync<RoomCall>(),
        };
        Assert.Equal(calls[0].Id, calls[1].Id);
        Assert.NotEqual(calls[0].Id, calls[2].Id);
    }

    [Fact]
    public async Task A_call_that_waits_behind_other_writers_names_the_lock_that_they_met()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        var reply = SayAsync();
        await ExpectMsgAsync<RoomCall>();

        _journal.Entities.Health.RecordError(new SqliteException("database is locked", 5));

        Assert.Contains(
            "write lock",
            (await Assert.ThrowsAsync<CallFailedException>(() => reply)).Message,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "write lock",
            (await Assert.ThrowsAsync<CallFailedException>(() => SayAsync())).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Who_cancels_stops_waiting()
    {
        _host.Start(Sys, Region(), null);
        _host.Entities.Start(Sys);
        using var cancel = new CancellationTokenSource();
        var reply = new ChatRoomClient(_host).SayAsync("raku", "ann", "hi", cancel: cancel.Token);
        await ExpectMsgAsync<RoomCall>();
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => reply);
    }

    protected override void AfterAll()
    {
        _host.Entities.DisposeAsync().AsTask().Wait(TimeSpan.FromSeconds(5));
        base.AfterAll();
        _store.Dispose();
    }

    private static CallReply Failed(RoomCall call, CallFailure kind) =>
        new(call.Number, null, new EntityFailure(kind, "so"));

    private Task<RoomReply> SayAsync(long after = IRoomHost.Unordered) =>
        _host.ExecuteAsync("raku", new SayCommand("ann", "hi"), Id, after);

    private void Answer(CallReply answer) =>
        Sys.ActorSelection("/user/" + EntityHost.InboxName).Tell(new CallReplies([answer]), TestActor);

    private IActorRef Region() => Sys.ActorOf(Props.Create<OneByOne>(TestActor));

    /// <summary>Has all rooms on this node. Whether calls come in a bundle is chance.</summary>
    private sealed class OneByOne(IActorRef rooms) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            if (message is LocateEntity locate)
                Sender.Tell(new EntityLocated(locate.Key), Sender);
            else
                foreach (var one in message is EntityCallBundle bundle ? bundle.Calls : (IEnumerable<object>)[message])
                    rooms.Forward(one);
        }
    }

    private sealed class Served : INodeView
    {
        public HostState State => HostState.Serving;

        public System.Collections.Immutable.ImmutableArray<ChatNode> Nodes => [];
    }
}
