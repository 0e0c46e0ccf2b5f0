using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The application's handler of the feed and of missed messages, which keeps what it gets by room. Thread-safe.
/// </summary>
internal sealed class FeedRecorder : IFeedHandler, IMissedMessageHandler, INoticeHandler
{
    private readonly ConcurrentDictionary<string, Inbox> _rooms = [];

    public Inbox Of(string label) => _rooms.GetOrAdd(label, _ => new Inbox());

    public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
    {
        Of(Addresses.LabelOf(feedEvent.Room)).Add("event", ApplicationTransport.ItemOf(feedEvent.Entry));
        return Task.CompletedTask;
    }

    public Task HandleAsync(MissedMessage missed, CancellationToken cancel) =>
        Add(missed.Room, missed.Message, "recipient", missed.User);

    public Task HandleAsync(UnreadNotice notice, CancellationToken cancel) =>
        Add(notice.Room.Room, notice.Message, "notified", notice.User);

    private Task Add(string room, RoomEntry message, string field, string user)
    {
        var item = ApplicationTransport.ItemOf(message);
        item[field] = user;
        Of(Addresses.LabelOf(room)).Add(field, item);
        return Task.CompletedTask;
    }
}
