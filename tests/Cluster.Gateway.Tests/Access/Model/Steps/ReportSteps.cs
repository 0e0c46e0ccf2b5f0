using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>Reports, queues and decisions.</summary>
internal sealed class ReportSteps(Scene scene) : Steps(scene)
{
    public IEnumerable<Step> All =>
        [
            new(4, () => OnAsync<ChatModel>(ReportAsync)),
            new(2, () => WithReportAsync(LookAsync)),
            new(3, () => WithReportAsync(DecideAsync)),
        ];

    private Task WithReportAsync(Func<Filed, Task> step) =>
        World.Reports.All is [_, ..] all
            ? step(Dice.Mostly(all, report => report.Decision is null))
            : Task.CompletedTask;

    private async Task ReportAsync(ChatModel room)
    {
        var reporter = Member(room);
        JsonObject fields = new() { ["reason"] = Dice.Marker() };
        if (Dice.Chance(75) && AnyMessage(room, message => message.User != reporter) is { Draft: null } message)
            fields["seq"] = message.Seq;
        else
            fields["whom"] = Dice.Of(UsersOf(room));
        var answer = await CallAsync(reporter, "report", room, fields);
        if (answer is not { IsAccepted: true } || World.Reports.All is not [.., { Id: 0 } report])
            return;
        report.Id = (long)answer.Body["report"]!;
        await LookAsync(report);
    }

    /// <summary>The reported user looks most often.</summary>
    private async Task LookAsync(Filed report)
    {
        var user = Dice.Chance(40) && Accounts.Contains(report.User) ? report.User : Leader(report.Room);
        var room = Dice.Chance(30) && UsersOf(report.Room).Contains(user) ? report.Room : null;
        await CallAsync(user, "reports", room, new() { ["limit"] = 100 });
    }

    private async Task DecideAsync(Filed report)
    {
        JsonObject fields = new()
        {
            ["report"] = report.Id,
            ["delete"] = Dice.Chance(50),
            ["ban"] = Dice.Chance(25),
            ["reason"] = Dice.Marker(),
        };
        await CallAsync(Dice.Chance(80) ? Leader(report.Room) : Dice.Of(Accounts), "decide", fields: fields);
        foreach (var user in Accounts.Intersect([report.User, report.Reporter]))
            await CallAsync(user, "decisions");
    }
}
