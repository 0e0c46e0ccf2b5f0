using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.Reports;

/// <summary>The rooms whose reports somebody may see, each with whether they are its admin.</summary>
internal sealed class ModeratedRooms() : Dictionary<string, bool>(StringComparer.Ordinal);

/// <summary>Reads and writes reports and decisions. Thread-safe.</summary>
/// <param name="node">The node.</param>
/// <param name="jobsFor">Returns the jobs that tell the handlers and webhooks of a report's event.</param>
internal sealed class ReportStore(NodeState node, Func<long, string, IEnumerable<NewJob>> jobsFor)
{
    /// <summary>How many reports one user may have that are open, or less than a day old.</summary>
    public const int PerReporterMax = 100;

    /// <summary>A queue lists this many reports of one text of a message, or of one member of a room.</summary>
    private const int PerSubjectMax = 5;

    /// <summary>A queue covers this many rooms, those with the newest reports.</summary>
    private const int RoomsMax = 10_000;

    private const string Columns = """
        r.id, r.at, r.room, r.user_name, r.reporter, r.reason, r.title, r.head, r.seq, r.message,
        d.at, d.moderator, d.deletes, d.bans, d.removes, d.since, d.until, d.reason
        """;

    private readonly StoreReader _reader = new(node.Store, connectionsMax: 2);
    private readonly SqlDialect _sql = node.Store.Sql;
    private readonly string _reports = node.Store.Table(ReportTables.Reports);
    private readonly string _decisions = node.Store.Table(ReportTables.Decisions);
    private readonly string _members = node.Store.Table(RoomSchema.Members);

    private long Now => node.Clock.GetUtcNow().ToUnixTimeMilliseconds();

    private string Joined => $"{_reports} r LEFT JOIN {_decisions} d ON d.id = r.decision";

    /// <summary>
    /// The one rule for who sees a report: never its subject, and not the moderators of a later room of the same name.
    /// </summary>
    private string IsVisible =>
        $"""
            r.user_name <> @user AND ({_sql.Among("r.room", "administered")} OR (
                {_sql.Among("r.room", "moderated")} AND r.head > coalesce(
                    (SELECT deleted_seq FROM {node.Store.Table(RoomStarts.Name)} s WHERE s.room = r.room), 0)))
            """;

    /// <summary>
    /// Returns the id of the new report, or of the one that it repeats; null if the reporter has too many.
    /// </summary>
    public Task<long?> TryAddAsync(Report report) =>
        node.AdminConnection.TransactAsync<long?>(async db =>
        {
            await db.RunAllAsync(_sql.RunAloneOn(_reports)).ConfigureAwait(false);
            (string, object?)[] values =
            [
                ("now", Now),
                ("room", RoomJournal.IdOf(report.Room)),
                ("title", report.Title),
                ("head", report.Head),
                ("user", report.User),
                ("reporter", report.Reporter),
                ("reason", report.Reason),
                ("seq", report.Item?.Seq ?? 0),
                ("saidAt", report.Item?.AtUnixMs ?? 0),
                (
                    "message",
                    report.Item is { } item
                        ? RoomWire.Serialize(new StoredEvent(item.Event, item.AtUnixMs, default, 0)).Bytes
                        : []
                ),
            ];

            // Only a retry is no new report. Another reason or an edited message is new evidence.
            var same = $"""
                SELECT coalesce(max(id), 0) FROM {_reports}
                WHERE reporter = @reporter AND room = @room AND user_name = @user AND seq = @seq AND message = @message
                    AND reason = @reason AND decision = 0
                """;
            if (await db.CountAsync(same, values).ConfigureAwait(false) is > 0 and var known)
                return known;
            var recent = $"""
                SELECT count(*) FROM {_reports}
                WHERE reporter = @reporter AND (decision = 0 OR at > @now - 86400000)
                """;
            if (await db.CountAsync(recent, values).ConfigureAwait(false) >= PerReporterMax)
                return null;

            // A counter would tell a tenant how many reports the others have.
            var last = await db.CountAsync($"SELECT coalesce(max(id), 0) FROM {_reports}").ConfigureAwait(false);
            var id = Math.Max(last + 1, Now);
            await db.RunAsync(
                    $"""
                    INSERT INTO {_reports}(
                        id, at, room, title, head, user_name, reporter, reason, seq, said_at, message, decision)
                    VALUES(@id, @now, @room, @title, @head, @user, @reporter, @reason, @seq, @saidAt, @message, 0)
                    """,
                    [.. values, ("id", id)]
                )
                .ConfigureAwait(false);
            await new JobTable(node.Store, db).AddAsync(jobsFor(id, ReportEvents.Opened)).ConfigureAwait(false);
            return id;
        });

