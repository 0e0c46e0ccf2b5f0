using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.AI;
using ActorCluster.ChatRooms;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.AI;
using Xunit.Abstractions;
using static ActorCluster.Tests.Assistants.Questions;

namespace ActorCluster.Tests.Assistants;

/// <summary>Each question is the script of its answer: steps between spaces, and rounds between slashes.</summary>
public sealed class ModelHabitTests(ITestOutputHelper output)
{
    private static readonly TimeSpan s_silence = TimeSpan.FromSeconds(8);

    private static readonly (string Script, string Text, string Cause)[] s_common =
    [
        ("think Yes stop", "Yes", ""),
        ("Look tool/tool/Shipped stop", "Look\n\nShipped", ""),
        ("tool/Slow stop", "Slow", ""),
        ("tool/Cut", "Cut", "without a finish reason"),
        ("tool/", "", "without a finish reason"),
        ("Look tool/stop", "Look", "without the text"),
        ("tool/Cut length", "Cut", "length"),
        ("think stop", "", "without the text"),
        ("Uninvoked tool", "Uninvoked", "UseFunctionInvocation"),
        ("call length", "", "length"),
        ("call", "", "without a finish reason"),
        ("Cut error", "Cut", "The model"),
    ];

    private static readonly (string Script, string Text, string Cause)[] s_ofOpenAi =
    [
        ("half", "", "arguments"),
        ("Half error stop", "Half", "an error in its stream"),
        ("bare/Yes stop", "Yes", ""),
        ("call content_filter", "", "content_filter"),
        ("refuse stop", "I cannot.", "refused"),
        ("azure Yes azure stop", "Yes", ""),
        ("azure Cut content_filter", "Cut", "content_filter"),
    ];

    [Theory]
    [InlineData("OpenAI")]
    [InlineData("Azure")]
    [InlineData("Ollama")]
    public async Task Only_a_whole_last_round_completes_an_answer_and_tools_know_who_asks(string provider)
    {
        var isOllama = provider == "Ollama";
        using var model = new ScriptedModel(async reply =>
        {
            // A tool's result is the rest of the script.
            var round = reply.Question.Split('|')[1].Split('/')[0];
            foreach (var step in round.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                await (isOllama ? PlayOllamaAsync(reply, step) : PlayOpenAiAsync(reply, step));
        });
        var plain = provider switch
        {
            "Ollama" => model.NewOllamaClient(),
            "Azure" => model.NewAzureClient(),
            _ => model.NewClient(),
        };
        using var invoking = new FunctionInvokingChatClient(plain);
        ConcurrentDictionary<Guid, int> toolCalls = [];
        ConcurrentDictionary<string, AssistantAnswer> reports = [];
        ConcurrentDictionary<string, Activity?> spans = [];
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "ActorCluster",
            Sample = (ref asked) =>
                asked.Name == "process assistant-answer" ? ActivitySamplingResult.AllData : ActivitySamplingResult.None,
        };
        ActivitySource.AddActivityListener(listener);
        await using var net = new TestNet(output) { With = akka => akka.WithAssistant("helper", options =>
                {
                    options.Client = _ => AssistantQuestion.Current!.User == "Uninvoked tool" ? plain : invoking;
                    options.Chat = new() { Tools = [AIFunctionFactory.Create(LookUpAsync, "look")] };
                    options.Silence = s_silence;
                    options.OnAnswered = (_, answer) =>
                    {
                        spans[answer.Question.User] = Activity.Current;
                        return Task.FromResult(reports[answer.Question.User] = answer);
                    };
                }) };
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        var cases = isOllama ? s_common : [.. s_common, .. s_ofOpenAi];

        var answers = await Task.WhenAll(
            cases.Select(one => AskAsync(rooms, RoomName.Direct(one.Script, "helper"), one.Script, $"|{one.Script}|"))
        );

        await TestCluster.UntilAsync("all are reported", () => reports.Count == cases.Length);
        foreach (var ((script, text, cause), answer) in cases.Zip(answers))
        {
            var state = cause.Length == 0 ? StreamState.Complete : StreamState.Interrupted;
            Assert.Equal((script, text, state), (script, answer.Text, answer.Stream));
            Assert.Contains(cause, reports[script].Cause, StringComparison.Ordinal);
            Assert.Equal(script.Count('/'), toolCalls.GetValueOrDefault(reports[script].Question.Key));
            var line = $"{reports[script].Question.Key} is interrupted. {reports[script].Cause}";
            Assert.Equal(cause.Length > 0, net.Notes.Any(note => note.Contains(line, StringComparison.Ordinal)));
            Assert.Equal(cause.Length > 0, spans[script]!.Status == ActivityStatusCode.Error);
        }
        Assert.True(reports["Look tool/tool/Shipped stop"].Usage is { InputTokenCount: 21, OutputTokenCount: 6 });
        string[] tags = ["gen_ai.agent.id", "gen_ai.usage.input_tokens", "gen_ai.usage.output_tokens"];
        Assert.Equal(["helper", 21L, 6L], tags.Select(spans["Look tool/tool/Shipped stop"]!.GetTagItem));

        async Task<string> LookUpAsync()
        {
            var question = AssistantQuestion.Current!;
            if (question.User == "tool/Slow stop")
                await Task.Delay(s_silence * 1.1);
            return $"|{question.User.Split('/')[toolCalls.AddOrUpdate(question.Key, 1, (_, calls) => calls + 1)]}|";
        }
    }

