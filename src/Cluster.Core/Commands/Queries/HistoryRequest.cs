using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Events of a room, the oldest first.</summary>
/// <param name="Items">The events.</param>
/// <param name="Next">Where the next page in the same direction continues; 0 if this is the last.</param>
/// <param name="Head">The room's newest event.</param>
internal sealed record HistorySlice(IReadOnlyList<RoomItem> Items, long Next, long Head);

/// <summary>A page of the history that the caller may read, from the database.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="From">The page lies after this sequence number, or with <paramref name="IsBackwards"/> before it.</param>
/// <param name="IsBackwards">The direction.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record HistoryRequest(string Room, long From, bool IsBackwards, long Limit) : Request<HistorySlice>(Room)
{
    public override Rejection? Validate(Caller caller) =>
        From < 0 ? Rejection.OutOfRange(IsBackwards ? "before" : "after", "A sequence number is not negative.")
        : Rejections.UnlessLimit(Limit, caller.IsTrusted ? 1_000 : 100, "history");

    public override async Task<Result<HistorySlice>> HandleAsync(RequestContext context)
    {
        var (access, denied) = await new AccessRequest(Room!) { AlsoAfterTheEnd = true }.HandleAsync(context).ConfigureAwait(false);
        if (denied is not null) return denied;
        var last = IsBackwards ? Math.Min(From - 1, access.Head) : access.Head;
        var after = access.Clamp(IsBackwards ? last - Limit : From);
        if (await context.Host.ReadAsync(Room!, after, (int)Limit).ConfigureAwait(false) is not { } read) return Rejections.DatabaseUnavailable();
        List<RoomItem> items = [.. read.Where(item => item.Seq <= last && access.Covers(item.Seq)).Select(access.Shown)];
        var next = items.Count == 0 ? 0
            : IsBackwards ? (items[0].Seq == after + 1 && items[0].Seq > access.From ? items[0].Seq : 0)
            : items[^1].Seq < last ? items[^1].Seq : 0;
        return Result.Of(new HistorySlice(items, next, access.Head));
    }
}