    /// <summary>
    /// Stores the decision of an open report, and closes the others that it settles: those of the same message and,
    /// in <paramref name="settled"/>, those of the user and of removed messages. Returns all that it has closed.
    /// </summary>
    public Task<List<(long Id, string Room, string Reporter)>> DecideAsync(
        Report report,
        IEnumerable<string> settled,
        DecisionWork work
    ) =>
        node.AdminConnection.TransactAsync(async db =>
        {
            var decision = report.Decision!;
            await db.RunAllAsync(_sql.RunAloneOn(_reports)).ConfigureAwait(false);
            (string, object?)[] values =
            [
                ("id", report.Id),
                ("now", Now),
                ("room", RoomJournal.IdOf(report.Room)),
                ("seq", report.Item?.Seq ?? 0),
                ("user", report.User),
                ("moderator", report.Moderator),
                ("deletes", decision.Deletes ? 1 : 0),
                ("bans", decision.Bans ? 1 : 0),
                ("removes", decision.Removes ? 1 : 0),
                ("since", decision.Since?.ToUnixTimeMilliseconds() ?? 0),
                ("until", decision.Until?.ToUnixTimeMilliseconds() ?? long.MaxValue),
                ("reason", decision.Reason),
                ("work", decision.IsDismissal ? "" : work.Encode()),
                ("settled", _sql.List(settled.Select(RoomJournal.IdOf))),
            ];
            var insert = $"""
                INSERT INTO {_decisions}(
                    id, at, user_name, moderator, deletes, bans, removes, since, until, reason, work)
                SELECT id, @now, user_name, @moderator, @deletes, @bans, @removes, @since, @until, @reason, @work
                FROM {_reports} WHERE id = @id AND decision = 0
                """;
            if (await db.RunAsync(insert, values).ConfigureAwait(false) == 0)
                return [];

            // A dismissal says nothing about another text that the message has had.
            var closed = await db.ReadAsync(
                    row => (Id: row.GetInt64(0), RoomJournal.RoomOf(row.GetString(1)), row.GetString(2)),
                    $"""
                    UPDATE {_reports} SET decision = @id
                    WHERE decision = 0 AND user_name = @user AND (
                        (room = @room AND seq = @seq
                            AND (@deletes = 1 OR message = (SELECT message FROM {_reports} WHERE id = @id)))
                        OR ({_sql.Among("room", "settled")}
                            AND (seq = 0 OR (@removes = 1 AND said_at BETWEEN @since AND @until))))
                    RETURNING id, room, reporter
                    """,
                    values
                )
                .ConfigureAwait(false);
            await new JobTable(node.Store, db)
                .AddAsync(closed.SelectMany(one => jobsFor(one.Id, ReportEvents.Decided)))
                .ConfigureAwait(false);
            return closed;
        });

    public async Task<Report?> FindAsync(long id) =>
        (await ReadAsync("WHERE r.id = @id", ("id", id)).ConfigureAwait(false)).SingleOrDefault();

    public async Task<bool> IsVisibleAsync(long id, string user, ModeratedRooms rooms) =>
        await ReadAsync($"WHERE r.id = @id AND {IsVisible}", [("id", id), .. ValuesOf(user, rooms)])
            .ConfigureAwait(false)
            is [_];

