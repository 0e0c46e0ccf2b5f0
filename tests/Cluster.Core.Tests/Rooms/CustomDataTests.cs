using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;

namespace ActorCluster.Tests.Rooms;

public sealed class CustomDataTests
{
    [Theory]
    [InlineData(
        "{ \"a b\" :\r\n [1.50, -2e3, null], \"c\": \"\\\\\\\" x\" }",
        "{\"a b\":[1.50,-2e3,null],\"c\":\"\\\\\\\" x\"}"
    )]
    [InlineData("\"日本\u3000😀 <b>\"", "\"日本\u3000😀 <b>\"")]
    [InlineData("null", "")]
    public void A_value_is_kept_as_written_without_white_space(string sent, string kept) =>
        Assert.Equal(kept, CustomData.TextOf(JsonElement.Parse(sent)));

    [Theory]
    [InlineData(8_190, "x", null)]
    [InlineData(8_191, "x", "DataTooLarge")]
    [InlineData(2_731, "日", "DataTooLarge")]
    [InlineData(1, "\\ud800", "BadCommand")]
    public void The_limit_counts_bytes(int count, string unit, string? code) =>
        Assert.Equal(code, CustomData.Validate("", $"\"{string.Concat(Enumerable.Repeat(unit, count))}\"")?.Code);

    [Theory]
    [InlineData(16, null)]
    [InlineData(17, "DataTooDeep")]
    [InlineData(4_000, "DataTooDeep")]
    public void The_depth_is_limited(int depth, string? code) =>
        Assert.Equal(code, CustomData.Validate("", new string('[', depth) + new string(']', depth))?.Code);

    [Fact]
    public void Random_values_mean_the_same_afterwards_and_fit_on_one_line()
    {
        var random = new Random(23);
        for (var i = 0; i < 2_000; i++)
        {
            var sent = JsonElement.Parse(
                Node(depth: 0).ToJsonString(new JsonSerializerOptions { WriteIndented = true })
            );
            var kept = CustomData.TextOf(sent);
            Assert.True(JsonElement.DeepEquals(sent, CustomData.ValueOf(kept)!.Value), kept);
            Assert.DoesNotContain('\n', kept);
        }

        string Text() => new(random.GetItems(" \\\"\n\t{}a".AsSpan(), random.Next(6)));

        JsonNode Node(int depth) =>
            random.Next(depth < 4 ? 4 : 2) switch
            {
                0 => random.NextDouble(),
                1 => Text(),
                2 => new JsonArray(Node(depth + 1), Node(depth + 1)),
                _ => new JsonObject { [Text()] = Node(depth + 1) },
            };
    }
}
