using System.Collections.Concurrent;
using ActorCluster.Client;
using ActorCluster.Hosting;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Gateway.Tests;

/// <summary>Real clients of a real node, whose database changes while it is stopped.</summary>
public sealed class StoredHistoryTests : IDisposable
{
    private readonly TempFolder _folder = new();

    [Theory]
    [InlineData(2)]
    [InlineData(8)]
    public async Task A_client_that_stayed_open_over_a_restore_shows_what_the_room_has_now(int saidAfter)
    {
        var cancel = TestContext.Current.CancellationToken;
        var node = await RealNode.StartAsync(_folder);
        var url = node.Url;
        await using var reader = new ClusterClient(new ClusterClientOptions { Hosts = [url], User = "kim" });
        var shown = new ConcurrentDictionary<long, string?>();
        reader.ItemsReceived += got => got.Items.ToList().ForEach(item => shown[item.Seq] = item.Text);
        reader.Rewound += rewound =>
            shown.Keys.Where(seq => seq > rewound.After).ToList().ForEach(seq => shown.TryRemove(seq, out _));
        await using (node)
        {
            await reader.ConnectAsync(cancel);
            await reader.JoinAsync("yard", cancel);
            await reader.SayAsync("yard", "kept", cancel);
            _folder.Execute($"VACUUM INTO '{_folder.At("backup.db")}'");
            for (var i = 0; i < 6; i++)
                await reader.SayAsync("yard", "lost", cancel);
            await ShowsAsync(["kept", .. Enumerable.Repeat("lost", 6)]);
        }

        foreach (var file in Directory.GetFiles(_folder.At(""), "cluster.db*"))
            File.Delete(file);
        File.Move(_folder.At("backup.db"), _folder.At("cluster.db"));
        await using (var elsewhere = await RealNode.StartAsync(_folder))
        await using (var writer = await ChatUser.ConnectAsync("kim", elsewhere.Url))
            for (var i = 0; i < saidAfter; i++)
                await writer.Client.SayAsync("yard", "new", cancel);
        await using var back = await RealNode.StartAsync(_folder, url: url);

        await ShowsAsync(["kept", .. Enumerable.Repeat("new", saidAfter)]);

        Task ShowsAsync(string[] texts) =>
            Eventually.IsAsync(
                string.Join(' ', texts),
                () => Texts().SequenceEqual(texts),
                () => string.Join(' ', Texts())
            );
        IEnumerable<string?> Texts() => shown.ToArray().OrderBy(item => item.Key).Select(item => item.Value);
    }

    [Fact]
    public async Task A_client_that_has_joined_for_new_items_only_gets_those_that_take_lost_numbers()
    {
        var cancel = TestContext.Current.CancellationToken;
        var node = await RealNode.StartAsync(_folder);
        var url = node.Url;
        await using var reader = await ChatUser.ConnectAsync("kim", url);
        await using (node)
        {
            await using (var before = await ChatUser.ConnectAsync("kim", url))
                await before.Client.JoinAsync("yard", cancel);
            await reader.Client.SayAsync("yard", "kept", cancel);
            await reader.Client.SayAsync("yard", "lost", cancel);
            await reader.Client.JoinNewestAsync("yard", 0, cancel);
        }

        _folder.Execute("DELETE FROM ac_journal WHERE persistence_id = 'room/yard' AND sequence_number = 3");
        await using (var elsewhere = await RealNode.StartAsync(_folder))
        await using (var writer = await ChatUser.ConnectAsync("kim", elsewhere.Url))
            await writer.Client.SayAsync("yard", "new", cancel);
        await using var back = await RealNode.StartAsync(_folder, url: url);

        await reader.UntilSeenAsync("yard", 3);
        Assert.Equal("new", Assert.Single(reader.ItemsOf("yard")).Text);
    }

