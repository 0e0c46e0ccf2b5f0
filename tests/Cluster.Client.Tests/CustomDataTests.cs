using System.Text.Json;

namespace ActorCluster.Client.Tests;

public sealed class CustomDataTests : IAsyncLifetime
{
    private SocketServer _node = null!;
    private ClusterClient _client = null!;
    private ServerSide _server = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await SocketServer.StartAsync("a");
        _client = new ClusterClient(new() { Hosts = [_node.Address] });
        _server = await _client.ConnectToAsync(_node);
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _node.DisposeAsync();
    }

    [Fact]
    public async Task Commands_carry_type_and_data_in_order()
    {
        _ = _client.CreateAsync("shop", null, null, type: "ticket", data: Json("-1.5"));
        _ = _client.SayWithDataAsync("shop", "hi", "order", Json("""{ "note": null }"""), reply: 3);
        _ = _client.EditWithDataAsync("shop", 4, "ho", Json("[]"));
        _ = _client.SetDataAsync("shop", null, null);
        await ExpectAsync("""{"op":"cmd","id":1,"cmd":"create","room":"shop","type":"ticket","data":-1.5}""");
        await ExpectAsync(
            """{"op":"cmd","id":2,"prev":1,"cmd":"say","room":"shop","text":"hi","reply":3,"type":"order","data":{"note":null}}"""
        );
        await ExpectAsync("""{"op":"cmd","id":3,"prev":2,"cmd":"edit","room":"shop","seq":4,"text":"ho","data":[]}""");
        await ExpectAsync("""{"op":"cmd","id":4,"prev":3,"cmd":"setData","room":"shop"}""");
    }

    [Theory]
    [InlineData("null")]
    [InlineData("""["\ud800"]""")]
    public async Task Data_that_cannot_be_sent_fails_its_own_call(string data) =>
        await Assert.ThrowsAsync<ArgumentException>(() => _client.SayWithDataAsync("shop", "hi", null, Json(data)));

    [Fact]
    public async Task Items_have_type_and_data_and_compare_them_by_value()
    {
        var page = await AnswerAsync(
            _client.HistoryAsync("shop", 0, 2),
            """
            "items":[{"seq":1,"kind":"message","user":"","system":true,"type":"order","data":{"seq":[7]},"at":0},{"seq":2,"kind":"data"}]
            """
        );
        var plain = new RoomItem(1, 1, RoomItemKind.Message, "", "", DateTimeOffset.UnixEpoch);
        var expected = plain with { IsSystem = true, Type = "order", Data = Json("""{ "seq": [7] }""") };
        Assert.Equal([expected, plain with { From = 2, Seq = 2, Kind = RoomItemKind.Data }], page.Items);
        Assert.Equal(expected.GetHashCode(), page.Items[0].GetHashCode());
        Assert.NotEqual(expected with { Data = Json("""{"seq":[8]}""") }, page.Items[0]);
    }

    [Fact]
    public async Task Rooms_have_type_and_data()
    {
        var details = await AnswerAsync(
            _client.InfoAsync("shop"),
            """ "title":"T","topic":"P","type":"ticket","data":0,"members":2,"head":9"""
        );
        Assert.Equal(
            new RoomDetails
            {
                Title = "T",
                Topic = "P",
                Type = "ticket",
                Data = Json("0"),
                Members = 2,
                Head = 9,
            },
            details
        );
        Assert.Equal(new RoomDetails { Head = 1 }, await AnswerAsync(_client.InfoAsync("yard"), """ "head":1"""));
        Assert.Equal(
            "ticket",
            (await AnswerAsync(_client.RoomsAsync(), """ "rooms":[{"room":"shop","type":"ticket"}]"""))[0].Type
        );
    }

    [Fact]
    public async Task Users_are_described_and_unknown_names_reported()
    {
        const string Profiles = """ "profiles":[{"user":"u1","displayName":"Ann","avatarUrl":"/a.png"}]""";
        Assert.Equal([new("u1", "Ann", "/a.png")], await AnswerAsync(_client.UsersAsync(["u1"]), Profiles));
        Assert.Single(await AnswerAsync(_client.SearchUsersAsync("an"), Profiles));
        var report = await AnswerAsync(_client.PresenceAsync(["u1", "x"]), """ "online":["u1"],"unknown":["x"]""");
        Assert.Equal(("u1", "x"), (report.Online.Single(), report.Unknown.Single()));
        Assert.Equal(["y"], await AnswerAsync(_client.WatchUsersAsync(["y"]), """ "unknown":["y"]"""));
    }

    private static JsonElement Json(string text) => JsonElement.Parse(text);

    private async Task ExpectAsync(string frame) => Assert.Equal(frame, (await _server.ReadAsync()).ToJsonString());

    private async Task<T> AnswerAsync<T>(Task<T> call, string fields)
    {
        await _server.SendAsync($$"""{"op":"ok","id":{{(await _server.ReadAsync())["id"]}},{{fields}}}""");
        return await call;
    }
}
