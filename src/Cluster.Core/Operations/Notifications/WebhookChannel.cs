using System.Text.Json.Nodes;
using ActorCluster.Events;

namespace ActorCluster.Notifications;

/// <summary>Posts cluster events to the operator's receiver.</summary>
internal sealed class WebhookChannel(WebhookOptions options, TimeProvider time) : IChannel
{
    public string Name => nameof(NotifyOptions.Webhook);

    public int Bit => 2;

    public string Events => options.Events;

    public async Task<string?> SendAsync(string id, IReadOnlyList<ClusterEvent> events, CancellationToken cancel)
    {
        var body = new JsonObject { ["events"] = new JsonArray([.. events.Select(ToJson)]) }.ToJsonString();
        await StandardWebhook
            .PostAsync(options.Url, [options.Secret], id, body, time.GetUtcNow(), cancel)
            .ConfigureAwait(false);
        return null;
    }

    private static JsonObject ToJson(ClusterEvent e)
    {
        var json = new JsonObject
        {
            ["id"] = e.Id,
            ["at"] = e.At,
            ["kind"] = e.Kind,
            ["node"] = e.Node,
            ["text"] = e.Text,
        };
        if (e.Change is not { } change)
            return json;
        json["code"] = change.Code;
        json["severity"] = change.Severity;
        json["state"] = change.State;
        return json;
    }
}