    [Fact]
    public async Task What_is_older_than_the_retention_is_not_read_and_leaves_the_database_while_members_and_numbers_stay()
    {
        var cancel = TestContext.Current.CancellationToken;
        string file;
        await using (var node = await RealNode.StartAsync(_folder))
        await using (var lea = await ChatUser.ConnectAsync("lea", node.Url))
        await using (var raw = await RawClient.GreetAsync(node.Url, "lea"))
        {
            await lea.Client.JoinAsync("visited", cancel);
            var plan = await lea.Client.AttachAsync("visited", "plan.txt", new MemoryStream([1, 2, 3]), cancel: cancel);
            await lea.Client.SayAsync("visited", "old words", [plan], cancel: cancel);
            file = plan.Id;
            string[] commands =
            [
                "\"join\",\"room\":\"quiet\"",
                "\"say\",\"room\":\"quiet\",\"text\":\"old words\"",
                "\"do\",\"room\":\"quiet\",\"act\":\"ban\",\"whom\":\"kim\"",
                "\"join\",\"direct\":\"kim\"",
                "\"say\",\"direct\":\"kim\",\"text\":\"old words\"",
                "\"join\",\"conference\":\"over\"",
                "\"say\",\"conference\":\"over\",\"text\":\"old words\"",
                "\"do\",\"conference\":\"over\",\"act\":\"end\"",
            ];
            foreach (var (id, command) in commands.Index())
                Assert.Equal("ok", (string?)(await raw.AskAsync(id + 1, $"\"cmd\":{command}"))["op"]);
        }

        _folder.Execute("UPDATE ac_journal SET created = created - 400 * 864000000000");
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        await using var later = await RealNode.StartAsync(_folder, clock: clock, configure: options =>
            options.Retention.JournalAge = TimeSpan.FromDays(365)
        );
        await using var client = await RawClient.GreetAsync(later.Url, "lea");

        Assert.Empty(
            (await client.AskAsync(1, "\"cmd\":\"history\",\"room\":\"visited\",\"after\":0,\"limit\":9"))[
                "items"
            ]!.AsArray()
        );
        Assert.Empty((await client.AskAsync(2, "\"cmd\":\"search\",\"text\":\"old\",\"limit\":9"))["found"]!.AsArray());
        Assert.Equal(
            "NoSuchFile",
            (string?)(await client.AskAsync(3, $"\"cmd\":\"file\",\"room\":\"visited\",\"file\":\"{file}\""))["code"]
        );
        const string Left =
            "SELECT (SELECT count(*) FROM ac_journal WHERE instr(message, 'old words') OR NOT deleted) + (SELECT count(*) FROM ac_file)";
        await Eventually.IsAsync(
            "no old row is left",
            () =>
            {
                clock.Advance(TimeSpan.FromSeconds(1));
                return _folder.Execute(Left) is 0L;
            },
            () => $"{_folder.Execute(Left)} rows"
        );

        Assert.Equal(
            4,
            (long)(await client.AskAsync(4, "\"cmd\":\"say\",\"room\":\"quiet\",\"text\":\"new words\""))["seq"]!
        );
        await using var kim = await RawClient.GreetAsync(later.Url, "kim");
        Assert.Equal("Removed", (string?)(await kim.AskAsync(1, "\"cmd\":\"join\",\"room\":\"quiet\""))["code"]);
        Assert.Equal("Ended", (string?)(await kim.AskAsync(2, "\"cmd\":\"join\",\"conference\":\"over\""))["code"]);
        Assert.Equal(
            0,
            (int)Assert.Single((await kim.AskAsync(3, "\"cmd\":\"rooms\""))["rooms"]!.AsArray())!["unread"]!
        );
    }

    [Fact]
    public async Task A_damaged_file_never_comes_whole_over_HTTP()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var node = await RealNode.StartAsync(_folder);
        await using var lea = await ChatUser.ConnectAsync("lea", node.Url);
        await lea.Client.JoinAsync("yard", cancel);
        var plan = await lea.Client.AttachAsync(
            "yard",
            "plan.txt",
            new MemoryStream(new byte[600_000]),
            cancel: cancel
        );
        await lea.Client.SayAsync("yard", "the plan", [plan], cancel: cancel);
        await using var raw = await RawClient.GreetAsync(node.Url, "lea");
        var path = (string)
            (await raw.AskAsync(1, $"\"cmd\":\"file\",\"room\":\"yard\",\"file\":\"{plan.Id}\""))["url"]!;
        var address = new Uri(new UriBuilder(node.Url) { Scheme = "http" }.Uri, path);
        using var http = new HttpClient();
        Assert.Equal(600_000, (await http.GetByteArrayAsync(address, cancel)).Length);

        _folder.Execute("UPDATE ac_file_part SET data = randomblob(length(data)) WHERE part = 1");

        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetByteArrayAsync(address, cancel));
    }

    public void Dispose() => _folder.Dispose();
}
