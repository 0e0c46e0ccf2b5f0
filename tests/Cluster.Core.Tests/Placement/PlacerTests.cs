using System.Globalization;
using ActorCluster.Placement;

namespace ActorCluster.Tests.Placement;

public sealed class PlacerTests
{
    /// <summary>Nodes as <c>name:load[*capacity][!state]</c>, where state is drains, none or starting.</summary>
    [Theory]
    [InlineData("a:0.5 b:0.2 c:0.3", 5, "b")]
    [InlineData("a:0 b:0 c:0", 5, "a")] // Equals: the first of the list, where nobody draws.
    [InlineData("a:0.4*1 b:0.4*4", 5, "b")] // A larger machine feels it less.
    [InlineData("a:0.1*0.1 b:0.2*4", 5, "b")]
    [InlineData("a:0!drains b:0!none c:0!starting d:0.9", 3, "d")]
    [InlineData("a:0.95 b:0.96", 10, null)]
    [InlineData("a:0!drains", 1, null)]
    [InlineData("", 1, null)]
    public void The_least_loaded_that_can_take_it_gets_it(string nodes, int people, string? chosen) =>
        Assert.Equal(chosen, Decide(nodes, people).Node);

    [Fact]
    public void A_refusal_names_the_figures_and_the_mend()
    {
        var refused = Decide("a:0.9 b:0!drains", 30);
        Assert.Equal(
            "30 participants (as announced) need 2010 units, and no node can take them: a has 165 of 1650 units free; b is draining. Add a node, or raise Cluster:Node:Capacity on larger machines (1 stands for two cores)",
            refused.Reason
        );
    }

    [Fact]
    public void Nobody_is_refused_by_a_guess()
    {
        var guess = TypicalSize.Expect("huge", new TypicalSize(9, 100, 13_700), TypicalSize.Unknown, View(""));
        Assert.Equal(
            "a",
            Placer
                .Decide("huge-10", guess, ZoneDistribution.Unknown, View("a:0.9"), WeightedParticipants.Instance, null)
                .Node
        );
        Assert.Null(
            Placer
                .Decide("huge-10", guess, ZoneDistribution.Unknown, View("a:0.99"), WeightedParticipants.Instance, null)
                .Node
        ); // Not even two would find room.
    }

    [Fact]
    public void A_decision_explains_itself_line_by_line() =>
        Assert.Equal(
            """
            c: b, chosen by weighted-participants for 5 participants (as announced; 160 units)
              a: load 0.50, 1 conference; would have load 0.60
            * b: load 0.20, 1 conference; would have load 0.30
              d: load 0.00, 0 conferences; is draining
            """,
            Decide("a:0.5 b:0.2 d:0!drains", 5).ToString()
        );

    [Theory]
    [InlineData(
        "x",
        "x: b, chosen by weighted-participants for 5 participants (as announced; 160 units); mine named 'x', which is not a candidate"
    )]
    [InlineData(
        "d",
        "x: b, chosen by weighted-participants for 5 participants (as announced; 160 units); mine named 'd', which is not a candidate"
    )]
    [InlineData(
        null,
        "x: b, chosen by weighted-participants for 5 participants (as announced; 160 units); mine chose no node, so the default policy decided"
    )]
    [InlineData(
        "throw",
        "x: b, chosen by weighted-participants for 5 participants (as announced; 160 units); mine failed: out of order"
    )]
    [InlineData("a", "x: a, chosen by mine for 5 participants (as announced; 160 units)")]
    public void A_policy_of_ones_own_costs_no_conference(string? says, string line)
    {
        var decision = Placer.Decide(
            "x",
            ExpectedSize.Announced(5),
            ZoneDistribution.Unknown,
            View("a:0.5 b:0.2 d:0!drains"),
            new Mine(says),
            null
        );
        Assert.Equal(line, decision.ToString().Split('\n')[0]);
    }

    [Fact]
    public void Equals_are_drawn()
    {
        var random = new Random(1);
        var drawn = Enumerable
            .Range(0, 300)
            .Select(_ =>
                Placer
                    .Decide(
                        "x",
                        ExpectedSize.Announced(5),
                        ZoneDistribution.Unknown,
                        View("a:0 b:0 c:0"),
                        WeightedParticipants.Instance,
                        random
                    )
                    .Node!
            )
            .CountBy(n => n);
        Assert.All(drawn, n => Assert.InRange(n.Value, 70, 130));
    }

    [Fact]
    public void Whatever_the_loads_nobody_is_overloaded_and_no_other_node_would_be_better()
    {
        for (var seed = 0; seed < 500; seed++)
        {
            var random = new Random(seed);
            var nodes = string.Join(
                ' ',
                Enumerable
                    .Range(0, random.Next(1, 8))
                    .Select(i =>
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"n{i}:{random.NextDouble():0.00}*{random.Next(1, 5)}{(random.Next(5) == 0 ? "!drains" : "")}"
                        )
                    )
            );
            var decision = Placer.Decide(
                "x",
                ExpectedSize.Announced(random.Next(1, 60)),
                ZoneDistribution.Unknown,
                View(nodes),
                WeightedParticipants.Instance,
                random
            );
            var able = decision.Candidates.Where(c => c.Obstacle is null).ToList();
            Assert.Equal(able.Count == 0, decision.Node is null);
            if (able.Count > 0)
                Assert.True(
                    able.Single(c => c.Node == decision.Node).LoadAfter
                        <= Math.Min(1, able.Min(c => c.LoadAfter) + 1e-6),
                    $"seed {seed}: {decision}"
                );
        }
    }

    private static PlacementDecision Decide(string nodes, int people) =>
        Placer.Decide(
            "c",
            ExpectedSize.Announced(people),
            ZoneDistribution.Unknown,
            View(nodes),
            WeightedParticipants.Instance,
            null
        );

    private static PlacementView View(string nodes)
    {
        var (lives, rooms) = (new List<MediaNode>(), new List<MediaRoom>());
        foreach (var text in nodes.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var (name, state) = (
                text[..text.IndexOf(':', StringComparison.Ordinal)],
                text.Split('!').ElementAtOrDefault(1)
            );
            var figures = text[(name.Length + 1)..]
                .Split('!')[0]
                .Split('*')
                .Select(f => double.Parse(f, CultureInfo.InvariantCulture))
                .ToArray();
            var capacity = figures.ElementAtOrDefault(1) is > 0 and var given ? given : 1;
            lives.Add(
                new MediaNode(
                    lives.Count + 1,
                    name,
                    "",
                    capacity,
                    state != "starting",
                    state switch
                    {
                        "drains" => MediaServerState.Drains,
                        "none" => MediaServerState.None,
                        _ => MediaServerState.Serves,
                    },
                    default
                )
            );
            if (figures[0] > 0)
                rooms.Add(
                    new MediaRoom
                    {
                        Conference = $"on {name}",
                        Node = name,
                        IncarnationId = lives.Count,
                        ExpectedParticipants = 1,
                        IsAnnounced = true,
                        ReservedUnits = figures[0] * capacity * MediaUse.UnitsPerCapacity,
                    }
                );
        }
        return new PlacementView([.. lives], rooms, ZoneLinks.Unlimited, default);
    }

    private sealed class Mine(string? says) : IPlacementPolicy
    {
        public string Name => "mine";

        public string? Choose(PlacementQuestion question) =>
            says == "throw" ? throw new InvalidOperationException("out of order") : says;
    }
}
