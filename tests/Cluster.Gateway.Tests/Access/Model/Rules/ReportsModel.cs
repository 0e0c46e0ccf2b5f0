namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A report. <c>Version</c> tells the texts of its message apart.</summary>
internal sealed record Filed(RoomModel Room, string User, long Seq, (Entry?, long) Version, long Head, string[] Content)
{
    /// <summary>Only the server's answer tells it.</summary>
    public long Id { get; set; }

    public required string Reporter { get; set; }

    public required string Reason { get; set; }

    public Call? Decision { get; set; }

    public bool IsUpheld => Decision is { } decision && (decision.Flag("delete") || decision.Flag("ban"));
}

/// <summary>The reports of one sequence. Removals run in the background, and have tests of their own.</summary>
internal sealed class ReportsModel(World world)
{
    public List<Filed> All { get; } = [];

    /// <summary>Null if the call is not about reports.</summary>
    public Outcome? Apply(Call call) =>
        call.Name switch
        {
            "report" => Report(call, call.Room!),
            "reports"
                when call.Room is { } room && !room.Stays.ContainsKey(call.User) && !(call.IsAdmin && room.Exists) =>
                "NotInRoom",
            "reports" => Queue(call),
            "decide" => Decide(call, All.Single(report => report.Id == call.Number("report"))),
            "decisions" => Decisions(call.User),
            _ => null,
        };

    public void Erase(string user)
    {
        All.RemoveAll(report => report.User == user);
        foreach (var report in All.Where(report => report.Reporter == user))
            report.Reporter = report.Reason = "";
        foreach (var report in All.Where(report => report.Decision?.User == user))
            report.Decision = report.Decision! with { User = "" };
    }

    public IEnumerable<string> ExportOf(string user) =>
        All.Where(report => report.Reporter == user)
            .Select(report => report.Reason)
            .Concat(Against(user).Select(report => report.Decision!.Text("reason")));

    private static int RankOf(string user, RoomModel room) =>
        room is GroupModel
            ? Array.IndexOf(["moderator", "owner"], room.Roles.FirstOrDefault(member => member.User == user).Role)
            : -1;

    private IEnumerable<Filed> Against(string user) =>
        All.Where(report => report.User == user && report.IsUpheld && report.Decision!.Number("report") == report.Id);

    private bool MaySee(Call call, Filed report) =>
        report.User != call.User
        && world.Policy.Allows(call, report.Room, "Read", "Moderate")
        && (
            world.Policy.IsAdmin(call.User, report.Room.Label)
            || (RankOf(call.User, report.Room) >= 0 && report.Head > report.Room.DeletedSeq)
        );

    private Outcome Report(Call call, RoomModel room)
    {
        if (room.ReadsFrom(call.User) is not { } first)
            return "NotInRoom";
        var message = room.Message(call.Number("seq"), first);
        if (call.Number("seq") is not null ? message is null : !room.Stays.ContainsKey(call.Whom))
            return call.Number("seq") is null ? "NobodyThere" : "NoSuchMessage";
        var report = new Filed(
            room,
            message?.User ?? call.Whom,
            message?.Seq ?? 0,
            (message?.LastEdit, message?.EndSeq ?? 0),
            room.Head,
            [.. message?.Content ?? []]
        )
        {
            Reporter = call.User,
            Reason = call.Text("reason"),
        };
        if (report.User == call.User || report.User.Length == 0)
            return "NotAllowed";
        if (
            !All.Exists(other =>
                other.Reporter == call.User
                && IsOfSame(other, report)
                && other.Version == report.Version
                && other.Reason == report.Reason
                && other.Decision is null
            )
        )
            All.Add(report);
        return Outcome.Done;
    }

    private static bool IsOfSame(Filed one, Filed other) =>
        one.Room == other.Room && one.User == other.User && one.Seq == other.Seq;

    private Facts Queue(Call call)
    {
        var open = All.FindAll(report =>
            report.Decision is null
            && MaySee(call, report)
            && (
                call.Room is null
                    ? world.Policy.IsAdmin(call.User, PolicyModel.AllRooms) || RankOf(call.User, report.Room) >= 0
                    : call.Room == report.Room
            )
        );
        var subjects = open.GroupBy(report => (report.Room, report.User, report.Seq, report.Version)).ToList();
        var facts = new Facts().Require($"{subjects.Count} are open");
        foreach (var report in subjects.SelectMany(reports => reports.Take(5)))
            facts
                .Require($"report {report.Id} of {report.User} by {report.Reporter}")
                .Require(Facts.Shows($"report {report.Id}", [report.Reason, .. report.Content]));
        return facts;
    }

    private Outcome Decide(Call call, Filed report)
    {
        var (room, deletes, bans) = (report.Room, call.Flag("delete"), call.Flag("ban"));
        var isAdmin = world.Policy.IsAdmin(call.User, room.Label);
        if (!MaySee(call, report) || report.Decision is not null)
            return "NotFound"; // Each decision has a reason of its own, so none is a repeat.
        if (
            (deletes && report.Seq == 0)
            || (bans && !room.Exists)
            || (
                bans && (room is ConversationModel || (!isAdmin && RankOf(report.User, room) > RankOf(call.User, room)))
            )
        )
            return "NotAllowed";
        foreach (
            var other in All.Where(other => other.Decision is null && other.Room == room && other.User == report.User)
        )
        {
            if ((other.Seq == report.Seq && (deletes || other.Version == report.Version)) || (bans && other.Seq == 0))
                other.Decision = call;
        }

        if (bans)
            room.Apply(
                new("", "do", room)
                {
                    IsAdmin = true,
                    Fields = new() { ["act"] = "ban", ["whom"] = report.User },
                }
            );
        if (deletes)
            room.Apply(
                new("", "delete", room)
                {
                    IsAdmin = true,
                    Fields = new() { ["seq"] = report.Seq },
                }
            );
        return Outcome.Done;
    }

    private Facts Decisions(string user)
    {
        var facts = new Facts().Require(
            from report in All
            where report.Reporter == user && report.Decision is not null
            select $"report {report.Id} is {(report.IsUpheld ? "upheld" : "dismissed")}"
        );
        foreach (var report in Against(user))
        {
            facts.Require(Facts.Shows("a decision", report.Decision!.Text("reason")));
            if (report.Decision.Flag("delete"))
                facts.Allow(Facts.Shows("a decision", report.Content));
        }

        return facts;
    }
}
