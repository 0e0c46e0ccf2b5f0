using ActorCluster.ChatRooms;

namespace ActorCluster.Reports;

/// <summary>
/// Makes, lists and decides reports for the application's own code. See docs/reports.md. Thread-safe.
/// </summary>
/// <remarks>
/// It needs <c>Cluster:Inbox:Reports</c>. The policy is not asked. An invalid argument throws
/// <see cref="ArgumentException"/>, and a rejection or an outage throws <see cref="ChatRoomException"/>. Each call is
/// safe to repeat.
/// </remarks>
public interface IReports
{
    /// <summary>Reports a message that the reporter may read, and returns the report's id.</summary>
    /// <param name="room">The room.</param>
    /// <param name="reporter">A member, who may be a bot.</param>
    /// <param name="seq">The message.</param>
    /// <param name="reason">1 to 1,000 characters.</param>
    /// <param name="cancel">Stops the wait; the report may still be stored.</param>
    Task<long> ReportMessageAsync(
        string room,
        string reporter,
        long seq,
        string reason,
        CancellationToken cancel = default
    );

    /// <summary>Reports another member of a room, and returns the report's id.</summary>
    Task<long> ReportUserAsync(
        string room,
        string reporter,
        string user,
        string reason,
        CancellationToken cancel = default
    );

    /// <summary>Returns a page of the open reports, the newest first.</summary>
    /// <param name="room">The only room; null for all.</param>
    /// <param name="before">The id of the last report of the previous page; 0 for the first page.</param>
    /// <param name="limit">1 to 100.</param>
    /// <param name="cancel">Stops the wait.</param>
    Task<IReadOnlyList<Report>> ListOpenAsync(
        string? room = null,
        long before = 0,
        int limit = 50,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Decides an open report, with an admin's rights in all rooms. A removal goes on after this has returned.
    /// </summary>
    Task DecideAsync(long report, ReportDecision decision, CancellationToken cancel = default);
}

/// <summary>Learns of reports. Add it with <c>WithReportHandler</c>.</summary>
/// <remarks>
/// Each call runs as a job: at least once, on any node, and again after a failure. A quick decision can overtake its
/// report. A report that has been erased or has expired meanwhile causes no call.
/// </remarks>
public interface IReportHandler
{
    /// <summary>Is called for each new report.</summary>
    Task HandleOpenedAsync(Report report, CancellationToken cancel);

    /// <summary>Is called for each report that a decision has closed. It may still be being carried out.</summary>
    Task HandleDecidedAsync(Report report, CancellationToken cancel);
}