    /// <summary>Returns a page of the open reports, the newest first, and how many subjects they have.</summary>
    public async Task<(List<Report> Reports, long Count)> OpenAsync(
        string user,
        ModeratedRooms rooms,
        long before,
        int limit
    )
    {
        if (rooms.Count == 0)
            return ([], 0);
        var open = $"""
            SELECT id, row_number() OVER (subject ORDER BY id) AS place, count(*) OVER subject AS alike
            FROM {_reports} r WHERE r.decision = 0 AND {IsVisible}
            WINDOW subject AS (PARTITION BY room, user_name, seq, message)
            """;
        var subjects = new StoreStatement($"SELECT count(*) FROM ({open}) o WHERE place = 1", ValuesOf(user, rooms));
        var count = await _reader.ReadAsync(subjects, row => row.GetInt64(0)).ConfigureAwait(false);
        var listed = new StoreStatement(
            $"""
            SELECT {Columns}, o.alike FROM {Joined} JOIN ({open}) o ON o.id = r.id
            WHERE o.place <= {PerSubjectMax} AND r.id < @before ORDER BY r.id DESC LIMIT {limit}
            """,
            [("before", before), .. ValuesOf(user, rooms)]
        );
        var page = await _reader
            .ReadAsync(listed, row => ReportOf(row) with { Count = (int)row.GetInt64(row.FieldCount - 1) })
            .ConfigureAwait(false);
        return (page, count[0]);
    }

    /// <summary>
    /// Returns the newest decided reports that a user has made, and those whose decision was against them.
    /// </summary>
    public Task<List<Report>> DecidedForAsync(string user, int limit) =>
        ReadAsync(
            $"""
            WHERE d.id IS NOT NULL
                AND (r.reporter = @user OR (r.user_name = @user AND r.id = d.id AND d.deletes + d.bans + d.removes > 0))
            ORDER BY d.at DESC, r.id DESC LIMIT {limit}
            """,
            ("user", user)
        );

    /// <summary>
    /// Returns the rooms that have open reports: all, or those in which a user has a moderator's role.
    /// </summary>
    public Task<List<string>> RoomsWithOpenAsync(string? moderator) =>
        _reader.ReadAsync(
            new(
                $"""
                SELECT room FROM {_reports} r WHERE decision = 0 AND (@user = '' OR EXISTS (
                    SELECT 1 FROM {_members} m WHERE m.user_name = @user AND m.room = r.room AND {Moderates("m")}))
                GROUP BY room ORDER BY max(id) DESC LIMIT {RoomsMax}
                """,
                ("user", moderator ?? "")
            ),
            row => RoomJournal.RoomOf(row.GetString(0))
        );

    /// <summary>Returns a user's role in those of some rooms that they moderate as a member.</summary>
    public async Task<Dictionary<string, RoomRole>> ModeratorRolesAsync(string user, IEnumerable<string> rooms) =>
        (
            await _reader
                .ReadAsync(
                    new(
                        $"""
                        SELECT room, role FROM {_members} m
                        WHERE user_name = @user AND {_sql.Among("room", "rooms")} AND {Moderates("m")}
                        """,
                        ("user", user),
                        ("rooms", _sql.List(rooms.Select(RoomJournal.IdOf)))
                    ),
                    row => (RoomJournal.RoomOf(row.GetString(0)), (RoomRole)row.GetInt32(1))
                )
                .ConfigureAwait(false)
        ).ToDictionary();

    /// <summary>Returns whether a report of this age is open, and its room has no moderator but its subject.</summary>
    public async Task<bool> HasUnmoderatedAsync(TimeSpan age) =>
        await _reader
            .ReadAsync(
                new(
                    $"""
                    SELECT id FROM {_reports} r WHERE decision = 0 AND at < @due AND NOT EXISTS (
                        SELECT 1 FROM {_members} m
                        WHERE m.room = r.room AND m.user_name <> r.user_name AND {Moderates("m")})
                    LIMIT 1
                    """,
                    ("due", Now - (long)age.TotalMilliseconds)
                ),
                row => row.GetInt64(0)
            )
            .ConfigureAwait(false)
            is [_];

