using System.Collections.Immutable;
using ActorCluster.Controller;
using ActorCluster.Tests.Membership;

namespace ActorCluster.Tests.Controllers;

/// <summary>
/// What a host does about a controller, as a table. Members are ann, bob and carl, the oldest first; term 7 is the last
/// that began.
/// </summary>
public sealed class ControllerRuleTests
{
    private static readonly ControllerTimes s_times = ControllerTimes.Default with
    {
        RenewInterval = TimeSpan.FromSeconds(0.5),
    };

    [Theory] // Who asks | whose the row is, and who is wanted | free for so many seconds, -1 for not at all | step
    [InlineData("ann", "nobody", 0, "Take")]
    [InlineData("bob", "nobody", 0, "Wait")] // Ann comes first,
    [InlineData("bob", "nobody", 0.5, "Take")] // unless she does not come.
    [InlineData("carl", "nobody", 0.5, "Wait")]
    [InlineData("carl", "nobody", 1, "Take")]
    [InlineData("carl", "nobody>carl", 0, "Take")]
    [InlineData("ann", "nobody>carl", 4.9, "Wait")] // He may only be busy.
    [InlineData("ann", "nobody>carl", 5, "Take")] // Nothing waits for ever for whom somebody wanted.
    [InlineData("bob", "nobody>carl", 5, "Wait")]
    [InlineData("bob", "nobody>carl", 5.5, "Take")]
    [InlineData("bob", "nobody>dora", 0.5, "Take")]
    [InlineData("ann", "bob", -1, "Wait")]
    [InlineData("ann", "bob", 0, "Take")] // He cannot run it any more.
    [InlineData("ann", "ann", -1, "Take")] // Nothing runs here: the answer to the taking was lost.
    [InlineData("dora", "nobody", 60, "Wait")] // She is no member.
    public void Who_runs_nothing_takes_what_is_free_in_order(string self, string row, double freeFor, string step) =>
        Assert.Equal(step, Next(self, row, own: null, freeFor: freeFor < 0 ? null : freeFor));

    [Theory] // Whose the row is, and who is wanted | what ann's work does | since the last renewal | step
    [InlineData("ann", "runs", 0.4, "Wait")]
    [InlineData("ann", "runs", 0.5, "Renew")]
    [InlineData("ann", "pauses", 0.5, "Renew")] // It has ended by itself.
    [InlineData("ann", "has ended", 0.5, "Take")] // A new term, with a number of its own.
    [InlineData("ann>bob", "runs", 0.5, "Stop")]
    [InlineData("ann>bob", "ends", 0.4, "Wait")]
    [InlineData("ann>bob", "ends", 0.5, "Renew")] // Nobody begins before it has ended.
    [InlineData("ann>bob", "has ended", 0.5, "Release")]
    [InlineData("ann>dora", "runs", 0.5, "Stay")] // She is no member.
    [InlineData("ann>ann", "runs", 0.5, "Stay")]
    [InlineData("bob", "runs", 0, "Lose")]
    [InlineData("bob", "has ended", 0, "Wait")]
    public void Who_holds_it_renews_until_its_work_has_ended(string row, string work, double renewedFor, string step) =>
        Assert.Equal(step, Next("ann", row, work, renewedFor: renewedFor));

    [Theory]
    [InlineData("ann", "runs", "Stop")]
    [InlineData("ann", "has ended", "Release")]
    [InlineData("ann", null, "Release")]
    [InlineData("bob", "runs", "Lose")]
    [InlineData("nobody", null, "Wait")]
    public void Who_leaves_gives_back_what_it_holds_and_takes_nothing(string row, string? work, string step) =>
        Assert.Equal(step, Next("ann", row, work, freeFor: row == "nobody" ? 60 : null, mayHost: false));

    [Theory] // Mode | who holds it | for so many seconds | the others are up for | whom it prefers
    [InlineData("Sticky", "carl", 600, 600, null)]
    [InlineData("PreferFirst", "carl", 600, 600, "ann")]
    [InlineData("PreferFirst", "carl", 600, 59, null)] // They have only just come.
    [InlineData("PreferFirst", "carl", 59, 600, null)] // A user has only just switched.
    [InlineData("PreferFirst", "ann", 600, 600, null)]
    [InlineData("LastOnline", "carl", 10, 5, "ann")] // The first of the succession is the last that came.
    [InlineData("LastOnline", "carl", 5, 10, null)] // They were there when somebody switched.
    [InlineData("LastOnline", "ann", 10, 5, null)]
    public void A_mode_says_who_is_better(string mode, string holder, double heldFor, double upFor, string? better) =>
        Assert.Equal(
            better,
            ControllerRule
                .FindPreferredHost(
                    Sight(holder, holder, "runs", null, 0, heldFor, upFor, true),
                    Enum.Parse<SingletonMode>(mode),
                    s_times
                )
                ?.Name
        );

