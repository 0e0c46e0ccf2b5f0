using ActorCluster.Commands;
using ActorCluster.Gateway;
using ActorCluster.Reports;

[assembly: CommandSet(typeof(ReportCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for reports to moderators.</summary>
internal static class ReportCommands
{
    /// <summary>
    /// Unordered. Reports a message or another member to the moderators. Repeating an open report with the same reason
    /// returns its id, unless the message has been edited since.
    /// </summary>
    /// <value>
    /// A chat room, either <c>seq</c> or <c>whom</c> (a user's id), and <c>reason</c> (1 to 1,000 characters).
    /// </value>
    /// <returns><c>report</c>, its id.</returns>
    public static readonly CommandBinding Report = new UnorderedBinding<long>(
        CommandNames.Report,
        AddressRequirement.ChatRoom,
        ReportFrames.BindReport,
        (json, id, _) => json.WriteNumber("report", id)
    )
    {
        Fields = [Field.Seq, Field.Parsed("whom"), Field.Parsed("reason", FieldKind.String)],
        Routes =
        [
            new("POST /{kind}/{name}/messages/{seq}/reports", "reportMessage", "Reports a message to the moderators")
            {
                Body = "NewReport",
                Reply = "Reported",
            },
            new("POST /{kind}/{name}/reports", "reportUser", "Reports the member whom to the moderators")
            {
                Body = "NewReport",
                Reply = "Reported",
            },
        ],
    };

    /// <summary>Query: the open reports that the user may decide, the newest first.</summary>
    /// <value><c>limit</c> (1 to 100). Optional: a chat room, and <c>before</c>.</value>
    /// <returns>
    /// <c>open</c> (their number), <c>admin</c>, <c>before</c> for the next page, and <c>reports</c>. Each has
    /// <c>report</c>, <c>at</c>, its room (<c>users</c> for a conversation), <c>title</c>, <c>user</c>,
    /// <c>reporter</c>, <c>reason</c>, the copy of a message as <c>item</c>, and <c>gone</c> if that was deleted.
    /// </returns>
    public static readonly CommandBinding Reports = new UnorderedBinding<QueuePage>(
        "reports",
        AddressRequirement.OptionalRoom,
        (room, frame) => new QueueRequest(room, frame.Fields.Before, frame.Limit),
        (json, page, _) =>
        {
            if (ReportFrames.WriteQueue(json, page) is > 0 and var before)
                json.WriteNumber("before", before);
        }
    )
    {
        HasLargeReply = true,
        Fields = [Field.Before, Field.Limit],
        Routes =
        [
            new OwnRoute(
                "GET /reports",
                "listReports",
                "Lists the open reports that the user may decide, the newest first",
                ApiReports.QueueAsync
            )
            {
                Parameters = ["cursor", "limit"],
                Reply = "Reports",
            },
            new OwnRoute(
                "GET /{kind}/{name}/reports",
                "listRoomReports",
                "Lists a room's open reports that the user may decide",
                ApiReports.QueueAsync
            )
            {
                Parameters = ["cursor", "limit"],
                Reply = "Reports",
            },
        ],
    };

    /// <summary>Unordered. Decides an open report, and dismisses it if no flag is set.</summary>
    /// <value>
    /// <c>report</c>. Optional: the flags <c>delete</c>, <c>ban</c> and <c>remove</c>, a removal's <c>since</c> and
    /// <c>until</c> (Unix time in ms), and the <c>reason</c> that the reported user is told.
    /// </value>
    public static readonly CommandBinding Decide = new UnorderedBinding<Nothing>(
        CommandNames.Decide,
        AddressRequirement.None,
        ReportFrames.BindDecide,
        describeMissing: frame => frame.Report!.Report > 0 ? null : "report, a report's id"
    )
    {
        Fields =
        [
            Field.Parsed("report"),
            Field.Parsed("delete", FieldKind.Flag),
            Field.Parsed("ban", FieldKind.Flag),
            Field.Parsed("remove", FieldKind.Flag),
            Field.Since,
            Field.Until,
            Field.Parsed("reason", FieldKind.String),
        ],
        // Otherwise a mistaken field would turn a ban into a dismissal, which cannot be undone.
        DescribeIgnored = (_, name, _) =>
            $"there is no field {InputMistakes.Quoted(name)}; there are {string.Join(", ", Decide!.FieldNames)}.",
        Routes =
        [
            new("POST /reports/{report}/decision", "decideReport", "Decides an open report") { Body = "Decision" },
        ],
    };

    /// <summary>Query: the newest 50 decisions of the user's reports, and against the user.</summary>
    /// <returns>
    /// <c>decisions</c>, each with <c>at</c>, its room, <c>title</c> and <c>user</c>. That of an own report has
    /// <c>report</c> and <c>upheld</c>. One against the user has the fields of <c>decide</c> except <c>report</c>, and
    /// the beginning of a deleted message as <c>item</c>.
    /// </returns>
    public static readonly CommandBinding Decisions = new UnorderedBinding<IReadOnlyList<Report>>(
        "decisions",
        AddressRequirement.None,
        (_, _) => new DecisionsRequest(),
        (json, decided, context) => ReportFrames.WriteDecisions(json, decided, context.Caller.User)
    )
    {
        HasLargeReply = true,
        Routes =
        [
            new(
                "GET /decisions",
                "listDecisions",
                "Lists the newest decisions of the user's reports, and against the user"
            )
            {
                Reply = "Decisions",
            },
        ],
    };
}
