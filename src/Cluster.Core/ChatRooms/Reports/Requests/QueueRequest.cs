using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Reports;

/// <summary>A page of a queue.</summary>
/// <param name="Reports">The reports, the newest first.</param>
/// <param name="Count">How many messages and members the whole queue is about.</param>
/// <param name="HasMore">Whether older ones follow.</param>
internal sealed record QueuePage(IReadOnlyList<Report> Reports, long Count, bool HasMore)
{
    /// <summary>Whether the caller is an admin, whom no signal tells of a new report.</summary>
    public bool IsOfAdmin { get; init; }

    /// <summary>
    /// The reports whose message no longer exists. They stay open, because its author may have deleted it.
    /// </summary>
    public HashSet<long> Gone { get; init; } = [];
}

/// <summary>Returns the open reports that the caller may decide, in one room or in all.</summary>
internal sealed record QueueRequest(string? Room, long Before, long Limit) : ReportsRequest<QueuePage>(Room)
{
    public override bool DependsOnAdmin => true;

    public override Rejection? Validate(Caller caller) =>
        Before < 0
            ? Rejection.OutOfRange("before", "before must be a report's id, or 0.")
            : Rejections.ValidatePageSize(Limit, 100, "reports");

    protected override async Task<Result<QueuePage>> HandleAsync(RequestContext context, ReportsFeature reports)
    {
        if (
            Room is not null
            && await AccessRequest.CheckMemberOrAdminAsync(context, Room).ConfigureAwait(false) is { } denied
        )
            return denied;
        var (caller, store) = (context.Caller, reports.Store);
        var candidates = Room is not null
            ? [Room]
            : await store
                .RoomsWithOpenAsync(caller.IsTrusted || caller.IsAdmin ? null : caller.User)
                .ConfigureAwait(false);
        var rooms = await ModeratedAsync(context, store, candidates).ConfigureAwait(false);
        var (page, count) = await store
            .OpenAsync(caller.User, rooms, Before > 0 ? Before : long.MaxValue, (int)Limit + 1)
            .ConfigureAwait(false);
        HashSet<long> gone = [];
        foreach (var ofRoom in page.Where(report => report.Item is not null).GroupBy(report => report.Room))
        {
            var current = await reports
                .Journal.ReadBySeqAsync(ofRoom.Key, ofRoom.Select(report => report.Item!.Seq))
                .ConfigureAwait(false);
            var kept = current.Where(row => row.Stored.Event is SaidEvent { IsDeleted: false }).Select(row => row.Seq);
            gone.UnionWith(ofRoom.Where(report => !kept.Contains(report.Item!.Seq)).Select(report => report.Id));
        }

        return Result.Of(
            new QueuePage([.. page.Take((int)Limit)], count, page.Count > Limit)
            {
                IsOfAdmin = caller.IsAdmin,
                Gone = gone,
            }
        );
    }
}

/// <summary>
/// Returns the newest decided reports that the caller has made, and those that were decided against them.
/// </summary>
internal sealed record DecisionsRequest() : ReportsRequest<IReadOnlyList<Report>>(Room: null)
{
    private const int ListedMax = 50;

    protected override async Task<Result<IReadOnlyList<Report>>> HandleAsync(
        RequestContext context,
        ReportsFeature reports
    ) =>
        Result.Of<IReadOnlyList<Report>>(
            await reports.Store.DecidedForAsync(context.Caller.User, ListedMax).ConfigureAwait(false)
        );
}