    public Task<List<string>> ModeratorsAsync(IEnumerable<string> rooms) =>
        _reader.ReadAsync(
            new(
                $"""
                SELECT DISTINCT user_name FROM {_members} m
                WHERE {_sql.Among("room", "rooms")} AND {Moderates("m")} LIMIT 1000
                """,
                ("rooms", _sql.List(rooms.Select(RoomJournal.IdOf)))
            ),
            row => row.GetString(0)
        );

    /// <summary>
    /// Returns the removals that wait, and the other decisions that their own node has not carried out in time.
    /// </summary>
    public Task<List<(long Id, DecisionWork Work)>> UnfinishedAsync(TimeSpan grace) =>
        _reader.ReadAsync(
            new(
                $"""
                SELECT id, work FROM {_decisions}
                WHERE work <> '' AND (removes = 1 OR at < @due) ORDER BY id LIMIT 10
                """,
                ("due", Now - (long)grace.TotalMilliseconds)
            )
            {
                IsLookup = true,
                ForcesIndex = true,
            },
            row => (row.GetInt64(0), DecisionWork.Decode(row.GetString(1)))
        );

    public Task FinishAsync(long id) =>
        node.AdminConnection.TransactAsync(db =>
            db.RunAsync($"UPDATE {_decisions} SET work = '' WHERE id = @id", ("id", id))
        );

    /// <summary>Deletes the expired reports, and the decisions that no report needs.</summary>
    public Task TrimAsync(TimeSpan age) =>
        node.AdminConnection.TransactAsync(db =>
            db.RunAllAsync([
                new(
                    $"""
                    DELETE FROM {_reports}
                    WHERE at < @oldest AND id NOT IN (SELECT id FROM {_decisions} WHERE work <> '')
                    """,
                    ("oldest", Now - (long)age.TotalMilliseconds)
                ),
                new(
                    $"""
                    DELETE FROM {_decisions} AS d
                    WHERE NOT EXISTS (SELECT 1 FROM {_reports} r WHERE r.user_name = d.user_name AND r.decision = d.id)
                    """
                ),
            ])
        );

    private static string Moderates(string member) =>
        $"{member}.since > 0 AND {member}.role >= {(int)RoomRole.Moderator} AND {member}.room NOT LIKE 'direct/%'";

    private static Report ReportOf(DbDataReader row)
    {
        var report = new Report(
            row.GetInt64(0),
            TimeAt(1),
            RoomJournal.RoomOf(row.GetString(2)),
            row.GetString(3),
            row.GetString(4),
            row.GetString(5)
        )
        {
            Title = row.GetString(6),
            Head = row.GetInt64(7),
            Item = row.GetInt64(8) is > 0 and var seq
                ? EventRow.At(row, RoomWire.Message, 9).Decode().ToItem(seq)
                : null,
        };
        if (row.IsDBNull(10))
            return report;
        return report with
        {
            DecidedAt = TimeAt(10),
            Moderator = row.GetString(11),
            Decision = new()
            {
                Deletes = row.GetInt32(12) == 1,
                Bans = row.GetInt32(13) == 1,
                Removes = row.GetInt32(14) == 1,
                Since = row.GetInt64(15) == 0 ? null : TimeAt(15),
                Until = row.GetInt64(16) == long.MaxValue ? null : TimeAt(16),
                Reason = row.GetString(17),
            },
        };

        DateTimeOffset TimeAt(int column) => DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(column));
    }

    private (string, object)[] ValuesOf(string user, ModeratedRooms rooms) =>
        [
            ("user", user),
            ("administered", _sql.List(rooms.Where(room => room.Value).Select(room => RoomJournal.IdOf(room.Key)))),
            ("moderated", _sql.List(rooms.Keys.Select(RoomJournal.IdOf))),
        ];

    private Task<List<Report>> ReadAsync(string clauses, params (string, object)[] values) =>
        _reader.ReadAsync(new($"SELECT {Columns} FROM {Joined} {clauses}", values), ReportOf);
}
