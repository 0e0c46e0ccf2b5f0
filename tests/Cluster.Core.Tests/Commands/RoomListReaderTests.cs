using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Commands;

public sealed class RoomListReaderTests
{
    private static readonly OwnRoom[] s_thousand =
    [
        .. Enumerable.Range(0, 1_000).Select(number => new OwnRoom($"room{number}", 1, RoomRole.Member)),
    ];

    private readonly FakeTimeProvider _clock = new();
    private int _reads;

    [Fact]
    public async Task Twenty_tabs_cause_two_reads_and_none_gets_a_list_that_is_older_than_its_question()
    {
        var database = new TaskCompletionSource();
        var lists = new RoomListReader(
            async (_, _) =>
            {
                var number = ++_reads;
                await database.Task;
                return s_thousand[..number];
            },
            _clock
        );

        var tabs = Enumerable.Range(0, 20).Select(_ => lists.ReadAsync("ann", default)).ToList();
        database.SetResult();

        Assert.Equal([1, .. Enumerable.Repeat(2, 19)], (await Task.WhenAll(tabs)).Select(list => list!.Count));
        Assert.Equal(2, _reads);
    }

    [Theory]
    [InlineData(1_000, 0, 5)]
    [InlineData(0, 5_000, 5)]
    [InlineData(20, 0, 112)]
    public async Task A_user_who_asks_in_a_loop_has_to_wait_and_others_do_not(int rooms, long skip, int atOnce)
    {
        var lists = new RoomListReader((_, _) => Task.FromResult<IReadOnlyList<OwnRoom>?>(s_thousand[..rooms]), _clock);

        Task asked;
        while ((asked = lists.ReadAsync("ann", new ListPart(skip))).IsCompleted)
            _reads++;

        Assert.Equal(atOnce, _reads);
        Assert.True(lists.ReadAsync("bob", default).IsCompleted);
        _clock.Advance(TimeSpan.FromSeconds(2.1));
        await asked.WaitAsync(TimeSpan.FromSeconds(30));
    }

    [Fact]
    public async Task A_read_that_fails_does_not_hold_up_the_next()
    {
        var lists = new RoomListReader(
            (_, _) => _reads++ == 0 ? throw new InvalidDataException() : Task.FromResult<IReadOnlyList<OwnRoom>?>([]),
            _clock
        );

        await Assert.ThrowsAsync<InvalidDataException>(() => lists.ReadAsync("ann", default));

        Assert.Empty((await lists.ReadAsync("ann", default))!);
    }
}