    [Theory] // Holder's life | why it is out | seconds that the row stands still | PostgreSQL | free
    [InlineData("up", "", 4.9, false, false)]
    [InlineData("up", "", 5, false, true)] // Its term is over, and its work has ended or its process has.
    [InlineData("down", "its process has ended, says ann", 0, false, true)]
    [InlineData("down", "its process has ended, says ann", 1.4, true, false)] // It may have lost its session and its links, and live.
    [InlineData("down", "its process has ended, says ann", 1.5, true, true)]
    [InlineData("down", "other members did not hear it, says ann", 4.9, false, false)] // It lives, and must read it.
    [InlineData("down", "it left in good order", 4.9, false, false)]
    public void A_row_is_free_when_nothing_of_its_holder_can_run(
        string state,
        string why,
        double stillFor,
        bool isPostgres,
        bool isFree
    )
    {
        var snapshot = Rows.Of($"ann bob:{state}");
        snapshot = snapshot with
        {
            Incarnations = [.. snapshot.Incarnations.Select(row => row with { DownReason = why })],
        };
        var times = isPostgres ? ControllerTimes.Postgres : s_times;
        Assert.Equal(
            isFree,
            ControllerRule.IsFree(
                new ControllerRow("c", "bob", snapshot.Find("bob").Id, 7),
                TimeSpan.FromSeconds(stillFor),
                snapshot,
                times,
                mayBeStale: false
            )
        );
    }

    [Theory]
    [InlineData("", "Sticky", "ann bob carl")]
    [InlineData("carl,ann,eve", "PreferFirst", "carl ann")]
    [InlineData("", "LastOnline", "carl bob ann")]
    [InlineData("bob,ann", "LastOnline", "bob ann")]
    public void The_order_of_succession_follows_hosts_and_mode(string hosts, string mode, string order)
    {
        var plan = new ControllerPlan(
            "c",
            [.. hosts.Split(',', StringSplitOptions.RemoveEmptyEntries)],
            Enum.Parse<SingletonMode>(mode)
        );
        var (snapshot, row) = (
            Rows.Of("ann bob carl dora:starting eve:down fred"),
            new ControllerRow("c") { Hosts = [1, 2, 3, 4, 5] }
        ); // Fred's program does not have it, or is not ready.
        Assert.Equal(order, string.Join(' ', plan.Succession(snapshot, row).Select(entry => entry.Name)));
    }

    [Theory]
    [InlineData(0, "", 1)]
    [InlineData(7, "00000001", 8)]
    [InlineData(7, "00000002", 1007)] // Another database has taken its place, which may not know the last terms.
    public void Numbers_of_terms_rise_also_where_a_standby_lacks_the_last(long token, string timeline, long next) =>
        Assert.Equal(next, new ControllerRow("c", Token: token, Timeline: "00000001").NextToken(timeline));

    [Theory]
    [InlineData("", "12:00", "Prefer")]
    [InlineData("22:00-05:00", "03:00", "Prefer")]
    [InlineData("22 – 5", "05:00", "Wait")]
    [InlineData("9.30-24:00", "09:29", "Wait")]
    public void It_is_given_back_within_the_set_hours_alone(string hours, string now, string step)
    {
        var sight = Sight("bob", "bob", "runs", null, 0, 600, 600, mayHost: true) with
        {
            IsFailbackAllowed = new FailoverOptions { Hours = hours }.AllowsFailbackAt(TimeOnly.Parse(now, null)),
        };
        Assert.Equal(step, $"{ControllerRule.Next(sight, SingletonMode.PreferFirst, s_times)}");
    }

    private static string Next(
        string self,
        string row,
        string? own,
        double? freeFor = null,
        double renewedFor = 0,
        bool mayHost = true
    ) =>
        ControllerRule
            .Next(Sight(self, row, own, freeFor, renewedFor, 600, 600, mayHost), SingletonMode.Sticky, s_times)
            .ToString();

    private static ControllerObservation Sight(
        string self,
        string row,
        string? work,
        double? freeFor,
        double renewedFor,
        double heldFor,
        double upFor,
        bool mayHost
    )
    {
        ImmutableArray<string> names = ["nobody", "ann", "bob", "carl", "dora"];
        var (holder, wanted) = row.Split('>') is [var h, var w] ? (h, w) : (row, "");
        return new ControllerObservation
        {
            Row = new ControllerRow("c", holder == "nobody" ? "" : holder, names.IndexOf(holder), 7, 1, wanted),
            Self = names.IndexOf(self),
            MayHost = mayHost,
            FreeFor = freeFor is { } seconds ? TimeSpan.FromSeconds(seconds) : null,
            Own = work is null
                ? null
                : new OwnTerm(
                    7,
                    work is "has ended" or "pauses",
                    work == "ends",
                    work != "pauses",
                    TimeSpan.FromSeconds(renewedFor),
                    TimeSpan.FromSeconds(heldFor)
                ),
            Succession =
            [
                .. names[1..4].Select(n => new CandidateHost(n, names.IndexOf(n), TimeSpan.FromSeconds(upFor))),
            ],
        };
    }
}
