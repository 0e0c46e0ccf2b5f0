using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

public sealed class DowningCandidatesTests
{
    private const string Nobody = "";

    [Theory]
    // The deciding node, rows, who is silent, who is unreachable, whose connection broke, seconds: the candidates.
    [InlineData("ann", "ann bob carl", Nobody, Nobody, Nobody, 60.0, Nobody)]
    [InlineData("ann", "ann bob carl", Nobody, Nobody, "bob", 0.0, "bob:Crashed")] // A look at once, no proof yet.
    [InlineData("ann", "ann bob carl", "bob", "bob", Nobody, 0.5, "bob:Crashed")]
    [InlineData("ann", "ann bob carl", "bob", Nobody, Nobody, 1.5, Nobody)]
    [InlineData("ann", "ann bob carl", "bob", Nobody, Nobody, 2.0, Nobody)] // Reachable, so it runs.
    [InlineData("ann", "ann bob carl", "bob", Nobody, Nobody, 7.5, Nobody)]
    [InlineData("ann", "ann bob carl", "bob", Nobody, Nobody, 8.0, "bob:Silent")] // It alone has lost the store.
    [InlineData("eve", "ann bob carl dora eve", "bob", Nobody, "bob", 0.0, Nobody)] // The four oldest look first.
    [InlineData("eve", "ann bob carl dora eve", "bob", Nobody, "bob", 2.5, "bob:Crashed")]
    // One cut cable among three: ann and bob each have the majority, carl hears both.
    [InlineData("ann", "ann bob carl", Nobody, "bob", Nobody, 2.5, "bob:Crashed")]
    [InlineData("ann", "ann bob carl", Nobody, "bob", Nobody, 3.0, "bob:Crashed,Partitioned")]
    [InlineData("bob", "ann bob carl", Nobody, "ann", Nobody, 3.0, "ann:Crashed,Partitioned")]
    [InlineData("carl", "ann bob carl", Nobody, Nobody, Nobody, 60.0, Nobody)]
    // Cut off from both.
    [InlineData("ann", "ann bob carl", Nobody, "bob carl", Nobody, 5.5, "bob:Crashed carl:Crashed")]
    [InlineData(
        "ann",
        "ann bob carl",
        Nobody,
        "bob carl",
        Nobody,
        6.0,
        "bob:Crashed,Partitioned carl:Crashed,Partitioned"
    )]
    // Halves: the oldest first.
    [InlineData("ann", "ann bob", Nobody, "bob", Nobody, 4.0, "bob:Crashed,Partitioned")]
    [InlineData("bob", "ann bob", Nobody, "ann", Nobody, 4.5, "ann:Crashed")]
    [InlineData("bob", "ann bob", Nobody, "ann", Nobody, 5.0, "ann:Crashed,Partitioned")]
    // Unreachable and silent: no side waits for it.
    [InlineData("bob", "ann bob", "ann", "ann", Nobody, 3.5, "ann:Crashed")]
    [InlineData(
        "bob",
        "ann bob carl",
        "ann carl",
        "ann carl",
        Nobody,
        4.0,
        "ann:Crashed,Unresponsive carl:Crashed,Unresponsive"
    )]
    // A member already by the actor system's word, and cut off before it could enter: while it is not heard, nobody
    // else can come or go.
    [InlineData("ann", "ann bob dora:starting", Nobody, "dora", Nobody, 2.5, Nobody)]
    [InlineData("ann", "ann bob dora:starting", Nobody, "dora", Nobody, 3.0, "dora:Partitioned")]
    // Who only starts knows nothing of the others' links.
    [InlineData("dora", "ann bob dora:starting", Nobody, "ann bob", Nobody, 60.0, Nobody)]
    [InlineData("dora", "ann bob dora:starting", "ann", "ann bob", Nobody, 10.0, "ann:Crashed,Silent")]
    [InlineData("dora", "ann:bootstrapping dora:starting", Nobody, Nobody, Nobody, 14.5, Nobody)]
    // It makes no progress.
    [InlineData("dora", "ann:bootstrapping dora:starting", Nobody, Nobody, Nobody, 15.0, "ann:Silent")]
    [InlineData("dora", "ann:starting dora:starting", "ann", Nobody, Nobody, 10.0, "ann:Crashed,Silent")]
    [InlineData("ann", "ann bob dora:starting", "dora", Nobody, Nobody, 10.0, "dora:Crashed,Silent")]
    // Over is over.
    [InlineData("ann", "ann bob:down", "bob", "bob", "bob", 60.0, Nobody)]
    public void A_node_may_down_only_those_that_the_rules_name(
        string judge,
        string rows,
        string still,
        string unheard,
        string broken,
        double seconds,
        string verdicts
    )
    {
        var (snapshot, monitor, step) = (Rows.Of(rows), new PeerMonitor(), TimeSpan.FromSeconds(0.5));
        monitor.Observe(snapshot, _ => true, TimeSpan.FromSeconds(100));
        for (var passed = TimeSpan.Zero; passed <= TimeSpan.FromSeconds(seconds); passed += step)
            monitor.Observe(
                snapshot = snapshot.WithHeartbeat(passed.Ticks + 1, row => !Names(still).Contains(row.Name)),
                row => !Names(unheard).Contains(row.Name),
                TimeSpan.FromSeconds(100) + passed
            );

        var told = DowningCandidates.Select(
            snapshot,
            snapshot.Find(judge),
            monitor,
            NodeTimes.Default,
            row => Names(broken).Contains(row.Name),
            DowningRules.Default
        );

        Assert.Equal(
            verdicts,
            string.Join(' ', told.Select(v => $"{v.Incarnation.Name}:{string.Join(',', v.Reasons)}"))
        );
    }

