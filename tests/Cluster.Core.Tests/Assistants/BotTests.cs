using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Claims;
using ActorCluster.AI;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit.Abstractions;
using static ActorCluster.Tests.Assistants.Questions;

namespace ActorCluster.Tests.Assistants;

public sealed class SqliteBotTests(ITestOutputHelper output) : BotTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresBotTests(ITestOutputHelper output, PostgresServer server)
    : BotTests(output, $"{server.ConnectionString};Search Path={PostgresServer.NewSchema()}"),
        IClassFixture<PostgresServer>;

public abstract class BotTests(ITestOutputHelper output, string? postgres) : IAsyncLifetime
{
    private readonly TaskCompletionSource _release = new();
    private readonly ConcurrentQueue<string> _missed = [];
    private ScriptedModel _model = null!;
    private TestNet _net = null!;

    public Task InitializeAsync()
    {
        _model = new(async reply =>
        {
            await reply.SendAsync("\n");
            if (reply.Question.EndsWith("slow", StringComparison.Ordinal))
                await _release.Task;
            await reply.SendAsync("Here, @Omar", "stop");
        });
        _net = new(output)
        {
            Services = (_, services) =>
                services
                    .AddSingleton(_model.NewClient())
                    .AddSingleton(_missed)
                    .AddSingleton<IUserDirectory, Application>()
                    .AddSingleton<IMessageFilter, Application>(),
            With = akka =>
                akka.WithAssistant("helper").WithJob<Application>().WithMissedMessageHandler<Application>("missed"),
            Settings = (_, options) => options.Store = postgres is null ? options.Store : new() { Postgres = postgres },
        };
        return Task.CompletedTask;
    }

    public async Task DisposeAsync()
    {
        await _net.DisposeAsync();
        _model.Dispose();
    }

    [Fact]
    public async Task A_question_right_after_the_invitation_is_answered_on_any_node()
    {
        var nodes = await _net.StartInOrderAsync("one", "two", "three");

        await Parallel.ForAsync(0, 200, new ParallelOptions { MaxDegreeOfParallelism = 20 }, async (i, cancel) =>
        {
            var room = RoomName.Private($"chat{i}");
            var user = $"user{i}";
            await nodes[i % 3].Rooms.CreateAsync(room, user, cancel: cancel);
            await nodes[(i + 1) % 3].Rooms.DoAsync(room, user, RoomAct.Invite, "helper", cancel: cancel);
            Assert.Equal(
                StreamState.Complete,
                (await AskAsync(nodes[(i + 2) % 3].Rooms, room, user, "@helper hi")).Stream
            );
        });
    }

    [Fact]
    public async Task A_hundred_slow_questions_hold_up_nobody_else_and_end_with_the_erasure_of_their_user()
    {
        var node = (await _net.StartInOrderAsync("one"))[0];
        var direct = RoomName.Direct("eve", "helper");
        await AskAsync(node.Rooms, direct, "eve", "hello");
        await ServeOthersAsync("without");
        for (var i = 0; i < 100; i++)
        {
            foreach (var user in (string[])["eve", "helper"])
                await node.Rooms.JoinAsync($"room{i % 5}", user);
            await node.Rooms.SayAsync($"room{i % 5}", "eve", "@helper slow");
        }
        await TestCluster.UntilAsync("the user has four slots", () => _model.Prompts.Count == 2 + 4);

        await ServeOthersAsync("with");
        await node.Get<IUserData>().EraseAsync("eve");

        _release.SetResult();
        Assert.Equal([true, true], (await node.Rooms.MessagesAsync(direct)).Select(message => message.IsOff));
        for (var i = 0; i < 5; i++)
            Assert.All(await node.Rooms.MessagesAsync($"room{i}"), message => Assert.Empty(message.Text));

        async Task ServeOthersAsync(string label)
        {
            var watch = Stopwatch.StartNew();
            await AskAsync(node.Rooms, RoomName.Direct("ann", "helper"), "ann", "hi");
            var answerMs = watch.ElapsedMilliseconds;
            await node.Get<IJobs>()
                .WaitAsync(await node.Get<IJobs>().SubmitAsync("application"))
                .WaitAsync(TestCluster.DefaultTimeout);
            output.WriteLine(
                $"{label} slow questions: answer {answerMs} ms, job {watch.ElapsedMilliseconds - answerMs} ms"
            );
        }
    }

