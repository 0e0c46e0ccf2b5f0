using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace ActorCluster.Tests.Entities;

public sealed class ClientCommandTests
{
    [Theory]
    [InlineData("""{"note":null,"price":{"amount":5,"count":1}}""", null)]
    [InlineData("""{"price":{"amount":5,"count":1},"old":0}""", "'note'")]
    [InlineData("""{"note":null,"price":{"amout":5,"count":1},"old":0}""", "'amount'")]
    [InlineData("""{"note":null,"price":{"amount":5},"old":0}""", "'count'")]
    [InlineData("""{"note":null,"seat":{"row":3},"old":0}""", "'item1'")]
    public void A_command_needs_each_value_that_would_otherwise_be_made_up(string json, string? missing)
    {
        var kind = new MemoryRun<int, Book>(new(0, (state, _) => state)).Kind.ForClients();

        var failure = Record.Exception(() => kind.ReadCommand(new("command", Encoding.UTF8.GetBytes(json))));

        if (missing is null)
            Assert.Null(failure);
        else
            Assert.Contains(missing, Assert.IsType<JsonException>(failure).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_number_with_a_huge_exponent_is_kept_as_JSON()
    {
        var run = new MemoryRun<Free, Free>(new(new(JsonElement.Parse("0")), (_, free) => free));

        var read = run.Kind.ForClients().ReadCommand(new("command", """{"data":[ 1e99999999999 ]}"""u8.ToArray()));

        Assert.Null(run.Send((Free)read!.Value.Command).Error);
        Assert.Equal("[1e99999999999]", run.StateOf(run.Replayed()).Data.GetRawText());
    }

    [Fact]
    public void A_number_with_a_huge_exponent_is_kept_in_a_JSON_node()
    {
        var run = new MemoryRun<Tree, Tree>(new(new(null), (_, tree) => tree));

        Assert.Null(run.Send(new Tree(JsonNode.Parse("[1e99999999999]"))).Error);

        Assert.Equal("[1e99999999999]", run.StateOf(run.Replayed()).Data!.ToJsonString());
    }

    [Theory]
    [InlineData("""{"means":{}}""", "type discriminator. Path: $.means")]
    [InlineData("""{"means":{"$type":"card"}}""", "One of its values is not accepted.")]
    public void A_client_gets_the_errors_of_the_serializer_but_not_those_of_the_application(string json, string shown)
    {
        var kind = new MemoryRun<int, Pay>(new(0, (state, _) => state)).Kind.ForClients();

        var failure = Assert.Throws<JsonException>(() =>
            kind.ReadCommand(new("command", Encoding.UTF8.GetBytes(json)))
        );

        Assert.Contains(shown, failure.Message, StringComparison.Ordinal);
    }

    private sealed record Pay(Means Means);

    [JsonDerivedType(typeof(Card), "card")]
    private abstract record Means;

    private sealed record Card : Means
    {
        public Card() => throw new NotSupportedException("A secret.");
    }

    private sealed record Tree(JsonNode? Data);

    private sealed record Free(JsonElement Data);

    private sealed record Book(
        [property: JsonRequired] string? Note,
        [property: JsonIgnore] int Old,
        Price? Price,
        (int Row, int Place)? Seat
    );

    private readonly record struct Price(decimal Amount, string? Currency, int Fee = 0, int Count = 1);
}
