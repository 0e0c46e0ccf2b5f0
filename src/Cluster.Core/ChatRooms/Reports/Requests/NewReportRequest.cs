using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Reports;

/// <summary>Reports the message <c>Seq</c> or, if that is 0, the member <c>Whom</c>. Returns the report's id.</summary>
internal sealed record NewReportRequest(string Room, long Seq, string Whom, string Reason) : ReportsRequest<long>(Room)
{
    public override RateCost Cost => RateCost.Change;

    public override Rejection? Validate(Caller caller) =>
        (Seq > 0 ? Whom is "" : ChatNames.IsUser(Whom))
            ? ValidateReason(Reason, least: 1)
            : Rejection.Invalid(
                Whom is "" ? "seq" : "whom",
                "A report needs either a message's seq, or a user's id as whom."
            );

    protected override async Task<Result<long>> HandleAsync(RequestContext context, ReportsFeature reports)
    {
        var (room, reporter) = (Room!, context.Caller.User);
        var access = RoomAccess.Of(await context.Host.MembershipAsync(room, reporter).ConfigureAwait(false));
        if (!access.IsMember)
            return Rejections.Of(RoomRefusal.NotInRoom, room);
        RoomItem? copy = null;
        if (Seq > 0)
        {
            if (
                !access.Covers(Seq)
                || await reports.Journal.FindAsync(room, Seq).ConfigureAwait(false)
                    is not { Event: SaidEvent { IsDeleted: false } message } stored
            )
                return Rejections.Of(RoomRefusal.NoSuchMessage, room);
            copy = (stored with { Event = message with { Reactions = [] } }).ToItem(Seq);
        }
        else if ((await context.Host.MembershipAsync(room, Whom).ConfigureAwait(false)).JoinedSeq == 0)
        {
            return Rejections.Of(RoomRefusal.NobodyThere, room);
        }

        var user = copy?.Event.User ?? Whom;
        if (user == reporter || user.Length == 0)
            return NotAllowed("You can report only other users and their messages.");
        var report = new Report(Id: 0, At: default, room, user, reporter, Reason.Trim())
        {
            Title = await reports.Journal.Catalog.FindAsync(room).ConfigureAwait(false) is [var info] ? info.Title : "",
            Item = copy,
            Head = access.Head,
        };
        if (await reports.Store.TryAddAsync(report).ConfigureAwait(false) is not { } id)
            return NotAllowed(
                $"You have {ReportStore.PerReporterMax} reports that are open or less than a day old, which "
                    + "is the limit."
            );
        await NotifyModeratorsAsync(context, reports.Store, [room], user).ConfigureAwait(false);
        return Result.Of(id);
    }
}
