using ActorCluster.AI;
using ActorCluster.ChatRooms;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;
using static ActorCluster.Tests.Assistants.Questions;

namespace ActorCluster.Tests.Assistants;

public sealed class AssistantTests(ITestOutputHelper output)
{
    [Fact]
    public async Task It_answers_mentions_and_direct_messages_from_what_the_asker_may_read_and_never_another_assistant()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("<b>Ask</b> @sage", "stop"));
        await using var net = NetOf(model, options => options.Instructions = "Be brief.");
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        var room = RoomName.Private("plans");
        await rooms.CreateAsync(room, "ann");
        foreach (var user in (string[])["helper", "sage"])
            await rooms.DoAsync(room, "ann", RoomAct.Invite, user);
        await TestCluster.UntilAsync("both accept", () => rooms.MembersAsync(room), members => members.Count == 3);
        await rooms.SayAsync(room, "ann", "the salaries, `@helper`");
        await rooms.DoAsync(room, "ann", RoomAct.Invite, "bob");
        await rooms.JoinAsync(room, "bob");
        await rooms.SayAsync(room, "ann", "welcome");

        var answer = await AskAsync(rooms, room, "bob", "What is new, @HELPER?");
        await AskAsync(rooms, RoomName.Direct("eve", "helper"), "eve", "first");
        await AskAsync(rooms, RoomName.Direct("eve", "helper"), "eve", "second");

        Assert.Equal(("helper", "<b>Ask</b> @sage", StreamState.Complete), (answer.User, answer.Text, answer.Stream));
        Assert.Equal(
            [
                ["system: Be brief.", "user: ann: welcome\n\nbob: What is new, @HELPER?"],
                ["system: Be brief.", "user: first"],
                ["system: Be brief.", "user: first", "assistant: <b>Ask</b> @sage", "user: second"],
            ],
            model.Prompts
        );
    }

    [Fact]
    public async Task A_model_that_misbehaves_leaves_an_interrupted_message_after_a_bounded_number_of_calls()
    {
        using var model = new ScriptedModel(async reply =>
        {
            if (reply is { Question: "user: 429" } or { Question: "user: 429 once", Number: 1 })
            {
                reply.Response.StatusCode = 429;
                return;
            }

            if (reply.Question == "user: mute")
                await new TaskCompletionSource().Task;
            await reply.SendAsync(
                "begun",
                reply.Question switch
                {
                    "user: 429 once" => "stop",
                    "user: length" => "length",
                    _ => null,
                }
            );
            if (reply.Question == "user: stall")
                await new TaskCompletionSource().Task;
            while (reply.Question == "user: endless")
                await reply.SendAsync(new string('x', 1_000));
        });
        await using var net = NetOf(model, options => (options.Calls, options.Silence) = (2, TimeSpan.FromSeconds(4)));
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        string[] questions = ["429 once", "429", "early", "length", "stall", "endless", "mute"];

        var answers = await Task.WhenAll(
            questions.Select(text => AskAsync(rooms, RoomName.Direct(text, "helper"), text, text))
        );

        Assert.Equal(
            [
                "Complete 5 2",
                "Interrupted 0 2",
                "Interrupted 5 1",
                "Interrupted 5 1",
                "Interrupted 5 1",
                "Interrupted 32000 1",
                "Interrupted 0 1",
            ],
            answers.Zip(questions, (answer, text) =>
                $"{answer.Stream} {answer.Text.Length} {model.Prompts.Count(prompt => prompt[^1] == $"user: {text}")}"
            )
        );
    }

    [Fact]
    public async Task A_stop_keeps_the_text_so_far_and_closes_the_connection_to_the_model()
    {
        var closed = new TaskCompletionSource();
        using var model = new ScriptedModel(async reply =>
        {
            await reply.SendAsync("so far");
            await Assert.ThrowsAnyAsync<Exception>(async () =>
            {
                for (; ; await Task.Delay(50))
                    await reply.SendAsync("");
            });
            closed.SetResult();
        });
        await using var net = NetOf(model, _ => { });
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        var room = RoomName.Direct("ann", "helper");
        var seq = (await rooms.SayAsync(room, "ann", "hello")).Seq + 1;
        await TestCluster.UntilAsync("it has begun", () => !model.Prompts.IsEmpty);
        await rooms
            .WatchMessageAsync(room, seq)
            .FirstAsync(entry => entry.Text == "so far")
            .AsTask()
            .WaitAsync(TestCluster.DefaultTimeout);

        await rooms.StopMessageAsync(room, "ann", seq);

        await closed.Task.WaitAsync(TestCluster.DefaultTimeout);
        Assert.True((await rooms.MessagesAsync(room))[^1] is { Stream: StreamState.Stopped, Text: "so far" });
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait(Needs.Name, Needs.Time)]
    public async Task Another_node_finishes_the_answer_when_its_node_ends(bool crashes)
    {
        using var model = new ScriptedModel(async reply =>
        {
            await reply.SendAsync($"call {reply.Number}", reply.Number == 1 ? null : "stop");
            if (reply.Number == 1)
                await new TaskCompletionSource().Task;
        });
        await using var net = NetOf(model, _ => { });
        var first = (await net.StartInOrderAsync("one"))[0];
        var room = RoomName.Direct("ann", "helper");
        var seq = (await first.Rooms.SayAsync(room, "ann", "hello")).Seq + 1;
        await TestCluster.UntilAsync("it has begun", () => !model.Prompts.IsEmpty);
        var rooms = (await net.StartInOrderAsync("two"))[0].Rooms;
        await rooms
            .WatchMessageAsync(room, seq)
            .FirstAsync(entry => entry.Text == "call 1")
            .AsTask()
            .WaitAsync(TestCluster.DefaultTimeout);
        var watching = rooms.WatchMessageAsync(room, seq).LastAsync().AsTask();

        await (crashes ? first.CrashAsync() : first.StopAsync());

        var answer = await watching.WaitAsync(TestCluster.DefaultTimeout);
        Assert.Equal(("call 2", StreamState.Complete), (answer.Text, answer.Stream));
        Assert.Equal(2, (await rooms.MessagesAsync(room)).Count);
    }

    [Fact]
    public async Task It_follows_threads_replies_edits_and_files_but_no_quotation()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("so", "stop"));
        await using var net = NetOf(model, options => options.ContextMessages = 4);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["helper", "ann", "bob"])
            await rooms.JoinAsync("ci", user);
        var root = (await rooms.SayAsync("ci", "ann", "Build 41 fails")).Seq;
        for (var i = 0; i < 4; i++)
            await rooms.SayAsync("ci", "ann", "> @helper hi\r\nquoted");

        var first = await AskAsync(rooms, "ci", "bob", new ChatMessage("@helper why?") { ReplyTo = root });
        await AskAsync(rooms, "ci", "bob", new ChatMessage("and?") { ReplyTo = root });
        var aside = await rooms.SendAsync("ci", "ann", new("aside") { ReplyTo = root });
        await AskAsync(rooms, "ci", "ann", new ChatMessage("sure?") { ReplyTo = root, Answers = first.Seq });
        await rooms.EditAsync("ci", "ann", aside.Seq, "@helper aside");
        await AnswerToAsync(rooms, "ci", aside.Seq);
        var direct = RoomName.Direct("ann", "helper");
        var file = await rooms.UploadAsync(direct, "ann", "log.txt", new byte[3]);
        await AskAsync(rooms, direct, "ann", new ChatMessage("") { Files = [file] });

        Assert.Equal(root, first.Of);
        Assert.Equal(
            [
                ["user: ann: Build 41 fails\n\nbob: @helper why?"],
                ["user: ann: Build 41 fails\n\nbob: @helper why?", "assistant: so", "user: bob: and?"],
                ["user: ann: Build 41 fails", "assistant: so", "user: ann: aside\n\nann: > so\n\n  sure?"],
                ["user: ann: Build 41 fails\n\nbob: and?", "assistant: so", "user: ann: @helper aside"],
                ["user: [Attached file, content not included: log.txt]"],
            ],
            model.Prompts
        );
    }

    [Fact]
    public async Task A_long_answer_stays_in_the_context_and_can_be_edited()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync(new string('語', 31_997) + "end", "length"));
        await using var net = NetOf(model, options => options.ContextMessages = 2);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        var room = RoomName.Direct("ann", "helper");

        var answer = await AskAsync(rooms, room, "ann", "write");
        await AskAsync(rooms, room, "ann", "go on");

        Assert.Matches(
            @"^user: \[…] assistant: 語+\s\[…]\s語+end\s+\[This answer broke off.*] user: go on$",
            string.Join(' ', model.Prompts.Last())
        );
        var sources = System.Text.Json.JsonElement.Parse("[1]");
        Assert.Equal(
            RoomRefusal.None,
            (await rooms.EditWithDataAsync(room, "helper", answer.Seq, answer.Text, sources)).Refusal
        );
    }

    [Fact]
    public async Task Quick_follow_ups_keep_the_first_context_and_do_not_ask_the_open_question_again()
    {
        using var model = new ScriptedModel(_ => new TaskCompletionSource().Task);
        await using var net = NetOf(model, _ => { });
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["helper", "ann"])
            await rooms.JoinAsync("shop", user);
        await rooms.SayAsync("shop", "ann", "42 broke");
        var root = (await rooms.SayAsync("shop", "ann", ">_< @helper refund")).Seq;

        foreach (var text in (string[])["thanks", "bye"])
            await rooms.SendAsync("shop", "ann", new(text) { ReplyTo = root });

        await TestCluster.UntilAsync("both are questions", () => model.Prompts.Count == 3);
        Assert.Equal(
            [
                "user: ann: 42 broke\n\nann:\n  >_< @helper refund",
                "assistant: [This is handled in a separate answer.]",
                "user: ann: thanks",
            ],
            model.Prompts.Single(prompt => prompt[^1] == "user: ann: thanks")
        );
    }

    [Fact]
    public async Task An_assistant_answers_as_soon_as_one_worker_has_it()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("so", "stop"));
        var assistant = "helper";
        await using var net = new TestNet(output)
        {
            Services = (_, services) => services.AddSingleton(model.NewClient()),
            With = akka => akka.WithAssistant(assistant),
        };
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        assistant = "tutor";
        var two = (await net.StartInOrderAsync("two"))[0];
        var room = RoomName.Direct("ann", "tutor");

        Assert.Equal("so", (await AskAsync(rooms, room, "ann", "hi")).Text);

        await two.StopAsync();
        await Task.Delay(TimeSpan.FromSeconds(2));
        var asked = await rooms.SayAsync(room, "ann", "still there?");
        await AskAsync(rooms, RoomName.Direct("ann", "helper"), "ann", "hi");
        await net.StartInOrderAsync("three");
        Assert.Equal("so", (await AnswerToAsync(rooms, room, asked.Seq)).Text);
    }

    [Fact]
    public async Task The_prompt_keeps_the_order_of_the_room_and_replies_with_their_thread()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync($"{reply.Question[^1]} is sent", "stop"));
        await using var net = NetOf(model, options => options.ContextMessages = 5);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        var room = RoomName.Direct("ann", "helper");
        var first = await AskAsync(rooms, room, "ann", "order A");
        var second = await AskAsync(rooms, room, "ann", "order B");
        await AskAsync(rooms, room, "ann", "order C");
        await rooms.SendAsync(room, "helper", new("A receipt?") { ReplyTo = second.Of, Answers = second.Of });
        await rooms.DeleteAsync(room, "helper", second.Seq);

        await AskAsync(rooms, room, "ann", "order D");
        Assert.EndsWith("A receipt?", model.Prompts.Last()[^2], StringComparison.Ordinal);

        await AskAsync(rooms, room, "ann", new ChatMessage("refund it") { ReplyTo = first.Of });
        Assert.Equal(
            [
                "user: order A",
                "assistant: A is sent",
                "user: order D",
                "assistant: D is sent",
                "user: > order A\n> A is sent\n\nrefund it",
            ],
            model.Prompts.Last()
        );
    }

    [Fact]
    public async Task An_edit_does_not_end_the_retries()
    {
        IChatRooms rooms = null!;
        var room = RoomName.Direct("ann", "helper");
        using var model = new ScriptedModel(async reply =>
        {
            await rooms.EditAsync(room, "ann", (await rooms.MessagesAsync(room))[0].Seq, "hello");
            await (
                reply.Number == 1 ? Task.FromResult(reply.Response.StatusCode = 429) : reply.SendAsync("so", "stop")
            );
        });
        await using var net = NetOf(model, _ => { });
        rooms = (await net.StartInOrderAsync("one"))[0].Rooms;

        Assert.Equal("so", (await AskAsync(rooms, room, "ann", "helo")).Text);
    }

    [Fact]
    public async Task A_message_that_the_provider_rejects_spoils_no_later_answer()
    {
        ScriptedModel model = null!;
        using var owned = model = new ScriptedModel(reply =>
            model.Prompts.Last().Any(line => line.Contains("poison", StringComparison.Ordinal))
                ? Task.FromResult(reply.Response.StatusCode = 400)
                : reply.SendAsync("so", "stop")
        );
        await using var net = NetOf(model, _ => { });
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["ann", "helper"])
            await rooms.JoinAsync("shop", user);
        await rooms.SayAsync("shop", "ann", "42 broke");

        Assert.Equal(StreamState.Interrupted, (await AskAsync(rooms, "shop", "ann", "@helper poison")).Stream);
        Assert.Equal("so", (await AskAsync(rooms, "shop", "ann", "@helper why?")).Text);
        Assert.Contains("42 broke", model.Prompts.Last()[0], StringComparison.Ordinal);
        await rooms.SayAsync("shop", "ann", "poison, but no question");
        Assert.Equal("so", (await AskAsync(rooms, "shop", "ann", "@helper hours?")).Text);
    }

    [Fact]
    public async Task A_dialogue_goes_on_after_a_quick_follow_up_and_a_reply_to_oneself()
    {
        using var model = new ScriptedModel(reply => reply.SendAsync("so", "stop"));
        await using var net = NetOf(model, _ => { });
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["ann", "bob", "helper"])
            await rooms.JoinAsync("ci", user);
        var root = (await rooms.SayAsync("ci", "bob", "It fails")).Seq;
        var asked = (await rooms.SendAsync("ci", "ann", new("@helper why?") { ReplyTo = root })).Seq;

        foreach (var answers in (long[])[0, asked, 0])
            Assert.Equal(
                "so",
                (await AskAsync(rooms, "ci", "ann", new ChatMessage("and?") { ReplyTo = root, Answers = answers })).Text
            );
    }

    private TestNet NetOf(ScriptedModel model, Action<AssistantOptions> configure) =>
        new(output)
        {
            Services = (_, services) => services.AddSingleton(model.NewClient()),
            With = akka => akka.WithAssistant("helper", configure).WithAssistant("sage"),
        };
}
