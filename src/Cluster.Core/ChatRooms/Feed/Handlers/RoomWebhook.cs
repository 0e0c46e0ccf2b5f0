using System.Collections.Immutable;
using ActorCluster.Notifications;

namespace ActorCluster.Feed;

/// <summary>A feed handler that posts each event to one webhook receiver. Thread-safe.</summary>
internal sealed class RoomWebhook(RoomWebhookOptions options) : IFeedHandler
{
    private readonly ImmutableArray<string> _types = options.Types;

    public bool Wants(FeedEvent feedEvent) => _types.Contains(WebhookBody.TypeOf(feedEvent));

    public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel) =>
        PostAsync(feedEvent.Id, WebhookBody.Build(feedEvent), cancel);

    public Task HandleMissedAsync(FeedEvent message, string recipient, CancellationToken cancel) =>
        PostAsync(message.IdFor(recipient), WebhookBody.Build(message, recipient), cancel);

    public Task HandleNoticeAsync(FeedEvent message, UnreadNotice notice, CancellationToken cancel) =>
        PostAsync(notice.Id, WebhookBody.Build(message, notice.User, notice.Room), cancel);

    public Task PostAsync(Guid id, string body, CancellationToken cancel) =>
        StandardWebhook.PostAsync(options.Url, options.Secrets, $"evt_{id:N}", body, DateTimeOffset.UtcNow, cancel);
}
