using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.ChatRooms;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Hosting;

/// <summary>Nodes of one test, and rooms that show whether anything was lost.</summary>
internal sealed class TestNet : TestCluster
{
    private readonly ConcurrentDictionary<string, long> _said = new(
        Enumerable.Range(0, 12).Select(i => KeyValuePair.Create($"room{i}", 0L))
    );

    public TestNet(ITestOutputHelper output)
        : base(output) => Times = times => times with { LocksRetakenWithin = TimeSpan.FromSeconds(0.5) };

    /// <summary>Makes rooms for <see cref="SayInRoomsAsync"/>, on every node.</summary>
    public async Task JoinRoomsAsync(TestNode through)
    {
        foreach (var room in _said.Keys)
            _said[room] = (await through.Rooms.JoinAsync(room, "eve")).Seq;
    }

    /// <summary>Says something in each room; all that was said there before must be in front of it.</summary>
    public Task SayInRoomsAsync(TestNode through) =>
        Task.WhenAll(
            _said.Keys.Select(async room =>
            {
                var once = Guid.NewGuid();
                Assert.Equal(
                    new RoomReply(RoomRefusal.None, _said[room] + 1, 1),
                    await AnswerAsync(() => through.Rooms.SayAsync(room, "eve", "hello", once))
                );
                _said[room]++;
            })
        );

    /// <summary>Calls until there is an answer, as programs do.</summary>
    public static async Task<T> AnswerAsync<T>(Func<Task<T>> call)
    {
        for (var since = Stopwatch.StartNew(); ; )
        {
            try
            {
                return await call();
            }
            catch (ChatRoomException again) when (again.IsTransient && since.Elapsed < TimeSpan.FromSeconds(20)) { }
        }
    }
}
