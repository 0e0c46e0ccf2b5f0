using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;

namespace ActorCluster.Gateway.Tests;

public sealed class BlockedWatcherTests
{
    [Fact]
    public async Task A_blocked_user_sees_no_presence_of_the_blocker_until_the_block_ends()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
        await ann.Client.SetStatusAsync("away", "At the dentist");
        await using var eve = await RawClient.GreetAsync(node.Url, "eve");
        await using var asking = await RawClient.GreetAsync(node.Url, "eve");
        await eve.AskAsync(1, "\"cmd\":\"watch\",\"users\":[\"ann\"]");
        await UntilShownAsync(eve, "At the dentist");

        await ann.Client.BlockAsync("eve");
        var hidden = await UntilAsync(eve, "presence");
        await ann.Client.SetStatusAsync("away", "Secret");
        var asked = await asking.AskAsync(1, "\"cmd\":\"presence\",\"users\":[\"ann\"]");
        await ann.Client.SetStatusAsync("away", "Back soon");
        await ann.Client.BlockAsync("eve", isOff: true);

        Assert.DoesNotContain("dentist", hidden.ToJsonString());
        Assert.Empty(asked["online"]!.AsArray());
        Assert.DoesNotContain("Secret", asked.ToJsonString());
        Assert.Contains("Back soon", (await UntilAsync(eve, "presence")).ToJsonString());
    }

    [Fact]
    public async Task A_blocked_user_gets_no_receipt_of_the_blocker_in_a_shared_room()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder, configure: options => options.Inbox.Receipts = true);
        var rooms = node.Get<IChatRooms>();
        await using var eve = await RawClient.GreetAsync(node.Url, "eve");
        await rooms.JoinAsync("team", "ann");
        await rooms.JoinAsync("team", "bob");
        await eve.AskAsync(1, "\"cmd\":\"join\",\"room\":\"team\"");
        await eve.AskAsync(2, "\"cmd\":\"receipts\",\"room\":\"team\"");
        await rooms.BlockAsync("ann", "eve");
        var seq = (await rooms.SayAsync("team", "eve", "Hello")).Seq;
        await UntilAsync(eve, "items");

        await rooms.ReadUpToAsync("team", "ann", seq);
        await rooms.ReadUpToAsync("team", "bob", seq);

        Assert.Equal("bob", (string?)(await UntilAsync(eve, "receipt"))["user"]);
        var listed = await eve.AskAsync(3, "\"cmd\":\"receipts\",\"room\":\"team\"");
        Assert.Equal(["bob"], listed["receipts"]!.AsArray().Select(UserOf).Where(user => user != "eve"));
    }

    private static string? UserOf(JsonNode? receipt) => (string?)receipt!["user"];

    private static async Task<JsonObject> UntilAsync(RawClient client, string op)
    {
        while (true)
        {
            var frame = await client.NextAsync();
            if ((string?)frame!["op"] == op)
                return frame;
        }
    }

    private static async Task UntilShownAsync(RawClient watcher, string text)
    {
        while (!(await UntilAsync(watcher, "presence")).ToJsonString().Contains(text, StringComparison.Ordinal))
        {
            // The user's connection may not have been announced yet.
        }
    }
}
