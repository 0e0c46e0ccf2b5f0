using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Releases;

/// <summary>Receives a node's feed, operator notifications and pushes, and verifies signatures.</summary>
internal sealed class WebhookReceiver : IAsyncDisposable
{
    private const string Secret = "the secret of the receiver";

    private readonly ConcurrentDictionary<string, JsonObject> _requests = new();
    private readonly WebApplication _server;

    /// <param name="status">Its answer to every request.</param>
    public WebhookReceiver(int status)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        _server = builder.Build();
        _server.Run(async context =>
        {
            await NoteAsync(context.Request);
            context.Response.StatusCode = status;
        });
    }

    public string Url => _server.Urls.Single();

    /// <summary>For all types of event, one at a time, so that they arrive in order.</summary>
    public string[] FeedSettings =>
        [
            $"--Cluster:Webhooks:archive:Url={Url}/feed",
            $"--Cluster:Webhooks:archive:Secret={Secret}",
            $"--Cluster:Webhooks:archive:Events={string.Join(',', Webhooks.Types)}",
            "--Cluster:Webhooks:archive:Concurrency=1",
        ];

    public string[] NotifySettings =>
        [
            $"--Cluster:Notify:Webhook:Url={Url}/operator",
            $"--Cluster:Notify:Webhook:Secret={Secret}",
            "--Cluster:Notify:Gather=00:00:00",
        ];

    public Task StartAsync() => _server.StartAsync();

    /// <summary>The requests to <c>/feed</c> or <c>/operator</c> by their <c>webhook-id</c>.</summary>
    public List<KeyValuePair<string, JsonObject>> At(string path) =>
        [.. _requests.Where(request => (string?)request.Value["path"] == path)];

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private async Task NoteAsync(HttpRequest request)
    {
        using var reader = new StreamReader(request.Body);
        var body = await reader.ReadToEndAsync();
        var id = $"{request.Headers["webhook-id"]}";
        var signed = Encoding.UTF8.GetBytes($"{id}.{request.Headers["webhook-timestamp"]}.{body}");
        var signature = Convert.ToBase64String(HMACSHA256.HashData(Encoding.UTF8.GetBytes(Secret), signed));
        _requests[id] = new JsonObject
        {
            ["method"] = request.Method,
            ["path"] = request.Path.Value,
            ["contentType"] = request.ContentType,
            ["isSigned"] = request.Headers["webhook-signature"] == $"v1,{signature}",
            ["body"] = id.Length > 0 ? JsonNode.Parse(body) : null, // A push has no id, and is encrypted.
        };
    }
}
