using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.SignalR.Client;

namespace ActorCluster.Gateway.Tests;

/// <summary>A subscription behaves the same by every transport.</summary>
public sealed class SubscriptionTests(SubscriptionNode node) : IClassFixture<SubscriptionNode>
{
    private readonly string _room = Guid.NewGuid().ToString("N");

    public static TheoryData<StreamTransport> Transports => [.. Enum.GetValues<StreamTransport>()];

    private IChatRooms Rooms => node.Get<IChatRooms>();

    [Theory]
    [MemberData(nameof(Transports))]
    public async Task The_end_of_a_membership_names_its_reason(StreamTransport transport)
    {
        await Rooms.JoinAsync(_room, "owner");
        await Rooms.JoinAsync(_room, "ann");
        await using var ann = node.Subscribe(transport, "ann", "room", _room, after: 1);
        Assert.Equal("item 2", await ann.NextAsync());

        await Rooms.DoAsync(_room, "owner", RoomAct.Remove, "ann");

        Assert.Contains("left Removed", await ann.NextAsync(2));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_participant_stays_while_connected_by_any_transport_and_leaves_after_that()
    {
        await using var silent = await JoinByHubAsync("silent");
        await (await JoinByHubAsync("listener")).DisposeAsync();
        await (await JoinByHubAsync("watcher")).DisposeAsync();
        await using var listener = node.Subscribe(StreamTransport.Hub, "listener", "conference", _room, after: 1);
        await using var watcher = node.Subscribe(StreamTransport.Sse, "watcher", "conference", _room, after: 1);
        await Task.WhenAll(listener.NextAsync(), watcher.NextAsync());
        await (await JoinByHubAsync("gone")).DisposeAsync();

        // Nodes name their participants every 2 s of real time, so the clock must not jump.
        using var step = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        for (var seconds = 0; seconds < 60 && await IsInAsync("gone") && await step.WaitForNextTickAsync(); seconds++)
            node.Clock.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(
            (true, true, true, false),
            (
                await IsInAsync("silent"),
                await IsInAsync("listener"),
                await IsInAsync("watcher"),
                await IsInAsync("gone")
            )
        );
    }

    [Fact]
    public async Task A_participant_who_joined_by_http_leaves_with_a_later_connection_but_not_with_an_event_stream()
    {
        await node.HttpAsync("watcher", HttpMethod.Put, $"conferences/{_room}/members/me");
        await node.HttpAsync("caller", HttpMethod.Put, $"conferences/{_room}/members/me");
        await using (var watcher = node.Subscribe(StreamTransport.Sse, "watcher", "conference", _room, after: 1))
            await watcher.NextAsync();
        await using (var caller = await RawClient.GreetAsync(node.Url, "caller"))
            await caller.AskAsync(1, $"\"cmd\":\"join\",\"conference\":\"{_room}\"");

        await Eventually.IsAsync(
            "the caller has left",
            async () =>
            {
                node.Clock.Advance(TimeSpan.FromSeconds(21));
                return !await IsInAsync("caller");
            },
            () => "a participant",
            TimeSpan.FromSeconds(10)
        );

        Assert.True(await IsInAsync("watcher"));
    }

    [Fact]
    public async Task A_hub_client_that_is_signed_out_leaves_its_conference_at_once()
    {
        await using var hub = await JoinByHubAsync("signedout");

        await node.Get<IClientSessions>().DisconnectUserAsync("signedout");

        await Eventually.IsAsync(
            "the user has left",
            async () => !await IsInAsync("signedout"),
            () => "a participant",
            TimeSpan.FromSeconds(10)
        );
    }

    private async Task<HubConnection> JoinByHubAsync(string user)
    {
        var hub = await node.HubAsync(user);
        await hub.InvokeAsync<JsonElement>("Command", "join", new { conference = _room });
        return hub;
    }

    private async Task<bool> IsInAsync(string user) =>
        (await node.Get<IChatHost>().MembershipAsync(ConferenceKey.Of(_room), user)).JoinedSeq > 0;
}
