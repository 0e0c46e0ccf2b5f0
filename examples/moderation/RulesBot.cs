using ActorCluster.ChatRooms;
using ActorCluster.Feed;

namespace Moderation;

/// <summary>Runs after an event is stored, and answers "!rules" in every chat room.</summary>
internal sealed class RulesBot(IChatRooms rooms) : IFeedHandler
{
    public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
    {
        if (feedEvent is not { Conference: null, Entry: { Kind: RoomEntryKind.Said, Text: "!rules" } question })
            return;
        var answer = new ChatMessage("No links, no card numbers.") { ReplyTo = question.Seq };
        // An event may come twice. With its id as the idempotency key, the answer is posted once.
        await rooms.PostSystemMessageAsync(feedEvent.Room, answer, once: feedEvent.Id, cancel);
    }
}
