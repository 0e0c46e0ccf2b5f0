using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>Reads a page of a room's history from the database, limited to what the caller may read.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="From">
/// The page lies after this sequence number, or with <paramref name="IsBackwards"/> before it.
/// </param>
/// <param name="IsBackwards">Whether the caller pages towards older events.</param>
/// <param name="Limit">The size of the page.</param>
internal sealed record HistoryRequest(string Room, long From, bool IsBackwards, long Limit)
    : Request<HistorySlice>(Room)
{
    /// <summary>Whether to return only messages. Other events then do not count against the limit.</summary>
    public bool OnlyMessages { get; init; }

    public override Rejection? Validate(Caller caller) =>
        From < 0
            ? Rejection.OutOfRange(IsBackwards ? "before" : "after", "A sequence number must not be negative.")
            : Rejections.ValidatePageSize(Limit, caller.IsTrusted ? 1_000 : 100, "history");

    public override async Task<Result<HistorySlice>> HandleAsync(RequestContext context)
    {
        var (access, denied) = await new AccessRequest(Room!) { AlsoAfterTheEnd = true }
            .HandleAsync(context)
            .ConfigureAwait(false);
        if (denied is not null)
            return denied;
        var range = new HistoryRange(access, From, IsBackwards, (int)Limit);
        if (OnlyMessages)
            return await range.MessagesAsync(context.Host.Store, Room!).ConfigureAwait(false);
        return await context.Host.Store.ReadAsync(Room!, range.After, range.Limit).ConfigureAwait(false) is { } read
            ? Result.Of(range.SliceOf(read))
            : Rejections.DatabaseUnavailable();
    }
}
