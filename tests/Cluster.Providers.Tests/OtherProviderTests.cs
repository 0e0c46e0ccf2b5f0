using System.Net;
using System.Text;
using ActorCluster.AI;
using Microsoft.Extensions.AI;
using Xunit.Abstractions;
using static ActorCluster.Tests.Assistants.Questions;

namespace ActorCluster.Tests.Assistants;

/// <summary>The own clients of Anthropic and Google, against scripted responses. No model is behind them.</summary>
[Trait(Needs.Name, Needs.Program)]
public sealed class OtherProviderTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_message_that_a_provider_rejects_in_its_own_way_spoils_no_later_answer()
    {
        var assistants = new Dictionary<string, IChatClient>
        {
            ["claude"] = Claude(prompt => IsPoisoned(prompt) ? Error(413) : Events(ClaudeSays("end_turn"))),
            ["gemini"] = Gemini(prompt => IsPoisoned(prompt) ? Error(400) : Events(GeminiSays)),
            ["blocking"] = Gemini(prompt =>
                Events(IsPoisoned(prompt) ? """data: {"promptFeedback":{"blockReason":"SAFETY"}}""" : GeminiSays)
            ),
            ["pausing"] = Claude(_ => Events(ClaudeSays("pause_turn"))),
        };
        await using var net = new TestCluster(output)
        {
            With = akka =>
            {
                foreach (var (user, client) in assistants)
                    akka.WithAssistant(user, options => (options.Client, options.Calls) = (_ => client, 1));
            },
        };
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;

        var answers = await Task.WhenAll(assistants.Keys.Select(AskAfterPoisonAsync));

        Assert.Equal(["so Complete", "so Complete", "so Complete", "so Interrupted"], answers);

        async Task<string> AskAfterPoisonAsync(string assistant)
        {
            foreach (var user in (string[])["ann", "eve", assistant])
                await rooms.JoinAsync(assistant, user);
            await rooms.SayAsync(assistant, "eve", "poison");
            var answer = await AskAsync(rooms, assistant, "ann", $"@{assistant} hours?");
            return $"{answer.Text} {answer.Stream}";
        }
    }

    private static string GeminiSays =>
        """data: {"candidates":[{"content":{"role":"model","parts":[{"text":"so"}]},"finishReason":"STOP"}]}""";

    private static string ClaudeSays(string stopReason) =>
        $$$$"""
            event: message_start
            data: {"type":"message_start","message":{"id":"m","type":"message","role":"assistant","model":"scripted",
            data: "content":[],"usage":{"input_tokens":1,"output_tokens":1}}}

            event: content_block_delta
            data: {"type":"content_block_delta","index":0,"delta":{"type":"text_delta","text":"so"}}

            event: message_delta
            data: {"type":"message_delta","delta":{"stop_reason":"{{{{stopReason}}}}"},"usage":{"output_tokens":1}}

            event: message_stop
            data: {"type":"message_stop"}
            """;

    private static bool IsPoisoned(string prompt) => prompt.Contains("poison", StringComparison.Ordinal);

    private static HttpResponseMessage Events(string events) =>
        new() { Content = new StringContent(events + "\n\n", Encoding.UTF8, "text/event-stream") };

    private static HttpResponseMessage Error(int status) =>
        new((HttpStatusCode)status) { Content = new StringContent("""{"error":{"message":"No."}}""") };

    private static IChatClient Claude(Func<string, HttpResponseMessage> script) =>
        new Anthropic.AnthropicClient
        {
            ApiKey = "none",
            BaseUrl = "http://127.0.0.1:1",
            HttpClient = new(new Scripted(script)),
        }.AsIChatClient("scripted");

    private static IChatClient Gemini(Func<string, HttpResponseMessage> script) =>
        new Google.GenAI.Client(
            apiKey: "none",
            httpOptions: new() { BaseUrl = "http://127.0.0.1:1" },
            clientOptions: new() { HttpClientFactory = () => new(new Scripted(script)) }
        ).AsIChatClient("scripted");

    private sealed class Scripted(Func<string, HttpResponseMessage> script) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => script(await request.Content!.ReadAsStringAsync(cancellationToken));
    }
}
