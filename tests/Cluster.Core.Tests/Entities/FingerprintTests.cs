using System.Collections.Immutable;
using System.Text;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

public sealed class FingerprintTests
{
    private const string First = """{"lines":{"a":1,"b":2},"tags":["x","y"],"steps":[1,2],"price":1.5}""";

    [Theory]
    [InlineData("\"a\":1,\"b\":2", "\"b\":2,\"a\":1", true)]
    [InlineData("\"x\",\"y\"", "\"y\",\"x\"", true)]
    [InlineData("1.5", "1.50", true)]
    [InlineData("\"x\"", "\"\\u0078\"", true)]
    [InlineData("1.5", "1.5,\"note\":null,\"copies\":1,\"currency\":\"EUR\"", true)]
    [InlineData("1.5", "1.5,\"copies\":0", false)]
    [InlineData("1.5", "1.5,\"currency\":\"USD\"", false)]
    [InlineData("\"a\":1,\"b\":2", "\"a\":2,\"b\":1", false)]
    [InlineData("[1,2]", "[2,1]", false)]
    [InlineData("1.5", "15", false)]
    public void A_retry_is_recognized_by_its_meaning_also_in_the_next_build(string part, string other, bool isRetry)
    {
        var before = new MemoryRun<int, Buy>(new(0, (count, _) => count + 1));
        before.Send(CallOf(First));
        var run = new MemoryRun<int, NewBuy>(new(0, (count, _) => count + 1)) { Journal = before.Journal };

        foreach (var memory in new[] { run.Running, run.Restored() })
        {
            var turn = memory.Handle(CallOf(First.Replace(part, other, StringComparison.Ordinal)), 1);
            Assert.Equal((isRetry, isRetry), (turn.IsRetry, turn.Result.Error is null));
        }
    }

    [Fact]
    public void A_key_with_only_the_hash_of_its_bytes_still_matches()
    {
        var call = CallOf(First);
        var row =
            $$"""{"name":"event","at":1,"key":"{{call.Id}}","fingerprint":{{call.Fingerprint}},"data":{{First}}}""";
        var run = new MemoryRun<int, Buy>(new(0, (count, _) => count + 1))
        {
            Journal = [JsonRow.Read(JsonRow.Manifest, Encoding.UTF8.GetBytes(row))],
        };

        Assert.True(run.Running.Handle(call, 1).IsRetry);
        Assert.NotNull(run.Send(CallOf("{}")).Error);
    }

    private static JsonCall CallOf(string json) =>
        new("\u0005thing/t", 1, new CommandId(new ClientId(7), 1), new("command", Encoding.UTF8.GetBytes(json)), null);

    private sealed record Buy(
        ImmutableDictionary<string, int> Lines,
        ImmutableHashSet<string> Tags,
        int[] Steps,
        decimal Price
    );

    private sealed record NewBuy(
        ImmutableDictionary<string, int> Lines,
        ImmutableHashSet<string> Tags,
        int[] Steps,
        decimal Price,
        string? Note = null,
        int Copies = 1
    )
    {
        public string Currency { get; init; } = "EUR";
    }
}
