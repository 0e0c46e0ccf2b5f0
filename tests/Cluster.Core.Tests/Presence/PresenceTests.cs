using ActorCluster.Commands;
using ActorCluster.Presence;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Rooms;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Presence;

public sealed class PresenceTests(ITestOutputHelper output) : IDisposable
{
    private readonly TestStore _store = new();

    [Fact]
    public async Task A_user_is_online_for_every_node_while_one_connection_lasts()
    {
        await using var first = await RoomNode.StartAsync(_store.Address);
        await using var second = await RoomNode.StartAsync(_store.Address, first);
        second.Host.Presence.Connected("ann");
        second.Host.Presence.Connected("ann");
        first.Host.Presence.Connected("bob");
        await UntilAsync(first, "ann bob");
        await UntilAsync(second, "ann bob");
        second.Host.Presence.Disconnected("ann");
        second.Host.Presence.Disconnected("ann");
        await UntilAsync(first, "bob");
    }

    [Fact]
    public async Task A_node_reports_its_own_new_connections_at_once()
    {
        await using var first = await RoomNode.StartAsync(_store.Address);
        await using var second = await RoomNode.StartAsync(_store.Address, first);
        var presence = new PresenceClient(second.Host);
        foreach (var user in Enumerable.Range(0, 300).Select(i => $"user-{i}"))
        {
            using var connection = presence.Hold(user);
            Assert.True(await presence.IsOnlineAsync(user), user);
        }
    }

    [Fact]
    public async Task Who_is_connected_elsewhere_stays_online_when_a_node_goes()
    {
        await using var first = await RoomNode.StartAsync(_store.Address);
        await using var second = await RoomNode.StartAsync(_store.Address, first);
        var third = await RoomNode.StartAsync(_store.Address, first);
        var users = Enumerable.Range(0, 300).Select(i => $"user-{i}").Order(StringComparer.Ordinal).ToArray();
        foreach (var user in users)
            second.Host.Presence.Connected(user);
        third.Host.Presence.Connected("zoe");
        var presence = new PresenceClient(first.Host);
        while ((await presence.OnlineAsync([.. users, "zoe"])).Count < users.Length + 1)
            await Task.Yield();

        // Its buckets begin anew on the others while they are asked.
        var leaving = third.DisposeAsync().AsTask();
        while (!leaving.IsCompleted)
            Assert.Equal(users, await presence.OnlineAsync(users));
        await leaving;
        await UntilAsync(first, "", "zoe"); // The others hear a moment later that it is gone.
        Assert.Equal(users, await presence.OnlineAsync(users));
    }

    [Fact]
    public async Task A_user_who_is_connected_when_the_only_node_stops_was_last_seen_then()
    {
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        node.Get<IChatHost>().Presence.Connected("ann");
        Assert.Equal(["ann"], await node.Get<IPresence>().OnlineAsync(["ann"]));
        var before = DateTimeOffset.UtcNow.AddMilliseconds(-1);

        await node.StopAsync();

        node = (await net.StartInOrderAsync("one"))[0];
        var ann = Assert.Single(await node.Get<IPresence>().OfAsync(["ann"]));
        Assert.InRange(ann.LastSeen ?? default, before, DateTimeOffset.UtcNow);
    }

    [Fact]
    public async Task What_somebody_says_of_himself_is_seen_by_who_watches_him_and_outlives_his_connections()
    {
        await using var first = await RoomNode.StartAsync(_store.Address);
        await using var second = await RoomNode.StartAsync(_store.Address, first);
        var (watcher, presence) = (new Watcher(), new PresenceClient(second.Host));
        first.Host.Presence.Watch(watcher, ["ann", "bob"]);
        second.Host.Presence.Connected("ann");
        await watcher.UntilAsync("ann True Available ");
        await presence.SetAsync("ann", Availability.Busy, "writing");
        await watcher.UntilAsync("ann True Busy writing");
        await presence.SetAsync("ann", Availability.Invisible);
        await watcher.UntilAsync("ann False Available ");
        Assert.NotNull((await presence.OfAsync(["ann"]))[0].LastSeen);
        Assert.Empty(await presence.OnlineAsync(["ann"]));

        await presence.SetAsync("ann", Availability.Away, "lunch");
        await watcher.UntilAsync("ann True Away lunch");
        second.Host.Presence.Disconnected("ann");
        await watcher.UntilAsync("ann False Available ");
        Assert.InRange(
            (await presence.OfAsync(["ann"]))[0].LastSeen!.Value,
            DateTimeOffset.UtcNow.AddSeconds(-10),
            DateTimeOffset.UtcNow
        );
        first.Host.Presence.Connected("ann");
        await watcher.UntilAsync("ann True Away lunch");
        Assert.DoesNotContain(watcher.Told, told => told.StartsWith("bob True", StringComparison.Ordinal));
        Assert.Equal(
            1L,
            _store.Execute("SELECT count(*) FROM ac_person WHERE user_name = 'ann' AND said = 'lunch' AND seen > 0")
        );
    }

    public void Dispose() => _store.Dispose();

    private sealed class Watcher : IPresenceListener
    {
        private readonly System.Collections.Concurrent.ConcurrentQueue<string> _told = new();

        public IEnumerable<string> Told => _told;

        public void PresenceChanged(IReadOnlyList<PersonPresence> people)
        {
            foreach (var person in people)
                _told.Enqueue($"{person.User} {person.IsOnline} {person.Show} {person.Text}");
        }

        /// <summary>Waits until this is the last that was told of somebody; his name comes first.</summary>
        public async Task UntilAsync(string told)
        {
            for (var tries = 0; Last() != told; tries++)
            {
                if (tries > 200)
                    Assert.Equal(told, Last());
                await Task.Delay(50);
            }

            string? Last() => _told.LastOrDefault(t => t[..3] == told[..3]);
        }
    }

    private static async Task UntilAsync(RoomNode node, string online, params string[] users)
    {
        var presence = new PresenceClient(node.Host);
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(20));
        for (var seen = ""; seen != online; )
        {
            if (limit.IsCancellationRequested)
                Assert.Equal(online, seen);
            seen = string.Join(
                ' ',
                await presence.OnlineAsync(
                    users.Length > 0 ? users : ["cid", "bob", "ann", "bob"],
                    CancellationToken.None
                )
            );
        }
    }
}
