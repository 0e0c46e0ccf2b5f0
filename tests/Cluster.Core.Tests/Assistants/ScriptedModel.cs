using System.ClientModel;
using System.ClientModel.Primitives;
using System.Collections.Concurrent;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.AI;
using OpenAI;

namespace ActorCluster.Tests.Assistants;

/// <summary>
/// A server on loopback that speaks to the real clients of OpenAI, Azure OpenAI and Ollama. No model is behind it.
/// </summary>
internal sealed class ScriptedModel : IDisposable
{
    private readonly string _url = $"http://127.0.0.1:{TestPorts.Next()}/";
    private readonly HttpListener _listener = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    public ScriptedModel(Func<Reply, Task> script)
    {
        _listener.Prefixes.Add(_url);
        _listener.Start();
        _ = Task.Run(async () =>
        {
            while (true)
                _ = AnswerAsync(await _listener.GetContextAsync(), script);
        });
    }

    /// <summary>Each request's messages, as lines of role and content.</summary>
    public ConcurrentQueue<string[]> Prompts { get; } = [];

    /// <summary>Without retries of its own, so that ours can be counted.</summary>
    public IChatClient NewClient() => new OpenAIClient(
            new ApiKeyCredential("none"),
            new()
            {
                Endpoint = new Uri(_url),
                RetryPolicy = new ClientRetryPolicy(0),
                Transport = new HttpClientPipelineTransport(_http),
            }
        ).GetChatClient("scripted").AsIChatClient();

    public IChatClient NewAzureClient()
    {
        var options = new Azure.AI.OpenAI.AzureOpenAIClientOptions
        {
            Transport = new HttpClientPipelineTransport(_http),
        };
        var client = new Azure.AI.OpenAI.AzureOpenAIClient(new Uri(_url), new ApiKeyCredential("none"), options);
        return client.GetChatClient("scripted").AsIChatClient();
    }

    public IChatClient NewOllamaClient()
    {
        _http.BaseAddress = new Uri(_url);

        // The tests run without reflection-based JSON by default.
        var client = new OllamaSharp.OllamaApiClient(_http, "scripted");
        client.OutgoingJsonSerializerOptions.TypeInfoResolver = new DefaultJsonTypeInfoResolver();
        client.IncomingJsonSerializerOptions.TypeInfoResolver = new DefaultJsonTypeInfoResolver();
        return client;
    }

    public void Dispose()
    {
        _listener.Abort();
        _http.Dispose();
    }

    private async Task AnswerAsync(HttpListenerContext context, Func<Reply, Task> script)
    {
        string[] prompt =
        [
            .. (await JsonNode.ParseAsync(context.Request.InputStream))!["messages"]!
                .AsArray()
                .Select(sent => $"{sent!["role"]}: {sent["content"]}"),
        ];
        Prompts.Enqueue(prompt);
        context.Response.ContentType = "text/event-stream";
        await script(new Reply(context.Response, prompt[^1], Prompts.Count(earlier => earlier[^1] == prompt[^1])));
        context.Response.Close();
    }

    /// <param name="Response">Has not begun.</param>
    /// <param name="Question">The last line of the prompt.</param>
    /// <param name="Number">How often it was asked.</param>
    internal sealed record Reply(HttpListenerResponse Response, string Question, int Number)
    {
        public async Task SendAsync(string text, string? finish = null)
        {
            await SendDeltaAsync(new JsonObject { ["content"] = text }.ToJsonString(), finish);
            if (finish is not null)
                await WriteAsync("data: [DONE]\n\n");
        }

        public Task SendDeltaAsync(string delta, string? finish = null) =>
            SendChunkAsync(
                $$"""
                "choices":[{"index":0,"delta":{{delta}},"finish_reason":{{(
                    finish is null ? "null" : $"\"{finish}\""
                )}}}]
                """
            );

        public Task CallToolAsync(string arguments = "{}", string? finish = "tool_calls") =>
            SendDeltaAsync(
                $$$"""{"tool_calls":[{"index":0,"id":"{{{Guid.NewGuid()}}}","function":{"name":"look","arguments":"{{{arguments}}}"}}]}""",
                finish
            );

        public Task SendChunkAsync(string fields) =>
            WriteAsync($$"""data: {"id":"1","object":"chat.completion.chunk","created":1,{{fields}}}""" + "\n\n");

        public async Task WriteAsync(string text)
        {
            await Response.OutputStream.WriteAsync(Encoding.UTF8.GetBytes(text));
            await Response.OutputStream.FlushAsync();
        }
    }
}
