using System.Collections.Concurrent;
using ActorCluster.AI;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Assistants;

public sealed class AnswerOutageTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_question_waits_for_its_room_without_using_up_attempts()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("so", "stop"));
        ConcurrentDictionary<string, bool> failed = [];
        await using var net = new TestNet(output)
        {
            Services = (_, services) =>
                services.AddSingleton(model.NewClient()).AddSingleton(failed).DecorateChatRooms<Flaky>(),
            With = akka => akka.WithAssistant("helper"),
            Settings = (_, options) => options.Jobs.Attempts = 1,
        };
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;

        var answer = await Questions.AskAsync(rooms, RoomName.Direct("ann", "helper"), "ann", "hi");

        Assert.Equal(("so", 2), (answer.Text, failed.Count));
    }

    public sealed class Flaky(IChatRooms inner, ConcurrentDictionary<string, bool> failed) : DelegatingChatRooms(inner)
    {
        private static ChatRoomException Outage => new("The database is unavailable.", false, isTransient: true);

        public override Task<IReadOnlyList<RoomEntry>> MessagesAsync(
            string room,
            long before = long.MaxValue,
            int limit = 100,
            string? reader = null,
            CancellationToken cancel = default
        ) => failed.TryAdd("read", true) ? throw Outage : base.MessagesAsync(room, before, limit, reader, cancel);

        public override Task<StreamResult> StreamAsync(
            string room,
            string user,
            IAsyncEnumerable<string> pieces,
            StreamOptions? options = null,
            CancellationToken cancel = default
        ) => failed.TryAdd("open", true) ? throw Outage : base.StreamAsync(room, user, pieces, options, cancel);
    }
}
