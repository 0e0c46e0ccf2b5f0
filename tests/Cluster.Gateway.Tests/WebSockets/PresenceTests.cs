using ActorCluster.ChatRooms;
using ActorCluster.Client;

namespace ActorCluster.Gateway.Tests;

/// <summary>Who is online, and how the coming and going of many is told.</summary>
public class PresenceTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");

    private Uri Url => shared.Url;

    [Fact]
    public async Task Presence_follows_connections_and_not_rooms()
    {
        var (ada, bob) = ("ada" + _room[..8], "bob" + _room[..8]);
        await using var watcher = await ChatUser.ConnectAsync(ada, Url);
        await watcher.UntilPresentAsync(ada, present: true);
        await watcher.UntilPresentAsync(bob, present: false);
        await using (var first = await ChatUser.ConnectAsync(bob, Url))
        {
            await watcher.UntilPresentAsync(bob, present: true);
            await using (var second = await ChatUser.ConnectAsync(bob, Url))
                await second.UntilPresentAsync(bob, present: true);
            await watcher.UntilPresentAsync(bob, present: true); // One session of the two is left.
        }
        await watcher.UntilPresentAsync(bob, present: false);
        var many = Enumerable.Range(0, 499).Select(i => $"nobody {i}").Append(ada).ToList();
        Assert.Equal([ada], (await watcher.Client.PresenceAsync(many)).Online);
    }

    [Fact]
    public async Task A_burst_of_joins_and_leaves_in_a_large_room_comes_as_digests_that_count_right()
    {
        const int crowd = 120;
        await using var watcher = await ChatUser.ConnectAsync("watcher", Url);
        await watcher.Client.JoinAsync(_room);
        var users = await Task.WhenAll(Enumerable.Range(0, crowd).Select(i => ChatUser.ConnectAsync($"user {i}", Url)));
        await Task.WhenAll(users.Select(u => u.Client.JoinAsync(_room)));
        await Task.WhenAll(users.Take(40).Select(u => u.Client.LeaveAsync(_room)));
        var seq = await watcher.Client.SayAsync(_room, "quiet now");
        Assert.Equal(1 + crowd + 40 + 1, seq);
        await watcher.UntilSeenAsync(_room, seq);
        foreach (var user in users.Skip(40))
            await user.UntilSeenAsync(_room, seq);
        var journal = shared.JournalOf(_room);
        watcher.SawTheJournal(_room, 1, journal);
        foreach (var user in users)
            user.SawTheJournal(
                _room,
                journal.First(j => j.Event is JoinedEvent joined && joined.User == user.Name).Seq,
                journal
            );
        var items = watcher.ItemsOf(_room);
        Assert.Contains(items, i => i.Kind == RoomItemKind.Digest);
        Assert.True(
            items.Count < crowd,
            $"Expected a digest in place of most of {crowd + 40} joins and leaves; found {items.Count} items."
        );
        Assert.Equal(81, items.Last(i => i.Kind == RoomItemKind.Digest).Members);
        Assert.Equal("quiet now", items[^1].Text);
        foreach (var user in users)
            await user.DisposeAsync();
    }

    [Fact]
    public async Task A_join_in_a_large_room_is_told_although_nothing_follows_it()
    {
        await using var watcher = await ChatUser.ConnectAsync("watcher", Url);
        await watcher.Client.JoinAsync(_room);
        await using var crowd = await RawClient.GreetAsync(Url, "one");
        for (var i = 0; i < 55; i++)
        {
            await using var user = await RawClient.GreetAsync(Url, $"user {i}");
            await user.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
        }
        await watcher.UntilSeenAsync(_room, 56);
        watcher.SawTheJournal(_room, 1, shared.JournalOf(_room));
    }
}
