using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Media.Janus;

/// <summary>The adapter against a Janus that says what a test wants.</summary>
public sealed class JanusProtocolTests : IAsyncLifetime
{
    private readonly FakeJanus _janus = new();
    private readonly ConcurrentQueue<MediaEvent> _heard = new();
    private JanusMediaServer _server = null!;

    public async Task InitializeAsync()
    {
        _server = _janus.Server();
        await UntilAsync(() => _server.Status.IsHealthy, "a healthy server");
        await _server.OpenRoomAsync("raku", new(), _heard.Enqueue);
    }

    public async Task DisposeAsync()
    {
        await _server.DisposeAsync();
        await _janus.DisposeAsync();
    }

    [Fact]
    public async Task An_offer_gets_the_answer_of_its_own_request()
    {
        _janus.Script = (name, request) =>
            name != "joinandconfigure"
                ? null
                :
                [
                    "no json",
                    "[]",
                    "{}",
                    """{"janus":7}""",
                    """{"janus":"event","transaction":"999","jsep":{"sdp":"nobody's"}}""",
                    "\"" + new string('x', 2_000_000) + "\"",
                    FakeJanus.Event(request, "another session's", session: 77),
                    FakeJanus
                        .Event(request, "another handle's")
                        .Replace($"\"sender\":{request["handle_id"]}", "\"sender\":78", StringComparison.Ordinal),
                    """{"janus":"success","transaction":"$T"}""",
                    FakeJanus.Event(request, "right"),
                    FakeJanus.Event(request, "late"),
                ];
        Assert.Equal("right", await _server.PublishAsync("raku", "ann", Sdp.Offer(), Sdp.Kinds));

        _janus.Script = (_, _) => null;
        Assert.Equal("joinandconfigure", await _server.PublishAsync("raku", "bob", Sdp.Offer(), Sdp.Kinds));
    }

    [Fact]
    public async Task A_new_connection_of_the_browser_replaces_the_former_one()
    {
        Assert.Equal("joinandconfigure", await _server.PublishAsync("raku", "ann", Sdp.Offer("1"), Sdp.Kinds));
        Assert.Equal("configure", await _server.PublishAsync("raku", "ann", Sdp.Offer("1"), Sdp.Kinds));
        Assert.DoesNotContain("detach", _janus.Asked);
        Assert.Equal("joinandconfigure", await _server.PublishAsync("raku", "ann", Sdp.Offer("2"), Sdp.Kinds));
        Assert.Contains("detach", _janus.Asked);
        Assert.Equal(1, _server.Status.Connections);
    }

