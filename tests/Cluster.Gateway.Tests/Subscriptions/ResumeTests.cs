namespace ActorCluster.Gateway.Tests;

/// <summary>A client that comes back goes on where it stood.</summary>
public class ResumeTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");

    private Uri Url => shared.Url;

    [Fact]
    public async Task A_client_that_comes_back_with_its_token_goes_on_at_its_cursor()
    {
        string token;
        await using (var first = await RawClient.GreetAsync(Url, "back"))
        {
            token = first.Token;
            await first.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
            for (var id = 2; id < 6; id++)
                await first.AskAsync(id, $"\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"{id}\"");
        }
        await using var second = await RawClient.GreetAsync(
            Url,
            "back",
            $$"""{"op":"hello","v":1,"token":"{{token}}","rooms":[{"room":"{{_room}}","after":3}]}"""
        );
        Assert.True((bool)second.Welcome!["resumed"]!);
        Assert.Equal([4L, 5], (await second.NextAsync("items"))["items"]!.AsArray().Select(i => (long)i!["seq"]!));
        Assert.Equal(
            5,
            (long)(await second.AskAsync(5, $"\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"5\""))["seq"]!
        ); // The same command again.
        Assert.Equal(5, (shared.JournalOf(_room)).Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)] // The first copy had taken effect, and its answer was lost.
    public async Task A_leave_that_is_sent_again_after_a_reconnect_shows_what_came_before_it(bool hadLeft)
    {
        string token;
        await using (var first = await RawClient.GreetAsync(Url, "gone"))
        {
            token = first.Token;
            await first.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
            await using var other = await RawClient.GreetAsync(Url, "other");
            await other.AskAsync(1, $"\"cmd\":\"join\",\"room\":\"{_room}\"");
            for (var id = 2; id < 6; id++)
                await other.AskAsync(id, $"\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"{id}\"");
            if (hadLeft)
                await first.AskAsync(2, $"\"prev\":1,\"cmd\":\"leave\",\"room\":\"{_room}\"");
            if (hadLeft)
                await other.AskAsync(6, $"\"cmd\":\"say\",\"room\":\"{_room}\",\"text\":\"not for you\"");
        }
        await using var second = await RawClient.GreetAsync(
            Url,
            "gone",
            $$"""{"op":"hello","v":1,"token":"{{token}}","rooms":[{"room":"{{_room}}","after":2}]}"""
        );
        await second.SendAsync($"{{\"op\":\"cmd\",\"id\":2,\"prev\":1,\"cmd\":\"leave\",\"room\":\"{_room}\"}}");
        var seen = new List<long>();
        var frame = await second.NextAsync();
        for (; (string?)frame!["op"] == "items"; frame = await second.NextAsync())
            seen.AddRange(frame["items"]!.AsArray().Select(i => (long)i!["seq"]!));
        Assert.Equal(("ok", 7), ((string?)frame["op"], (long)frame["seq"]!));
        Assert.Equal([3L, 4, 5, 6], seen.Where(s => s < 7)); // The leave itself may be shown or not.
        Assert.DoesNotContain(8, seen);
    }

    [Fact]
    public async Task A_client_far_behind_is_caught_up_from_the_journal()
    {
        await using var ada = await ChatUser.ConnectAsync("ada", Url);
        await ada.Client.JoinAsync(_room);
        await Task.WhenAll(Enumerable.Range(0, 1500).Select(i => ada.Client.SayAsync(_room, $"{i}")));
        await using var late = await RawClient.GreetAsync(
            Url,
            "ada",
            $$"""{"op":"hello","v":1,"rooms":[{"room":"{{_room}}","after":1}]}"""
        );
        var next = 2L;
        while (next <= 1501)
            foreach (var item in (await late.NextAsync("items"))["items"]!.AsArray())
                Assert.Equal(next++, (long)item!["seq"]!);
    }
}
