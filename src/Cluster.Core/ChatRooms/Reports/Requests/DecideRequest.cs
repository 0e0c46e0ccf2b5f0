using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;

namespace ActorCluster.Reports;

/// <summary>
/// Decides an open report. The decision is stored first, so that it is carried out whatever happens then.
/// </summary>
internal sealed record DecideRequest(long Report, ReportDecision Decision) : ReportsRequest<Nothing>(Room: null)
{
    /// <summary>It does not tell a report's subject or another tenant whether the report exists.</summary>
    private static readonly Rejection s_notFound = new(
        "NotFound",
        "There is no such open report; somebody may have decided it."
    );

    public override RateCost Cost => RateCost.Change;

    public override Rejection? Validate(Caller caller) =>
        Decision switch
        {
            { Removes: false } and ({ Since: not null } or { Until: not null }) => Rejection.Invalid(
                "decision",
                "since and until apply only to a removal."
            ),
            { Since: { } since, Until: { } until } when since > until => Rejection.Invalid(
                "decision",
                "since is later than until."
            ),
            _ => ValidateReason(Decision.Reason, least: 0),
        };

    protected override async Task<Result<Nothing>> HandleAsync(RequestContext context, ReportsFeature reports)
    {
        var (moderator, store) = (context.Caller.User, reports.Store);
        if (await store.FindAsync(Report).ConfigureAwait(false) is not { } report)
            return s_notFound;
        var rooms = await ModeratedAsync(context, store, [report.Room]).ConfigureAwait(false);
        if (!await store.IsVisibleAsync(Report, moderator, rooms).ConfigureAwait(false))
            return s_notFound;
        if (report.Decision is not null)
            return IsRepeatOf(report, moderator) ? default(Result<Nothing>) : s_notFound;
        if (await FindObstacleAsync(report, moderator, rooms, store).ConfigureAwait(false) is { } obstacle)
            return NotAllowed(obstacle);
        if (
            Decision is { Bans: true, Removes: false }
            && await reports.Journal.Catalog.FindAsync(report.Room).ConfigureAwait(false) is []
        )
            return NotAllowed("The room has been deleted. With a removal, the ban applies in the user's other rooms.");

        report = report with { Decision = Decision with { Reason = Decision.Reason.Trim() }, Moderator = moderator };
        var after = 0L;
        if (Decision.Removes)
            (rooms, after) = await PlanRemovalAsync(context, reports, report).ConfigureAwait(false);
        var bans = Decision.Bans ? await BannableAsync(report.User, moderator, rooms, store).ConfigureAwait(false) : [];
        var work = new DecisionWork([.. rooms.Keys], bans, after);
        var closed = await store
            .DecideAsync(report, Decision.Bans || Decision.Removes ? work.Rooms : [], work)
            .ConfigureAwait(false);
        if (closed.Count == 0)
            return await store.FindAsync(Report).ConfigureAwait(false) is { } other && IsRepeatOf(other, moderator)
                ? default(Result<Nothing>)
                : s_notFound;

        foreach (
            var user in closed.Select(one => one.Reporter).Append(Decision.IsDismissal ? "" : report.User).Except([""])
        )
            context.Host.NotifyRoomsChanged(user);
        await NotifyModeratorsAsync(context, store, closed.Select(one => one.Room), report.User).ConfigureAwait(false);
        if (Decision is { IsDismissal: false, Removes: false })
            await CarryOutAsync(reports.Enforcer, report, work).ConfigureAwait(false);
        return default;
    }

    private static async Task CarryOutAsync(Enforcer enforcer, Report report, DecisionWork work)
    {
        try
        {
            await enforcer.CarryOutAsync(report, work, CancellationToken.None).ConfigureAwait(false);
        }
        catch (ChatRoomException cause)
        {
            throw new CallFailedException(
                CallFailure.Timeout,
                $"The decision is stored, and will be carried out. {cause.Message}",
                cause
            );
        }
    }

    private bool IsRepeatOf(Report decided, string moderator) =>
        decided.Moderator == moderator
        && decided.Decision is { } stored
        && (stored.Deletes, stored.Bans, stored.Removes, stored.Reason)
            == (Decision.Deletes, Decision.Bans, Decision.Removes, Decision.Reason.Trim());

    /// <summary>Returns the rooms in which a moderator may ban a user, by the rule of the room's own action.</summary>
    private static async Task<HashSet<string>> BannableAsync(
        string user,
        string moderator,
        ModeratedRooms rooms,
        ReportStore store
    )
    {
        var own = await store.ModeratorRolesAsync(moderator, rooms.Keys).ConfigureAwait(false);
        var theirs = await store.ModeratorRolesAsync(user, rooms.Keys).ConfigureAwait(false);
        return
        [
            .. from room in rooms.Keys
            where RoomKey.KindOf(room) != RoomKind.Direct
            where rooms[room] || theirs.GetValueOrDefault(room) <= own.GetValueOrDefault(room)
            select room,
        ];
    }

    private async Task<string?> FindObstacleAsync(
        Report report,
        string moderator,
        ModeratedRooms room,
        ReportStore store
    )
    {
        if (Decision.Deletes && report.Item is null)
            return "This report is of a user, so it has no message to delete.";
        if (
            !Decision.Bans
            || (await BannableAsync(report.User, moderator, room, store).ConfigureAwait(false)).Count > 0
        )
            return null;
        if (RoomKey.KindOf(report.Room) != RoomKind.Direct)
            return "Only another owner or an admin can ban an owner.";
        return Decision.Removes
            ? null
            : "A direct conversation has no bans. With a removal, the ban applies in the user's other rooms.";
    }

    private async Task<(ModeratedRooms Rooms, long After)> PlanRemovalAsync(
        RequestContext context,
        ReportsFeature reports,
        Report report
    )
    {
        if (!await reports.Searches.WaitAsync(TimeSpan.Zero).ConfigureAwait(false))
            throw new CallFailedException(CallFailure.Busy, "Other removals are being prepared; try again.");
        try
        {
            var (found, after) = await reports.Enforcer.FindRoomsAsync(report.User, Decision).ConfigureAwait(false);
            found.Add(report.Room);
            return (await ModeratedAsync(context, reports.Store, found).ConfigureAwait(false), after);
        }
        finally
        {
            reports.Searches.Release();
        }
    }
}
