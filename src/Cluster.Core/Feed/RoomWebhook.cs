using System.Collections.Immutable;
using ActorCluster.Notifications;

namespace ActorCluster.Feed;

/// <summary>Posts each event to one receiver. Thread-safe.</summary>
internal sealed class RoomWebhook(RoomWebhookOptions options) : IFeedHandler
{
    private readonly ImmutableArray<string> _types = options.Types;

    public bool Wants(FeedEvent happened) => _types.Contains(WebhookBody.TypeOf(happened));

    public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel) =>
        PostAsync(feedEvent.Id, WebhookBody.Of(feedEvent), cancel);

    public Task HandleMissedAsync(FeedEvent sent, string recipient, CancellationToken cancel) =>
        PostAsync(sent.IdFor(recipient), WebhookBody.Of(sent, recipient), cancel);

    private Task PostAsync(Guid id, string body, CancellationToken cancel) =>
        StandardWebhook.PostAsync(options.Url, options.Secrets, $"evt_{id:N}", body, DateTimeOffset.UtcNow, cancel);
}
