using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Rooms;

public sealed class MovingRoomTests(ITestOutputHelper output)
{
    private const int Speakers = 8;

    [Fact]
    public async Task A_room_that_moves_there_and_back_while_it_is_spoken_in_loses_nothing()
    {
        using var store = new TestStore();
        var placement = new ChosenNode();
        await using var first = await RoomNode.StartAsync(store.Address, placement: placement);
        await using var second = await RoomNode.StartAsync(store.Address, first, placement: placement);
        var follower = new Follower(first.Host);
        await first.Client.JoinAsync("raku", "ann");
        await follower.NextOwnerAsync(() => first.Host.Subscribe("raku", follower));

        var (said, stop, longest) = (
            new ConcurrentDictionary<long, string>(),
            new CancellationTokenSource(),
            TimeSpan.Zero
        );
        var speakers = Enumerable
            .Range(0, Speakers)
            .Select(i => Task.Run(() => SpeakAsync(i, (i % 2 == 0 ? first : second).Client)))
            .ToArray();
        foreach (var node in (RoomNode?[])[second, null, second, null])
            await follower.NextOwnerAsync(() => placement.Node = node);
        await stop.CancelAsync();
        await Task.WhenAll(speakers);

        var history = new List<RoomEntry>();
        while (await first.Client.HistoryAsync("raku", history.Count, 1_000) is { Count: > 0 } page)
            history.AddRange(page);
        Assert.Equal(Enumerable.Range(1, history.Count).Select(i => (long)i), history.Select(h => h.Seq));
        Assert.Equal(said.OrderBy(s => s.Key).Select(s => s.Value), history.Skip(1).Select(h => h.Text));
        output.WriteLine($"{said.Count} messages, the longest waited {longest.TotalMilliseconds:0} ms");

        async Task SpeakAsync(int who, IChatRooms rooms)
        {
            for (var i = 0; !stop.IsCancellationRequested; i++)
            {
                var started = Stopwatch.GetTimestamp();
                var reply = await rooms.SayAsync("raku", "ann", $"{who}:{i}");
                if (Stopwatch.GetElapsedTime(started) is var took && took > longest)
                    longest = took;
                Assert.True(said.TryAdd(reply.Seq, $"{who}:{i}"));
            }
        }
    }

    [Fact]
    public async Task Nobody_notices_that_a_node_leaves()
    {
        using var store = new TestStore();
        await using var first = await RoomNode.StartAsync(store.Address);
        var second = await RoomNode.StartAsync(store.Address, first);
        var rooms = Enumerable.Range(0, 50).Select(i => $"room-{i}").ToArray();
        await Task.WhenAll(rooms.Select(r => second.Client.JoinAsync(r, "ann")));

        using var left = new CancellationTokenSource();
        var speakers = rooms
            .Select(room =>
                Task.Run(async () =>
                {
                    var count = 0;
                    for (; !left.IsCancellationRequested || count == 0; count++)
                        Assert.Equal(count + 2, (await first.Client.SayAsync(room, "ann", "hi")).Seq);
                    return count;
                })
            )
            .ToArray();
        await second.DisposeAsync();
        await left.CancelAsync();
        Assert.All(await Task.WhenAll(speakers), count => Assert.True(count > 0));
    }

    /// <summary>Learns of each move as relays do.</summary>
    private sealed class Follower(ChatHost host) : IEntityListener
    {
        private TaskCompletionSource? _next;
        private bool _isGone = true;

        /// <summary>Does what gives the room another owner, and waits until that one has answered.</summary>
        public async Task NextOwnerAsync(Action move)
        {
            var next = _next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            move();
            await next.Task.WaitAsync(TimeSpan.FromSeconds(20));
        }

        public void OnSubscribed(long head, int count)
        {
            if (!_isGone)
                return;
            _isGone = false;
            _next?.TrySetResult();
        }

        public void OnCommitted(IReadOnlyList<EntityItem> items) { }

        public void OnSubscriptionLost()
        {
            _isGone = true;
            host.Subscribe("raku", this);
        }
    }
}
