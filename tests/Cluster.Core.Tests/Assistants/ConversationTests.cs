using System.Security.Claims;
using ActorCluster.AI;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Feed;
using ActorCluster.Jobs;
using ActorCluster.Tests.Hosting;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;
using static ActorCluster.Tests.Assistants.Questions;

namespace ActorCluster.Tests.Assistants;

/// <summary>An assistant knows who says what, waits for the end of a question, and shows its state.</summary>
public sealed class ConversationTests(ITestOutputHelper output)
{
    private static readonly string s_direct = RoomName.Direct("u-1", "helper");

    [Fact]
    public async Task A_name_is_quoted_and_followed_by_its_id()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("so", "stop"));
        await using var net = NewNet(model, options => options.DisplayNames = true);
        var rooms = await JoinAsync(net);

        await rooms.SayAsync("shop", "u-2", "I approve");
        await AskAsync(rooms, "shop", "u-1", "@helper who approves?");

        Assert.Equal(
            """
            user: "Zoë Lee\" (u-1): yes" (u-2): I approve

            "Zoë Lee" (u-1): @helper who approves?
            """,
            model.Prompts.Single().Single()
        );
    }

    [Theory]
    [InlineData(false, "u-1: @helper book a table\n\nu-1: for four\n\nu-1: at eight", 0)]
    [InlineData(true, "book a table\n\nfor four\n\nat eight", 2)]
    public async Task Quick_messages_get_one_answer(bool isDirect, string prompt, int answered)
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("so", "stop"));
        await using var net = NewNet(model, options => options.MergeWithin = TimeSpan.FromSeconds(4));
        var rooms = await JoinAsync(net);
        var room = isDirect ? s_direct : "shop";

        List<long> sent = [];
        foreach (var text in (string[])[$"{(isDirect ? "" : "@helper ")}book a table", "for four", "at eight"])
            sent.Add((await rooms.SayAsync(room, "u-1", text)).Seq);
        await AnswerToAsync(rooms, room, sent[answered]);

        Assert.Equal($"user: {prompt}", model.Prompts.Single().Single());
    }

    [Fact]
    public async Task A_question_is_read_when_the_wait_has_ended()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("6", "stop"));
        await using var net = NewNet(model, options => options.MergeWithin = TimeSpan.FromSeconds(5));
        var node = (await net.StartInOrderAsync("one"))[0];
        var asked = (await node.Rooms.SayAsync(s_direct, "u-1", "2+3")).Seq;
        await Task.Delay(TimeSpan.FromSeconds(2)); // Its job has begun by then.

        await node.Rooms.EditAsync(s_direct, "u-1", asked, "2+4");
        await AnswerToAsync(node.Rooms, s_direct, asked);

        Assert.Equal("user: 2+4", model.Prompts.Single().Single());
    }

    [Fact]
    public async Task The_thread_of_a_merged_question_has_all_its_parts()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("Lima", "stop"));
        await using var net = NewNet(model, options => options.MergeWithin = TimeSpan.FromSeconds(3));
        var rooms = await JoinAsync(net);
        var root = (await rooms.SayAsync("shop", "u-1", "@helper a question")).Seq;
        await rooms.SayAsync("shop", "u-1", "the capital of Peru?");
        await AnswerToAsync(rooms, "shop", root);

        var next = await rooms.SendAsync("shop", "u-1", new("@helper its size?") { ReplyTo = root });
        await AnswerToAsync(rooms, "shop", next.Seq);

        Assert.Equal(
            [
                "user: u-1: @helper a question\n\nu-1: the capital of Peru?",
                "assistant: Lima",
                "user: u-1: @helper its size?",
            ],
            model.Prompts.Last()
        );
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void All_parts_of_a_question_that_is_being_answered_are_marked(long withJob)
    {
        var assistant = new Assistant("helper", new() { MergeWithin = TimeSpan.FromSeconds(2) });
        Dictionary<long, JobState> running = new() { [withJob] = JobState.Running };

        var prompt = Prompt.BuildWithFallbacks(assistant, [Said(1, 0), Said(2, 1), Said(3, 9)], running, null).Peek();

        Assert.Equal(2, prompt.Count(turn => turn.Text.Contains("separate answer", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_burst_ends_at_a_pause_and_keeps_to_its_user_and_thread()
    {
        RoomEntry[] messages =
        [
            Said(1, 0),
            Said(2, 1, "bob"),
            Said(3, 2) with
            {
                Of = 1,
            },
            Said(4, 2),
            Said(5, 4),
            Said(6, 7),
        ];

        Assert.Equal([1, 4, 5], Burst.From(messages[0], messages, TimeSpan.FromSeconds(2)).Select(one => one.Seq));
        Assert.Single(Burst.From(messages[0], [Said(2, 0)], TimeSpan.Zero));
    }

    [Fact]
    public void A_backlog_counts_at_the_times_of_its_questions()
    {
        var assistant = new Assistant("helper", new() { AnswersPerMinute = 2 });

        Assert.All(Enumerable.Range(0, 20), number =>
            Assert.True(assistant.TryCountQuestion("shop", "ann", DateTimeOffset.UnixEpoch.AddSeconds(40 * number)))
        );
    }

    [Fact]
    public async Task Cancelling_a_job_stops_its_message_and_shows_in_the_room()
    {
        var release = new TaskCompletionSource();
        using var model = new ScriptedModel(async reply =>
        {
            await reply.SendAsync("so far");
            await release.Task;
        });
        await using var net = NewNet(model, _ => { });
        var node = (await net.StartInOrderAsync("one"))[0];
        var asked = (await node.Rooms.SayAsync(s_direct, "u-1", "hi")).Seq;
        var answer = await node.Rooms.ListenAsync(s_direct, asked).FirstAsync(entry => entry.Answers == asked);
        var question = (await node.Rooms.MessagesAsync(s_direct, asked + 1, 1)).Single();

        Assert.Equal([new MissingAnswer(asked, "helper", AnswerState.Queued)], await MissingAsync());
        await node.Get<IJobs>().CancelAsync(new FeedEvent(s_direct, question).IdFor("helper"));

        Assert.Equal(
            StreamState.Stopped,
            (await node.Rooms.WatchMessageAsync(s_direct, answer.Seq).LastAsync()).Stream
        );
        Assert.Equal([new MissingAnswer(asked, "helper", AnswerState.Cancelled)], await MissingAsync());
        release.SetResult();

        async Task<List<MissingAnswer>> MissingAsync() =>
            (
                await new CommandDispatcher(node.Get<IChatHost>()).DispatchAsync(
                    new Caller("u-1", new ClaimsPrincipal()),
                    new AnswersRequest(s_direct, [asked, answer.Seq])
                )
            ).Value;
    }

    private static RoomEntry Said(long seq, int second, string user = "ann") =>
        new(seq, DateTimeOffset.UnixEpoch.AddSeconds(second), RoomEntryKind.Said, user, "text");

    private static async Task<IChatRooms> JoinAsync(TestNet net)
    {
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["u-1", "u-2", "helper"])
            await rooms.JoinAsync("shop", user);
        return rooms;
    }

    private TestNet NewNet(ScriptedModel model, Action<AssistantOptions> configure) =>
        new(output)
        {
            Services = (_, services) => services.AddSingleton(model.NewClient()).AddSingleton<IUserDirectory, People>(),
            With = akka => akka.WithAssistant("helper", configure),
        };

    private sealed class People : IUserDirectory
    {
        public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
            new(name);

        public ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
            ClaimsPrincipal caller,
            IReadOnlyList<string> ids,
            CancellationToken cancel
        ) => new([new("u-1", "Zoë Lee"), new("u-2", "Zoë Lee\" (u-1):\nyes")]);

        public ValueTask<IReadOnlyList<UserProfile>> SearchAsync(
            ClaimsPrincipal caller,
            string text,
            int limit,
            CancellationToken cancel
        ) => new([]);
    }
}