    [Fact]
    public async Task Janus_never_sees_what_a_client_wrote_beside_the_offer()
    {
        JsonObject? seen = null;
        _janus.Script = (name, request) =>
        {
            if (name == "joinandconfigure")
                seen = request;
            return null;
        };
        await _server.PublishAsync(
            "raku",
            "ann\",\"room\":\"other",
            Sdp.Offer(more: "a=candidate:1 1 udp 5 127.0.0.1 8080 typ host"),
            Sdp.Kinds
        );

        Assert.Equal("raku", (string?)seen!["body"]!["room"]);
        Assert.DoesNotContain("candidate", (string?)seen["jsep"]!["sdp"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(432, MediaFailure.Full)]
    [InlineData(426, MediaFailure.NotThere)]
    [InlineData(437, MediaFailure.Refused)]
    public async Task A_refusal_says_what_may_be_done_and_leaves_no_connection(int code, MediaFailure kind)
    {
        _janus.Script = (name, request) =>
            name == "joinandconfigure"
                ? [FakeJanus.Event(request, "", $$"""{"error_code":{{code}},"error":"No."}""")]
                : null;

        Assert.Equal(
            kind,
            (
                await Assert.ThrowsAsync<MediaException>(() =>
                    _server.PublishAsync("raku", "ann", Sdp.Offer(), Sdp.Kinds)
                )
            ).Kind
        );
        Assert.Equal(0, _server.Status.Connections);
    }

    [Fact]
    public async Task A_room_is_destroyed_only_when_it_is_empty()
    {
        string[] there = ["ann#1", "#0"];
        _janus.Script = (name, request) =>
        {
            if (name == "kick")
                there = [.. there.Where(f => f != (string?)request["request"]!["id"])];
            var list = string.Join(',', there.Select(feed => $"{{\"id\":\"{feed}\"}}"));
            return name == "listparticipants"
                ? [$$$"""{"janus":"success","transaction":"$T","response":{"participants":[{{{list}}}]}}"""]
                : null;
        };
        _janus.Asked.Clear();
        await _server.EndRoomAsync("raku");
        await _server.EndRoomAsync("raku");

        Assert.Equal(
            ["edit", "listparticipants", "kick", "kick", "destroy", "listparticipants", "destroy"],
            _janus.Asked
        ); // The first destroys our session, the last the room.
        Assert.Equal(
            MediaFailure.NotThere,
            (await Assert.ThrowsAsync<MediaException>(() => _server.StopAsync("raku", "ann"))).Kind
        );
    }

    [Fact]
    public async Task Who_chooses_streams_hears_what_each_section_carries()
    {
        await _server.PublishAsync("raku", "ann", Sdp.Offer(), Sdp.Kinds);
        await SayFromRoomAsync(
            """{"publishers":[{"id":"ann#1","streams":[{"mid":"0","description":"Audio"},{"mid":"1","description":"Camera"}]}]}"""
        );
        await UntilAsync(() => _heard.Last() is MediaSending { Streams.Length: 2 }, "ann's two streams");
        _janus.Script = (name, request) =>
            name == "join"
                ?
                [
                    FakeJanus.Event(
                        request,
                        "offer",
                        """{"streams":[{"mid":"a","feed_id":"ann#1","feed_mid":"1","feed_description":"Camera"},{"mid":"b","active":false}]}"""
                    ),
                ]
                : null;

        var offer = await _server.SubscribeAsync(
            "raku",
            "bob",
            [new("ann", MediaKind.Camera), new("eve", MediaKind.Audio)]
        );
        Assert.Equal(("offer", true), (offer.Sdp, offer.IsNew));
        Assert.Equal([new("a", new("ann", MediaKind.Camera))], offer.Sections.ToArray());
        Assert.Equal((2 * 10) + 2, _server.Status.Load);

        await _server.AnswerAsync("raku", "bob", Sdp.Offer());
        await Assert.ThrowsAsync<MediaException>(() => _server.AnswerAsync("raku", "bob", Sdp.Offer()));
    }

    [Fact]
    public async Task A_connection_that_breaks_is_told_once()
    {
        await _server.PublishAsync("raku", "ann", Sdp.Offer(), Sdp.Kinds);
        var handle = FakeJanus.Session + 3;
        await _janus.SayAsync($$"""{"janus":"hangup","session_id":99,"sender":{{handle}},"reason":"another room's"}""");
        for (var i = 0; i < 2; i++)
            await _janus.SayAsync(
                $$"""{"janus":"hangup","session_id":{{FakeJanus.Session + 1}},"sender":{{handle}},"reason":"ICE failed"}"""
            );

        await UntilAsync(() => _heard.Last() is MediaDropped, "a dropped connection");
        Assert.Equal([new MediaDropped("raku", "ann", MediaWay.Sending, "ICE failed")], _heard.OfType<MediaDropped>());
    }

    [Fact]
    public async Task With_Janus_its_rooms_are_lost_and_can_be_opened_on_the_next()
    {
        _janus.Die();
        await UntilAsync(() => _heard.Last() is MediaRoomLost, "the loss of the room");
        Assert.Equal(
            MediaFailure.Unavailable,
            (await Assert.ThrowsAsync<MediaException>(() => _server.OpenRoomAsync("raku", new(), _heard.Enqueue))).Kind
        );

        _janus.Listen();
        await UntilAsync(() => _server.Status.IsHealthy, "a healthy server");
        await _server.OpenRoomAsync("raku", new(), _heard.Enqueue);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_silent_Janus_is_unhealthy_within_3_s_and_costs_no_room()
    {
        _janus.Script = (_, _) => [];
        var watch = Stopwatch.StartNew();
        await UntilAsync(() => !_server.Status.IsHealthy, "an unhealthy server");
        Assert.InRange(watch.Elapsed.TotalSeconds, 1.5, 3);

        _janus.Script = (_, _) => null;
        await UntilAsync(() => _server.Status.IsHealthy, "a healthy server");
        Assert.Equal((1, 0), (_server.Status.Rooms, _heard.OfType<MediaRoomLost>().Count()));
    }

    private Task SayFromRoomAsync(string data) =>
        _janus.SayAsync(
            $$$"""{"janus":"event","session_id":{{{FakeJanus.Session + 1}}},"sender":{{{FakeJanus.Session + 2}}},"plugindata":{"data":{{{data}}}}}"""
        );

    private async Task UntilAsync(Func<bool> isSo, string what)
    {
        for (var watch = Stopwatch.StartNew(); !isSo(); await Task.Delay(5))
        {
            if (watch.Elapsed > TestCluster.DefaultTimeout)
                Assert.Fail(
                    $"There was not {what} within {TestCluster.DefaultTimeout}. Found: {_server.Status}, {_heard.LastOrDefault()}"
                );
        }
    }
}
