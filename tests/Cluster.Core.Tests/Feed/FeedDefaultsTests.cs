using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Feed;

public sealed class FeedDefaultsTests(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<string> _calls = [];

    [Fact]
    public async Task Handlers_and_webhooks_are_told_of_a_deleted_room()
    {
        await using var net = NewNet();
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        await rooms.JoinAsync("plans", "eve");

        await rooms.DeleteRoomAsync("plans", "eve");

        Assert.Contains("room.deleted", new RoomWebhookOptions().Types);
        await TestCluster.UntilAsync("the handler is told", () => _calls.Contains("RoomDeleted"));
    }

    [Fact]
    public async Task No_message_is_missed_by_a_user_who_wants_no_notices()
    {
        await using var net = NewNet();
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        foreach (var user in (string[])["eve", "off", "muted", "kim", "lea"])
            await rooms.JoinAsync("plans", user);
        await rooms.SetNotifyAsync("plans", "off", NotifyLevel.None);
        await rooms.MuteAsync("plans", "muted", DateTimeOffset.UtcNow.AddDays(1));

        await rooms.SayAsync("plans", "eve", "@off @muted @kim");
        await rooms.SayAsync("plans", "eve", "@lea");

        await TestCluster.UntilAsync("the last message is handled", () => _calls.Contains("missed by lea"));
        Assert.Equal(["missed by kim", "missed by lea"], _calls.Where(call => call.Contains(' ')));
    }

    private TestNet NewNet() =>
        new(output)
        {
            With = akka => akka.WithFeedHandler<Recorder>("events").WithMissedMessageHandler<Recorder>("missed"),
            Services = (_, services) => services.AddSingleton(_calls),
        };

    internal sealed class Recorder(ConcurrentQueue<string> calls) : IFeedHandler, IMissedMessageHandler
    {
        public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel) => Note($"{feedEvent.Entry.Kind}");

        public Task HandleAsync(MissedMessage missed, CancellationToken cancel) => Note($"missed by {missed.User}");

        private Task Note(string call)
        {
            calls.Enqueue(call);
            return Task.CompletedTask;
        }
    }
}
