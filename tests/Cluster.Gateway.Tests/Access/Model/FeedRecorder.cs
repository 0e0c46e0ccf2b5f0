using System.Collections.Concurrent;
using ActorCluster.Feed;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The application's handler of the feed and of missed messages, which keeps what it gets by room. Thread-safe.
/// </summary>
internal sealed class FeedRecorder : IFeedHandler, IMissedMessageHandler
{
    private readonly ConcurrentDictionary<string, Inbox> _rooms = [];

    public Inbox Of(string label) => _rooms.GetOrAdd(label, _ => new Inbox());

    public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
    {
        Of(Addresses.LabelOf(feedEvent.Room)).Add("event", ApplicationTransport.ItemOf(feedEvent.Entry));
        return Task.CompletedTask;
    }

    public Task HandleAsync(MissedMessage missed, CancellationToken cancel)
    {
        var item = ApplicationTransport.ItemOf(missed.Message);
        item["recipient"] = missed.User;
        Of(Addresses.LabelOf(missed.Room)).Add("missed", item);
        return Task.CompletedTask;
    }
}
