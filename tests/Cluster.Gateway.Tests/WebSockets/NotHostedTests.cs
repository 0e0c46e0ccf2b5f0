using ActorCluster.Gateway.Tests.Hosts;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>A server without rooms or without presence says so, and serves the rest.</summary>
public class NotHostedTests
{
    [Fact]
    public async Task Without_rooms_every_command_of_rooms_is_refused()
    {
        await using var node = await TestNode.StartAsync(
            new MemoryHost("node1", new MemoryCluster()) { HasRooms = false }
        );
        await using var client = await RawClient.GreetAsync(
            node.Url,
            "ada",
            """{"op":"hello","v":1,"rooms":[{"room":"r","after":3}]}"""
        );
        Assert.Equal("NoSuchRoom", (string?)(await client.NextAsync("left"))["code"]);
        foreach (var (cmd, i) in new[] { "create", "join", "leave", "say", "history" }.Select((cmd, i) => (cmd, i)))
            Told(
                await client.AskAsync(
                    i + 1,
                    $"\"cmd\":\"{cmd}\",\"room\":\"r\",\"text\":\"hi\",\"after\":0,\"limit\":1"
                ),
                "err",
                "BadCommand",
                "does not host chat rooms"
            );
        Assert.Equal(
            ["ada"],
            (await client.AskAsync(9, "\"cmd\":\"presence\",\"users\":[\"ada\",\"bob\"]"))["online"]!
                .AsArray()
                .Select(o => (string?)o)
        );
    }

    [Fact]
    public async Task Without_presence_questions_for_it_are_refused()
    {
        await using var node = await TestNode.StartAsync(
            new MemoryHost("node1", new MemoryCluster()) { HasPresence = false }
        );
        await using var client = await RawClient.GreetAsync(node.Url, "ada");
        Told(
            await client.AskAsync(1, "\"cmd\":\"presence\",\"users\":[\"ada\"]"),
            "err",
            "BadCommand",
            "does not host presence"
        );
        Assert.Equal(1, (long)(await client.AskAsync(2, "\"cmd\":\"join\",\"room\":\"r\""))["seq"]!);
    }
}