    [Fact]
    public async Task Two_messages_of_one_response_are_two_paragraphs()
    {
        using var model = new ScriptedModel(_ => Task.CompletedTask);
        ChatResponseUpdate[] updates =
        [
            new(ChatRole.Assistant, "order 1") { ResponseId = "r", MessageId = "a" },
            new(ChatRole.Assistant, "2") { ResponseId = "r", MessageId = "a" },
            new() { ResponseId = "r" },
            new(ChatRole.Assistant, "3 parcels")
            {
                ResponseId = "r",
                MessageId = "b",
                FinishReason = ChatFinishReason.Stop,
            },
        ];
        using var client = model.NewClient().AsBuilder().Use(null, (_, _, _, _) => updates.ToAsyncEnumerable()).Build();
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithAssistant("helper", options => options.Client = _ => client),
        };
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;

        Assert.Equal(
            "order 12\n\n3 parcels",
            (await AskAsync(rooms, RoomName.Direct("ann", "helper"), "ann", "hi")).Text
        );
    }

    private static async Task PlayOpenAiAsync(ScriptedModel.Reply reply, string step)
    {
        await (
            step switch
            {
                "think" => reply.SendDeltaAsync("""{"reasoning_content":"Hm"}"""),
                "refuse" => reply.SendDeltaAsync("""{"refusal":"I cannot."}"""),
                "tool" => reply.CallToolAsync(),
                "call" => reply.CallToolAsync(finish: null),
                "half" => reply.CallToolAsync("{"),
                "bare" => reply.CallToolAsync(""),
                "azure" => reply.WriteAsync(
                    """data: {"id":"","object":"","created":0,"choices":[],"prompt_filter_results":[]}""" + "\n\n"
                ),
                "error" => reply.WriteAsync("""data: {"error":{"message":"overloaded"}}""" + "\n\n"),
                "stop" or "length" or "content_filter" => reply.SendDeltaAsync("{}", step),
                _ => reply.SendAsync(step),
            }
        );
        for (var totals = 0; totals < 2 && step is "tool" or "stop"; totals++)
            await reply.SendChunkAsync(""" "choices":[],"usage":{"prompt_tokens":7,"completion_tokens":2} """);
    }

    private static async Task PlayOllamaAsync(ScriptedModel.Reply reply, string step)
    {
        var fields = step switch
        {
            "think" => """ "content":"","thinking":"Hm" """,
            "tool" or "call" => """ "content":"","tool_calls":[{"function":{"name":"look","arguments":{}}}] """,
            "stop" or "length" => """ "content":"" """,
            _ => $""" "content":"{step}" """,
        };
        var done = step is "stop" or "length"
            ? $"""true,"done_reason":"{step}","prompt_eval_count":7,"eval_count":2"""
            : "false";
        var line =
            step == "error"
                ? """{"error":"overloaded"}"""
                : $$"""{"model":"scripted","message":{"role":"assistant",{{fields}}},"done":{{done}}}""";
        await reply.WriteAsync(line + "\n");
        if (step == "tool")
            await PlayOllamaAsync(reply, "stop");
    }
}
