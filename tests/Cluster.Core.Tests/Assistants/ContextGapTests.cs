using System.Text.Json;
using System.Threading.Channels;
using ActorCluster.AI;
using ActorCluster.ChatRooms;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;
using static ActorCluster.Tests.Assistants.Questions;

namespace ActorCluster.Tests.Assistants;

/// <summary>The model gets what a question refers to, or is told that it is missing.</summary>
public sealed class ContextGapTests(ITestOutputHelper output, ContextGapTests.Site site)
    : IClassFixture<ContextGapTests.Site>,
        IAsyncLifetime
{
    private readonly string _room = $"shop{Guid.NewGuid():n}";
    private readonly ScriptedModel _model = site.Model;
    private readonly IChatRooms _rooms = site.Rooms;

    private string Prompt => site.Prompt;

    public async Task InitializeAsync()
    {
        _model.Prompts.Clear();
        foreach (var user in (string[])["ann", "bob", "helper", "sage"])
            await _rooms.JoinAsync(_room, user);
    }

    public Task DisposeAsync()
    {
        output.WriteLine(string.Join('\n', site.Notes));
        return Task.CompletedTask;
    }

    [Fact]
    public async Task An_open_stopped_deleted_or_textless_message_is_named_as_such()
    {
        var pieces = Channel.CreateUnbounded<string>();
        var opened = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        var writing = _rooms.StreamAsync(
            _room,
            "bob",
            pieces.Reader.ReadAllAsync(),
            new() { Opened = opened.SetResult }
        );
        var log = await opened.Task.WaitAsync(TestCluster.DefaultTimeout);

        await ExpectAsync("still being written", log);
        await _rooms.StopMessageAsync(_room, "bob", log);
        pieces.Writer.Complete();
        await writing;
        await ExpectAsync("broke off", log);
        await _rooms.DeleteAsync(_room, "bob", log);
        await ExpectAsync("refers to is not available", log);
        var card = await _rooms.SendAsync(_room, "bob", new("") { Type = "order", Data = JsonElement.Parse("42") });
        await ExpectAsync("data, not included", card.Seq);
    }

    [Fact]
    public async Task A_shorter_prompt_keeps_the_message_that_is_answered_unless_that_is_rejected()
    {
        var root = await SayAsync("orders");
        var first = await SayAsync("order 1", root);
        var poison = await SayAsync("poison", root);
        for (var order = 2; order < 8; order++)
            await SayAsync($"order {order}", root);

        await ExpectAsync("> order 1", root, first);
        await ExpectAsync("refers to is not available", root, poison);
    }

    [Fact]
    public async Task A_second_assistant_gets_the_context_of_the_first_question_beyond_deleted_messages()
    {
        await SayAsync("42 broke");
        for (var i = 0; i < 30; i++)
            await _rooms.DeleteAsync(_room, "bob", await SayAsync("spam"));

        await ExpectAsync("42 broke", (await AskAsync(_rooms, _room, "ann", "@sage why?")).Of);
    }

    [Fact]
    public async Task A_person_who_is_asked_in_the_thread_of_an_assistant_answers_the_asker()
    {
        var root = (await _rooms.SayAsync(_room, "helper", "Today's report")).Seq;
        await _rooms.SendAsync(_room, "ann", new("@bob can you?") { ReplyTo = root });
        await SayAsync("yes", root);

        await ExpectAsync("bob: yes\n\nann: @helper", root);
        Assert.Single(_model.Prompts);
    }

    [Fact]
    public async Task A_prompt_sign_in_code_is_no_quotation()
    {
        var answer = await AskAsync(_rooms, _room, "ann", "```\n> npm run build```\n@helper why?");

        Assert.Equal(StreamState.Complete, answer.Stream);
    }

    [Fact]
    public async Task A_deleted_answer_is_named_as_such_and_a_progress_message_is_no_answer()
    {
        var answer = await AskAsync(_rooms, _room, "ann", "@helper refund");
        await _rooms.SendAsync(_room, "helper", new("Working") { ReplyTo = answer.Of, Answers = answer.Of });
        await _rooms.DeleteAsync(_room, "helper", answer.Seq);

        await ExpectAsync("answer is not available", thread: 0);
    }

    private async Task<long> SayAsync(string text, long thread = 0) =>
        (await _rooms.SendAsync(_room, "bob", new(text) { ReplyTo = thread })).Seq;

    private async Task ExpectAsync(string part, long thread, long answers = 0)
    {
        await AskAsync(_rooms, _room, "ann", new ChatMessage("@helper this?") { ReplyTo = thread, Answers = answers });
        Assert.Contains(part, Prompt, StringComparison.Ordinal);
    }

    /// <summary>One node with two assistants.</summary>
    public sealed class Site : IAsyncLifetime
    {
        private readonly TestCluster _cluster;

        public Site()
        {
            Model = new(reply =>
                Prompt.Contains("poison", StringComparison.Ordinal)
                    ? Task.FromResult(reply.Response.StatusCode = 400)
                    : reply.SendAsync("so", "stop")
            );
            _cluster = new()
            {
                Services = (_, services) => services.AddSingleton(Model.NewClient()),
                With = akka => akka.WithAssistant("helper").WithAssistant("sage"),
            };
        }

        public IChatRooms Rooms { get; private set; } = null!;

        public IEnumerable<string> Notes => _cluster.Notes;

        public string Prompt => string.Join('\n', Model.Prompts.Last());

        internal ScriptedModel Model { get; }

        public async Task InitializeAsync() => Rooms = (await _cluster.StartInOrderAsync("one"))[0].Rooms;

        public async Task DisposeAsync()
        {
            await _cluster.DisposeAsync();
            Model.Dispose();
        }
    }
}
