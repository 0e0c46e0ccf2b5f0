using System.Collections.Concurrent;
using ActorCluster.Feed;

namespace ActorCluster.Tests.Feed;

/// <summary>The texts that have reached a feed handler.</summary>
internal sealed class FeedLog : ConcurrentQueue<string>
{
    public Task HasAsync(string text) =>
        TestCluster.UntilAsync($"the feed brings '{text}'", () => this.AsEnumerable(), found => found.Contains(text));

    internal sealed class Handler(FeedLog log) : IFeedHandler
    {
        public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            if (feedEvent.Entry.Text.Length > 0)
                log.Enqueue(feedEvent.Entry.Text);
            return Task.CompletedTask;
        }
    }
}
