using ActorCluster.Placement;

namespace ActorCluster.Tests.Placement;

public sealed class RebalancerTests
{
    /// <summary>Loads of the conferences of three nodes; the first one reports.</summary>
    [Theory]
    [InlineData("0.3 0.3 0.2 | 0.1 | 0.4", "a0")] // The one whose move evens most.
    [InlineData("0.2 0.3 0.3 | 0.4 | 0.1", "a1")]
    [InlineData("0.5 0.1 | 0.4 | 0.5", "a1")]
    [InlineData("0.3 0.3 0.3 | 0 | 0", "a0 a1")] // Each to another node.
    [InlineData("0.2 0.2 | 0 | 0", "")] // Nobody is short of anything.
    [InlineData("0.3 0.3 | 0.7 | 0", "")] // The fullest goes first.
    [InlineData("0.8 | 0 | 0", "")] // A lone large one would wander for ever.
    [InlineData("0.4 0.4 | 0.75 | 0.75", "")]
    [InlineData("0.3 0.3 | 0 !drains | 0.55", "")]
    [InlineData("0.1 0.1 !drains | 0.5 | 0.5", "a0 a1")]
    [InlineData("0.1 0.1= !drains | 0.5 | 0.5", "a0")] // The other one stays as long as it may.
    [InlineData("0.4= 0.3 | 0 | 0", "a1")]
    [InlineData("0.9 0.1 !none | 0 | 0", "a0 a1")]
    public void What_leaves_a_node(string nodes, string leaving)
    {
        var (lives, rooms, staying) = (new List<MediaNode>(), new List<MediaRoom>(), new HashSet<string>());
        foreach (var (text, name) in nodes.Split('|').Zip(["a", "b", "c"]))
        {
            var parts = text.Split('!');
            var state = parts.ElementAtOrDefault(1)?.Trim() switch
            {
                "drains" => MediaServerState.Drains,
                "none" => MediaServerState.None,
                _ => MediaServerState.Serves,
            };
            lives.Add(new MediaNode(lives.Count + 1, name, "", 1, true, state, default));
            var loads = parts[0]
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => double.Parse(l.TrimEnd('='), System.Globalization.CultureInfo.InvariantCulture));
            if (lives.Count == 1)
                staying.UnionWith(
                    parts[0]
                        .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                        .Select((load, i) => load.EndsWith('=') ? $"a{i}" : "")
                );
            rooms.AddRange(
                loads.Select(
                    (load, i) =>
                        new MediaRoom
                        {
                            Conference = $"{name}{i}",
                            Node = name,
                            IncarnationId = lives.Count,
                            ExpectedParticipants = 1,
                            ReservedUnits = load * MediaUse.UnitsPerCapacity,
                        }
                )
            );
        }
        Assert.Equal(
            leaving,
            string.Join(
                ' ',
                Rebalancer.SelectConferencesToMove(
                    1,
                    new PlacementView([.. lives], rooms, ZoneLinks.Unlimited, default),
                    WeightedParticipants.Instance,
                    staying
                )
            )
        );
    }

    [Theory]
    [InlineData(20, 10, 0, "second")]
    [InlineData(10, 20, 0, "first")]
    [InlineData(20, 20, 500, "")] // 100 units are not worth twenty new connections.
    public void The_people_whom_a_move_disturbs_count_against_its_gain(
        int first,
        int second,
        double elsewhere,
        string leaving
    ) =>
        Assert.Equal(
            leaving,
            Leaving(
                [Node(1), Node(2)],
                Room("first", 1, 600, first),
                Room("second", 1, 600, second),
                Room("other", 2, elsewhere, 10)
            )
        );

    [Fact]
    public void A_small_idle_node_does_not_hide_a_large_one_with_room() =>
        Assert.Equal(
            "first",
            Leaving(
                [Node(1), Node(2) with { Capacity = 0.25 }, Node(3)],
                Room("first", 1, 600, 10),
                Room("second", 1, 600, 10),
                Room("other", 3, 50, 2)
            )
        );

    [Fact]
    public void None_leaves_for_a_node_behind_a_link_that_cannot_carry_it() =>
        Assert.Equal(
            "",
            Leaving([Node(1), Node(2) with { Zone = "paris" }], Room("first", 1, 600, 10), Room("second", 1, 600, 10))
        );

    private static MediaNode Node(long incarnationId) =>
        new(incarnationId, $"node{incarnationId}", "berlin", 1, true, MediaServerState.Serves, default);

    private static MediaRoom Room(string name, long incarnationId, double units, int people) =>
        new()
        {
            Conference = name,
            Node = $"node{incarnationId}",
            IncarnationId = incarnationId,
            ExpectedParticipants = people,
            PeakParticipants = people,
            ReservedUnits = units,
            Zones = ZoneDistribution.In("berlin"),
        };

    private static string Leaving(MediaNode[] nodes, params MediaRoom[] rooms) =>
        string.Join(
            ' ',
            Rebalancer.SelectConferencesToMove(
                1,
                new PlacementView([.. nodes], rooms, ZoneLinks.Parse("berlin/paris=10")!, default),
                WeightedParticipants.Instance
            )
        );
}
