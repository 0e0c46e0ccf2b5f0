using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access;

/// <summary>What a client claims in its hello gives it nothing that it may not read.</summary>
public sealed class ClaimedCursorTests
{
    private const string Team = "\"private\":\"team-0123456789abcdef\"";
    private const string Board = "\"conference\":\"board\"";

    [Fact]
    public async Task A_cursor_beyond_the_head_is_corrected_and_does_not_skip_a_ban()
    {
        await using var node = await TestNode.StartAsync();
        await using var lea = await RawClient.GreetAsync(node.Url, "lea");
        await using var first = await RawClient.GreetAsync(node.Url, "kim");
        await lea.AskAsync(1, $"\"cmd\":\"create\",{Team}");
        await lea.AskAsync(2, $"\"cmd\":\"do\",{Team},\"act\":\"invite\",\"whom\":\"kim\"");
        await first.AskAsync(1, $"\"cmd\":\"join\",{Team}");
        await using var kim = await RawClient.GreetAsync(
            node.Url,
            "kim",
            $$"""{"op":"hello","v":1,"rooms":[{{{Team}},"after":4}]}"""
        );
        Assert.Equal(3, (long)(await kim.NextAsync("rewind"))["after"]!);

        await lea.AskAsync(3, $"\"cmd\":\"do\",{Team},\"act\":\"ban\",\"whom\":\"kim\"");
        await lea.AskAsync(4, $"\"cmd\":\"say\",{Team},\"text\":\"gone now\"");

        var frames = await UntilAsync(kim, "left");
        Assert.Equal("Removed", (string?)frames[^1]["code"]);
        Assert.DoesNotContain(frames, frame => frame.ToJsonString().Contains("gone now", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("\"lobby\":true", "\"act\":\"admit\",\"whom\":\"max\"")]
    [InlineData("\"lobby\":false,\"starts\":TOMORROW", "\"act\":\"start\"")]
    public async Task What_is_said_while_a_user_waits_is_shown_neither_by_a_leave_nor_later(string plan, string letIn)
    {
        await using var node = await TestNode.StartAsync();
        await using var lea = await RawClient.GreetAsync(node.Url, "lea");
        await using var first = await RawClient.GreetAsync(node.Url, "max");
        await lea.AskAsync(
            1,
            $"\"cmd\":\"schedule\",{Board},{plan.Replace("TOMORROW", $"{DateTimeOffset.UtcNow.AddDays(1).ToUnixTimeMilliseconds()}", StringComparison.Ordinal)}"
        );
        await lea.AskAsync(2, $"\"cmd\":\"join\",{Board}");
        Assert.Equal("Waiting", (string?)(await first.AskAsync(1, $"\"cmd\":\"join\",{Board}"))["code"]);
        Assert.Equal(
            "ok",
            (string?)(await lea.AskAsync(3, $"\"cmd\":\"say\",{Board},\"text\":\"not for the lobby\""))["op"]
        );

        await using var max = await RawClient.GreetAsync(
            node.Url,
            "max",
            $$"""{"op":"hello","v":1,"rooms":[{{{Board}},"after":1}]}"""
        );
        await max.SendAsync($$"""{"op":"cmd","id":1,"cmd":"leave",{{Board}}}""");
        var frames = await UntilAsync(max, "ok");
        await max.AskAsync(2, $"\"cmd\":\"join\",{Board}");
        await lea.AskAsync(4, $"\"cmd\":\"do\",{Board},{letIn}");
        await max.AskAsync(3, $"\"cmd\":\"join\",{Board}");
        await lea.AskAsync(5, $"\"cmd\":\"say\",{Board},\"text\":\"welcome\"");
        frames.Add(await max.AskAsync(4, $"\"cmd\":\"history\",{Board},\"after\":0,\"limit\":50"));

        var texts = frames
            .SelectMany(frame => frame["items"]?.AsArray() ?? [])
            .Select(item => (string?)item!["text"])
            .OfType<string>();
        Assert.Equal(["welcome"], texts);
    }

    [Theory]
    [InlineData(Team, "join", true)]
    [InlineData("\"room\":\"yard\"", "ping", false)]
    public async Task A_leave_right_after_the_hello_shows_a_member_what_came_before_and_an_invited_user_nothing(
        string room,
        string accepts,
        bool isShown
    )
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        await using var lea = await RawClient.GreetAsync(node.Url, "lea");
        await lea.AskAsync(1, $"\"cmd\":\"create\",{room}");
        await lea.AskAsync(2, $"\"cmd\":\"do\",{room},\"act\":\"invite\",\"whom\":\"max\"");
        await using (var first = await RawClient.GreetAsync(node.Url, "max"))
            await first.AskAsync(1, $"\"cmd\":\"{accepts}\",{room}");
        await lea.AskAsync(3, $"\"cmd\":\"say\",{room},\"text\":\"for members\"");
        await lea.AskAsync(4, $"\"cmd\":\"do\",{room},\"act\":\"close\"");

        await using var max = await RawClient.OpenAsync(node.Url, "max");
        await max.SendAsync($$"""{"op":"hello","v":1,"rooms":[{{{room}},"after":2,"at":1}]}""");
        await max.SendAsync($$"""{"op":"cmd","id":1,"cmd":"leave",{{room}}}""");

        Assert.Equal(
            isShown,
            (await UntilAsync(max, "ok")).Exists(frame =>
                frame.ToJsonString().Contains("for members", StringComparison.Ordinal)
            )
        );
    }

    private static async Task<List<JsonObject>> UntilAsync(RawClient client, string op)
    {
        var frames = new List<JsonObject>();
        while ((string?)frames.LastOrDefault()?["op"] != op)
            frames.Add((await client.NextAsync())!);
        return frames;
    }
}
