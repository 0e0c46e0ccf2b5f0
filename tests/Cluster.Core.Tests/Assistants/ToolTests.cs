using System.Collections.Concurrent;
using ActorCluster.AI;
using ActorCluster.ChatRooms;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;
using static ActorCluster.Tests.Assistants.Questions;

namespace ActorCluster.Tests.Assistants;

public sealed class ToolTests(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<object> _scopes = [];
    private readonly ConcurrentQueue<AssistantAnswer> _answers = [];

    [Fact]
    public async Task Each_answer_has_its_own_scope_and_a_failed_one_is_not_asked_again()
    {
        using var model = new ScriptedModel(reply =>
            reply.Question.StartsWith("tool", StringComparison.Ordinal) ? Task.CompletedTask : reply.CallToolAsync()
        );
        await using var net = NetOf(model);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;

        foreach (var text in (string[])["refund 42", "hours?"])
            await AskAsync(rooms, RoomName.Direct("ann", "helper"), "ann", text);

        Assert.Equal((2, "user: hours?"), (_scopes.Distinct().Count(), model.Prompts.ElementAt(2)[^1]));
    }

    [Fact]
    public async Task No_tool_starts_after_a_stop_a_deletion_an_edit_or_a_ban()
    {
        Func<Task> withdraw = null!;
        using var model = new ScriptedModel(async reply =>
        {
            await withdraw();
            await (_scopes.IsEmpty ? reply.CallToolAsync() : reply.SendAsync("Done", "stop"));
        });
        await using var net = NetOf(model);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;

        foreach (var room in (string[])["stop", "delete", "edit", "ban"])
        {
            foreach (var user in (string[])["ann", "bob", "helper"])
                await rooms.JoinAsync(room, user);
            withdraw = () =>
                room switch
                {
                    "stop" => rooms.StopMessageAsync(room, "bob", 5),
                    "edit" => rooms.EditAsync(room, "bob", 4, "@helper do not refund"),
                    "delete" => rooms.DeleteAsync(room, "bob", 4),
                    _ => rooms.DoAsync(room, "ann", RoomAct.Ban, "bob"),
                };
            await rooms.SayAsync(room, "bob", "@helper refund");
            await TestCluster.UntilAsync("it has ended", () => _answers.Any(answer => answer.Question.Room == room));
        }

        Assert.Empty(_scopes);
        Assert.Equal(
            [StreamState.Stopped, StreamState.Interrupted, StreamState.Interrupted, StreamState.Interrupted],
            _answers.Select(answer => answer.State)
        );
    }

    [Fact]
    public async Task No_tool_starts_for_an_edited_question_after_a_restart()
    {
        ScriptedModel model = null!;
        using var owned = model = new ScriptedModel(reply =>
            model.Prompts.Count == 1 ? new TaskCompletionSource().Task
            : _scopes.IsEmpty ? reply.CallToolAsync()
            : reply.SendAsync("Done", "stop")
        );
        await using var net = NetOf(model);
        var node = (await net.StartInOrderAsync("one"))[0];
        var room = RoomName.Direct("ann", "helper");
        var asked = (await node.Rooms.SayAsync(room, "ann", "refund 41")).Seq;
        await TestCluster.UntilAsync("it has begun", () => !model.Prompts.IsEmpty);
        await node.Rooms.EditAsync(room, "ann", asked, "refund 42");

        await node.StopAsync();
        var answer = await AnswerToAsync((await net.StartInOrderAsync("one"))[0].Rooms, room, asked);

        Assert.Equal((StreamState.Interrupted, 2, 0), (answer.Stream, model.Prompts.Count, _scopes.Count));
    }

    [Theory]
    [InlineData(false, StreamState.Complete, 1)]
    [InlineData(true, StreamState.Interrupted, 0)]
    public async Task A_call_without_arguments_runs_only_a_tool_without_parameters(
        bool hasParameter,
        StreamState end,
        int runs
    )
    {
        using var model = new ScriptedModel(reply =>
            _scopes.IsEmpty ? reply.CallToolAsync("") : reply.SendAsync("Done", "stop")
        );
        await using var net = NetOf(model, hasParameter ? (string order = "all") => _scopes.Enqueue(order) : null);
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;

        var answer = await AskAsync(rooms, RoomName.Direct("ann", "helper"), "ann", "cancel 42");

        Assert.Equal((end, runs), (answer.Stream, _scopes.Count));
    }

    private TestNet NetOf(ScriptedModel model, Delegate? method = null)
    {
        var tool = AIFunctionFactory.Create(
            method ?? ((IServiceProvider services) => _scopes.Enqueue(services.GetRequiredService<object>())),
            "look"
        );
        return new(output)
        {
            Services = (_, services) =>
                services.AddScoped<object>().AddChatClient(model.NewClient()).UseFunctionInvocation(),
            With = akka => akka.WithAssistant("helper", options =>
                {
                    options.Chat = new() { Tools = [tool] };
                    options.OnAnswered = (_, answer) => Task.Run(() => _answers.Enqueue(answer));
                }),
        };
    }
}
