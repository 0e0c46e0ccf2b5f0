using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>Returns how far a room's members have read; nothing if it is too large for receipts.</summary>
internal sealed record ReceiptsRequest(string Room) : Request<IReadOnlyList<ReadReceipt>>(Room)
{
    public override async Task<Result<IReadOnlyList<ReadReceipt>>> HandleAsync(RequestContext context)
    {
        var membership = await context.Host.MembershipAsync(Room!, context.Caller.User).ConfigureAwait(false);
        if (AccessRequest.Check(context.Caller, Room!, membership).Rejection is { } denied)
            return denied;
        if (!context.Host.Inbox.Receipts)
            return new ChatRooms.Rejection(
                nameof(RoomRefusal.NotAllowed),
                "This server has no read receipts (Cluster:Inbox:Receipts)."
            );
        var receipts =
            membership.Members > ReadReceipt.MembersMax
                ? []
                : await context.Host.Store.ReceiptsAsync(Room!).ConfigureAwait(false);
        if (receipts is null || await Blockers.OfCallerAsync(context).ConfigureAwait(false) is not { } blockers)
            return Rejections.DatabaseUnavailable();
        return Result.Of<IReadOnlyList<ReadReceipt>>([.. receipts.Where(receipt => !blockers.Contains(receipt.User))]);
    }
}
