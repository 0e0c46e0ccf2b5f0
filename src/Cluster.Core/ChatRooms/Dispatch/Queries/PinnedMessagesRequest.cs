using ActorCluster.ChatRooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>
/// Returns the pinned messages of a room that the caller may read and that have not expired, the newest message first.
/// </summary>
/// <param name="Room">The room's key.</param>
/// <param name="Before">Limits the result to messages before this sequence number; 0 for all.</param>
internal sealed record PinnedMessagesRequest(string Room, long Before = 0) : Request<MessagePage>(Room)
{
    public override async Task<Result<MessagePage>> HandleAsync(RequestContext context)
    {
        var room = Room!;
        var membership = await context
            .Host.MembershipAsync(room, context.Caller.User, withState: true)
            .ConfigureAwait(false);
        var (access, denied) = AccessRequest.Check(context.Caller, room, membership);
        if (denied is not null)
            return denied;

        var pinned = membership.State as PinnedMessages ?? PinnedMessages.None;
        var found = new List<SearchHit>();
        var readable = pinned.Seqs.Where(seq => access.Covers(seq) && (Before == 0 || seq < Before));
        foreach (var seq in readable.OrderDescending())
        {
            if (await context.Host.Store.ReadAsync(room, seq - 1, 1).ConfigureAwait(false) is not { } items)
                return Rejections.DatabaseUnavailable();
            if (items is [{ Event: SaidEvent { IsDeleted: false } } item] && item.Seq == seq)
                found.Add(new SearchHit(room, item));
        }
        return Result.Of(new MessagePage(found));
    }
}
