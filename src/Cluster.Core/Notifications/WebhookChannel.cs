using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Events;
using ActorCluster.Membership;

namespace ActorCluster.Notifications;

/// <summary>Signed as Standard Webhooks has it, so that receivers can use its libraries.</summary>
internal sealed class WebhookChannel(WebhookOptions options, TimeProvider time) : IChannel
{
    public string Name => nameof(NotifyOptions.Webhook);

    public int Bit => 2;

    public string Events => options.Events;

    public async Task<string?> SendAsync(string id, IReadOnlyList<ClusterEvent> events, CancellationToken cancel)
    {
        var told = events.Select(e => new JsonObject { ["id"] = e.Id, ["at"] = e.At, ["kind"] = e.Kind, ["node"] = e.Node, ["text"] = e.Text });
        var (body, now) = (new JsonObject { ["events"] = new JsonArray([.. told]) }.ToJsonString(), time.GetUtcNow().ToUnixTimeSeconds());
        var signature = HMACSHA256.HashData(options.Key, Encoding.UTF8.GetBytes($"{id}.{now}.{body}"));
        using var request = new HttpRequestMessage(HttpMethod.Post, options.Url)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
            Headers = { { "webhook-id", id }, { "webhook-timestamp", $"{now}" }, { "webhook-signature", $"v1,{Convert.ToBase64String(signature)}" } },
        };
        using var answer = await WitnessCall.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel).ConfigureAwait(false);
        if (!answer.IsSuccessStatusCode) throw new HttpRequestException($"The receiver answers with {(int)answer.StatusCode}.");
        return null;
    }
}
