using System.Text.Json.Nodes;
using StandardWebhooks;
using StandardWebhooks.Diagnostics;

namespace Moderation;

/// <summary>A webhook receiver that keeps the newest 100 messages.</summary>
internal sealed class Archive(IConfiguration configuration)
{
    private readonly StandardWebhook _webhook = new(configuration["Cluster:Webhooks:archive:Secret"]!);
    private readonly OrderedDictionary<string, string> _lines = [];

    public string[] Lines
    {
        get
        {
            lock (_lines)
                return [.. _lines.Values];
        }
    }

    public async Task<IResult> ReceiveAsync(HttpRequest request)
    {
        var body = await new StreamReader(request.Body).ReadToEndAsync();
        try
        {
            _webhook.Verify(body, request.Headers);
        }
        catch (WebhookVerificationException)
        {
            return Results.Unauthorized();
        }
        var message = JsonNode.Parse(body)!["data"]!;
        lock (_lines)
        {
            // A request that is sent again has the same id.
            _lines.TryAdd(request.Headers["webhook-id"].ToString(), $"{message["user"]}: {message["text"]}");
            if (_lines.Count > 100)
                _lines.RemoveAt(0);
        }
        return Results.NoContent();
    }
}
