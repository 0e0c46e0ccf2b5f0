using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests;

public sealed class NotifyOrderTests(TokenApp app)
{
    [Fact]
    public async Task Neither_a_late_nor_a_repeated_choice_undoes_a_newer_one()
    {
        const string Notify = """ "cmd":"notify","room":"choices", """;
        await app.StartedAsync();
        var rooms = app.Get<IChatRooms>();
        await rooms.JoinAsync("choices", "Chooser");
        await using var first = await app.BrowserAsync(app.Token("Chooser"));

        await first.AskAsync(3, Notify + """ "level":"none" """);
        await first.AskAsync(2, Notify + """ "level":"mentions","until":1700000000000 """);
        await first.AskAsync(1, Notify + """ "until":1500000000000 """);
        var listed = Assert.Single(await rooms.InboxOfAsync("Chooser"));
        Assert.Equal((NotifyLevel.None, 1700000000000), (listed.Notify, listed.MutedUntil?.ToUnixTimeMilliseconds()));

        await rooms.SetNotifyAsync("choices", "Chooser", NotifyLevel.All);
        var hello = $$"""{"op":"hello","v":1,"token":"{{first.Token}}"}""";
        await using var resumed = await app.BrowserAsync(app.Token("Chooser"), node: 1, hello);
        Assert.Equal("ok", (string?)(await resumed.AskAsync(3, Notify + """ "level":"none" """))["op"]);
        Assert.Equal(NotifyLevel.All, (await rooms.InboxOfAsync("Chooser"))[0].Notify);
    }
}