    [Fact]
    public async Task Shown_names_mention_and_an_answer_is_missed_by_the_person_who_saw_only_its_beginning()
    {
        var node = (await _net.StartInOrderAsync("one"))[0];
        var rooms = node.Rooms;
        foreach (var user in (string[])["helper", "ann", "u2"])
            await rooms.JoinAsync("lobby", user);
        await rooms.LeaveAsync("lobby", "ann");
        var dispatcher = new CommandDispatcher(node.Get<IChatHost>()) { Users = node.Get<UserLookup>() };
        var shown = await dispatcher.DispatchAsync(
            new Caller("u2", new()),
            new UsersRequest(["helper", "u2"], null, 0)
        );

        var asked = (await rooms.SayAsync("lobby", "u2", "@Ada slow")).Seq;
        await TestCluster.UntilAsync("it has begun", () => !_model.Prompts.IsEmpty);
        await rooms.ReadUpToAsync("lobby", "u2", asked + 1);
        _release.SetResult();
        var answer = await AnswerToAsync(rooms, "lobby", asked);

        Assert.Equal([true, false], shown.Value.Select(profile => profile.IsBot));
        Assert.True(await rooms.RoomsOfAsync("u2") is [{ Unread: 1, Mentions: 1, Role: RoomRole.Member }]);
        await TestCluster.UntilAsync("it is missed", () => !_missed.IsEmpty);
        Assert.Equal(["u2"], _missed);
        await rooms.ReadUpToAsync("lobby", "u2", answer.EndSeq);
        Assert.True(await rooms.RoomsOfAsync("u2") is [{ Unread: 0, Mentions: 0 }]);
    }

    [Fact]
    public async Task An_assistant_answers_to_its_name_although_no_client_was_shown_it()
    {
        var rooms = (await _net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["helper", "ann"])
            await rooms.JoinAsync("lobby", user);

        Assert.Equal("helper", (await AskAsync(rooms, "lobby", "ann", "@Ada hello")).User);
    }

    [Fact]
    public async Task A_position_that_is_set_after_an_answer_has_ended_covers_its_end_but_no_later_message()
    {
        var rooms = (await _net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["helper", "ann", "bob"])
            await rooms.JoinAsync("lobby", user);
        var answer = await AskAsync(rooms, "lobby", "ann", "@helper hello");

        await rooms.ReadUpToAsync("lobby", "ann", answer.Seq);
        Assert.Equal(0, (await rooms.RoomsOfAsync("ann"))[0].Unread);

        var later = await AskAsync(rooms, "lobby", "ann", "@helper more");
        await rooms.ReadUpToAsync("lobby", "bob", answer.Seq);
        Assert.Equal(2, (await rooms.RoomsOfAsync("bob"))[0].Unread);
        await rooms.ReadUpToAsync("lobby", "bob", later.Seq);
        Assert.Equal(0, (await rooms.RoomsOfAsync("bob"))[0].Unread);
    }

    [Fact]
    public async Task A_stuck_streamed_message_has_the_id_that_its_handler_got()
    {
        var node = (await _net.StartInOrderAsync("one"))[0];
        var room = RoomName.Direct("ann", "helper");
        var answer = await AskAsync(node.Rooms, room, "ann", "hi");
        var journal = node.Get<RoomsFeature>().Journal;
        var end = (await new FeedReader(journal.Store).ReadRoomAsync(room, answer.Seq, long.MaxValue, 1))[0];
        var setup = new FeedSetup("failing", new(), (_, _, _, _) => throw new IOException()) { WaitsForStreams = true };

        var stuck = await new FeedDelivery(
            setup,
            journal,
            node.Get<IServiceProvider>(),
            NullLogger.Instance
        ).AttemptAsync(new(null!, default!), end, default);

        Assert.Equal((new FeedEvent(room, answer).Id, answer.Seq), (stuck!.Id, stuck.Seq));
    }

    private sealed class Application(ConcurrentQueue<string> notified)
        : IJob,
            IUserDirectory,
            IMessageFilter,
            IMissedMessageHandler
    {
        public Task<string> RunAsync(JobRun run, CancellationToken stop) => Task.FromResult("");

        public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
            new(name);

        public ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
            ClaimsPrincipal caller,
            IReadOnlyList<string> ids,
            CancellationToken cancel
        ) => new([new("helper", "Ada"), new("u2", "Omar")]);

        public ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel) =>
            new(string.IsNullOrWhiteSpace(message.Text) ? FilterResult.Reject("It is blank.") : FilterResult.Pass);

        public Task HandleAsync(MissedMessage missed, CancellationToken cancel)
        {
            notified.Enqueue(missed.User);
            return Task.CompletedTask;
        }
    }
}
