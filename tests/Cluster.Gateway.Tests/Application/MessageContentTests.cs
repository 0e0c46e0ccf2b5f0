using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests;

public sealed class MessageContentTests(TokenApp app) : IAsyncLifetime
{
    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Data_and_system_messages_reach_the_clients_of_both_nodes()
    {
        await using var ana = await app.BrowserAsync(app.Token("Ana"));
        await using var ben = await app.BrowserAsync(app.Token("Ben"), node: 1);
        await ana.AskAsync(1, """ "cmd":"create","room":"cards","type":"support","data":{"ticket":4} """);
        await ben.AskAsync(1, """ "cmd":"join","room":"cards" """);

        await ana.AskAsync(
            2,
            """ "cmd":"say","room":"cards","text":"Order","type":"order","data":{ "total": 1.50 } """
        );
        await app.Get<IChatRooms>().PostSystemMessageAsync("cards", new("Shipped"));

        var items = new List<JsonNode>();
        while (items.Count < 2)
            items.AddRange((await ben.NextAsync("items"))["items"]!.AsArray()!);
        Assert.Equal(("order", """{"total":1.50}"""), ((string?)items[0]["type"], items[0]["data"]!.ToJsonString()));
        Assert.Equal(("", true), ((string?)items[1]["user"], (bool?)items[1]["system"]));
        Assert.Equal(
            """{"ticket":4}""",
            (await ben.AskAsync(2, """ "cmd":"info","room":"cards" """))["data"]!.ToJsonString()
        );
    }

    [Fact]
    public async Task A_filter_sees_the_names_of_attached_files()
    {
        var rooms = app.Get<IChatRooms>();
        await rooms.JoinAsync("attachments", "Attacher");
        var plan = await rooms.UploadAsync("attachments", "Attacher", "plan.txt", new byte[2]);
        var program = await rooms.UploadAsync("attachments", "Attacher", "bin/spam.exe", new byte[3]);
        await using var client = await app.BrowserAsync(app.Token("Attacher"), node: 1);

        var both = await client.AskAsync(
            1,
            $""" "cmd":"say","room":"attachments","text":"","files":["{plan.Id}","{program.Id}"] """
        );
        var one = await client.AskAsync(2, $""" "cmd":"say","room":"attachments","text":"","files":["{plan.Id}"] """);

        Frames.Told(both, "err", "Filtered", "No spam.exe of 3 bytes.");
        Assert.Equal(2, (int?)one["seq"]);
    }

    [Theory]
    [InlineData("\"text\":\"spam\"", 0, "Filtered")]
    [InlineData("\"text\":\"\",\"data\":\"DEEP\"", 5_000, "DataTooLarge")]
    [InlineData("\"text\":\"\",\"data\":DEEP", 17, "DataTooDeep")]
    [InlineData("\"text\":\"\",\"data\":DEEP", 30_000, "DataTooDeep")]
    public async Task A_rejected_message_does_not_hold_up_the_next(string fields, int depth, string code)
    {
        await using var cat = await app.BrowserAsync(app.Token("Cat"));
        await cat.AskAsync(1, """ "cmd":"join","room":"strict" """);

        var rejected = await cat.AskAsync(
            2,
            $"\"cmd\":\"say\",\"room\":\"strict\",{fields.Replace("DEEP", new string('[', depth) + new string(']', depth))}"
        );
        var next = await cat.AskAsync(3, """ "prev":2,"cmd":"say","room":"strict","text":"fine" """);

        Assert.Equal((code, false, "ok"), ((string?)rejected["code"], (bool)rejected["retry"]!, (string?)next["op"]));
        if (code == "Filtered")
            Assert.Equal("No spam, Cat.", (string?)rejected["message"]);
    }

    [Fact]
    public async Task A_rewritten_message_that_is_sent_again_through_another_node_is_the_same_command()
    {
        const string Say = """ "cmd":"say","room":"stamps","text":"stamp" """;
        await using var dan = await app.BrowserAsync(app.Token("Dan"));
        await dan.AskAsync(1, """ "cmd":"join","room":"stamps" """);
        var first = await dan.AskAsync(2, Say);

        await using var again = await app.BrowserAsync(
            app.Token("Dan"),
            node: 1,
            $$"""{"op":"hello","v":1,"token":"{{dan.Token}}"}"""
        );

        Assert.Equal(first.ToJsonString(), (await again.AskAsync(2, Say)).ToJsonString());
        Assert.Equal(
            "IdUsed",
            (string?)(await again.AskAsync(2, """ "cmd":"say","room":"stamps","text":"other" """))["code"]
        );
    }
}