    [Fact]
    public void A_relayed_connection_postpones_downing_once()
    {
        var (snapshot, monitor) = (Rows.Of("ann bob carl"), new PeerMonitor());
        for (var second = 0; second <= 10; second++)
        {
            monitor.Observe(snapshot, row => row.Name != "bob", TimeSpan.FromSeconds(second));
            if (second >= 2)
                monitor.ExpectRecovery(snapshot.Find("bob").Id);
        }
        Assert.Equal(TimeSpan.FromSeconds(8), monitor.UnreachableFor(snapshot.Find("bob")));
    }

    [Theory]
    // Bob is the controller. Whom the one misses who acts first, and whom the other.
    [InlineData("ann bob carl", "ann", "bob")]
    [InlineData("ann bob carl", "bob", "ann carl")]
    [InlineData("ann bob carl dora eve", "bob", "ann carl")]
    [InlineData("ann bob", "bob", "ann")]
    public void A_controller_that_is_spared_outlasts_one_cut_link_but_no_split(
        string rows,
        string firstMisses,
        string otherMisses
    )
    {
        var rules = DowningRules.Default with { IsSpared = row => row.Name == "bob" };
        Assert.True(Wait(otherMisses) - Wait(firstMisses) >= TimeSpan.FromSeconds(1));

        TimeSpan? Wait(string missed) =>
            rules.Wait(Rows.Of(rows).Incarnations, row => !Names(missed).Contains(row.Name), TimeSpan.Zero);
    }

    [Theory]
    // Since when, in seconds, ann has not heard each of the others, and since when one is heard again: whom she may cut
    // off at second 10.
    [InlineData("dora:2 eve:2", Nobody, "dora eve")]
    [InlineData("dora:2 eve:6", Nobody, "dora eve")]
    [InlineData("dora:2 eve:6.5", Nobody, Nobody)] // The far side is cut off as a whole.
    [InlineData("dora:2", "eve:9.5", Nobody)] // Its links come back one after the other.
    [InlineData("dora:2", "eve:9", "dora")]
    public void A_side_is_cut_off_as_a_whole_and_not_while_it_comes_back(string lostAt, string backAt, string cutOff)
    {
        var (snapshot, monitor) = (Rows.Of("ann bob carl dora eve"), new PeerMonitor());
        for (var second = 0.0; second <= 10; second += 0.5)
        {
            snapshot = snapshot.WithHeartbeat((long)(10 * second) + 1, _ => true);
            monitor.Observe(
                snapshot,
                row => !(second >= At(lostAt, row, 11) || (second >= 1 && second < At(backAt, row, 0))),
                TimeSpan.FromSeconds(100 + second)
            );
        }

        var told = DowningCandidates.Select(
            snapshot,
            snapshot.Find("ann"),
            monitor,
            NodeTimes.Default,
            _ => false,
            DowningRules.Default
        );

        Assert.Equal(
            cutOff,
            string.Join(
                ' ',
                told.Where(v => v.Reasons.Contains(DownReason.Partitioned)).Select(v => v.Incarnation.Name)
            )
        );

        static double At(string times, Incarnation incarnation, double otherwise) =>
            Names(times).FirstOrDefault(t => t.StartsWith(incarnation.Name, StringComparison.Ordinal)) is { } time
                ? double.Parse(time.Split(':')[1], System.Globalization.CultureInfo.InvariantCulture)
                : otherwise;
    }

    [Fact]
    public void Who_had_the_port_of_a_node_that_starts_is_looked_at_at_once()
    {
        var snapshot = Rows.Of("ann bob ann:starting");
        Assert.Equal(
            snapshot.Incarnations[0],
            Assert
                .Single(
                    DowningCandidates.Select(
                        snapshot,
                        snapshot.Incarnations[2],
                        new PeerMonitor(),
                        NodeTimes.Default,
                        _ => false,
                        DowningRules.Default
                    )
                )
                .Incarnation
        );
    }

    private static string[] Names(string list) => list.Split(' ');
}
