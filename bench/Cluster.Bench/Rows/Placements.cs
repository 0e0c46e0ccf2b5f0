using System.Text.Json.Nodes;
using ActorCluster.Bench.Meetings;
using ActorCluster.Placement;

namespace ActorCluster.Bench.Rows;

/// <summary>How evenly conferences are spread over nodes: real meetings, in virtual time.</summary>
internal static class Placements
{
    /// <summary>A tie goes to the first node, as with an imported order of hosts.</summary>
    private const string InOrder = "_ties_in_order";

    private const int Nodes = 5;
    private const int BurstSize = 200;

    private static readonly DateTimeOffset s_midnight = DateTimeOffset.UnixEpoch;
    private static readonly TimeSpan s_reportEvery = TimeSpan.FromSeconds(10);

    /// <summary>
    /// In both scenes: the highest load that any node has at any moment, by the least that a perfect spread would need.
    /// </summary>
    public static Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var meetings = Meeting.Read(options.Input);
        var figures = new Dictionary<string, double>();
        var (moves, moved) = (0, 0);
        foreach (
            var (scene, capacity, play) in new (
                string,
                double,
                Func<IReadOnlyList<Meeting>, int, VirtualCluster, double>
            )[]
            {
                ("burst", 32, Burst),
                ("day", 52, Day),
            }
        ) // At the fullest moment three quarters of it are needed.
        {
            foreach (
                var (name, policy, mayMove, larger) in new (string, Func<Random, IPlacementPolicy>, bool, double)[]
                {
                    ("", _ => WeightedParticipants.Instance, true, 1),
                    ("_double_capacity", _ => WeightedParticipants.Instance, true, 2), // Nothing leaves a node that is half idle.
                    (InOrder, _ => WeightedParticipants.Instance, true, 1),
                    ("_no_moves", _ => WeightedParticipants.Instance, false, 1),
                    ("_round_robin", _ => new RoundRobin(), false, 1),
                    ("_least_conferences", _ => LeastConferences.Instance, false, 1),
                    ("_two_choices", random => new TwoChoices(random), false, 1),
                }
            )
            {
                var ratios = new List<double>();
                for (var seed = 1; seed <= options.Runs; seed++)
                {
                    var random = new Random(seed);
                    var cluster = new VirtualCluster(
                        Nodes,
                        capacity * larger,
                        policy(random),
                        name == InOrder ? null : random,
                        mayMove
                    );
                    ratios.Add(play(meetings, seed, cluster));
                    if (name.Length == 0)
                        (moves, moved) = (Math.Max(moves, cluster.Moves), Math.Max(moved, cluster.MovedPeople));
                }
                figures[scene + name] = ratios.Max();
                if (!options.Json)
                    Console.Error.WriteLine(
                        $"{scene + name}: worst {ratios.Max():0.000}, median {Window.Median(ratios):0.000}"
                    );
            }
            (figures[$"{scene}_moves"], figures[$"{scene}_moved_people"]) = (moves, moved);
            (moves, moved) = (0, 0);
        }
        foreach (var (name, value) in ZoneScenes.Figures(meetings))
            figures[name] = value;
        return Task.FromResult(
            new Figure("placement", figures["burst"], "max/mean load")
            {
                Yardstick = figures["burst_least_conferences"],
                Ratio = figures["burst"] / figures["burst_least_conferences"],
                More = figures,
                Config = new Dictionary<string, JsonNode?>
                {
                    ["nodes"] = Nodes,
                    ["conferences"] = BurstSize,
                    ["seeds"] = options.Runs,
                    ["meetings"] = meetings.Count,
                },
            }
        );
    }

    /// <summary>
    /// 200 conferences are made within a minute, and people come ten minutes later. The older half of the meetings is
    /// known, the conferences are drawn from the newer one.
    /// </summary>
    private static double Burst(IReadOnlyList<Meeting> meetings, int seed, VirtualCluster cluster)
    {
        var random = new Random(seed);
        foreach (var known in meetings.Take(meetings.Count / 2))
            cluster.Learn(known.Series, known.People);
        var drawn = meetings.Skip(meetings.Count / 2).ToArray();
        random.Shuffle(drawn);
        var calls = drawn
            .Take(BurstSize)
            .Select(
                (meeting, i) =>
                {
                    var begins = s_midnight.AddMinutes(10 + ((double)i / BurstSize));
                    return new Call(
                        $"{meeting.Series}-{i}",
                        begins,
                        s_midnight.AddMinutes(30),
                        meeting.People,
                        IsAnnounced: random.Next(2) == 0
                    );
                }
            );
        return Play(calls, cluster);
    }

    /// <summary>
    /// All meetings whose start and end are known, laid over one day. Nothing is known at its beginning; each is made
    /// when it begins, and half of them say how many will come.
    /// </summary>
    private static double Day(IReadOnlyList<Meeting> meetings, int seed, VirtualCluster cluster)
    {
        var random = new Random(seed);
        var timed = meetings.Where(m => m.Length is not null).ToArray();
        random.Shuffle(timed); // Many begin in the same minute.
        var calls = timed.Select(
            (meeting, i) =>
            {
                var begins = s_midnight + meeting.Start.TimeOfDay;
                return new Call(
                    $"{meeting.Series}-{i}",
                    begins,
                    begins + meeting.Length!.Value,
                    meeting.People,
                    IsAnnounced: random.Next(2) == 0
                );
            }
        );
        return Play(calls.OrderBy(c => c.Begins), cluster);
    }

    /// <returns>
    /// The highest load of one node, by the highest that all would have if each moment's load were spread evenly: no
    /// order of placing and moving can do with less.
    /// </returns>
    private static double Play(IEnumerable<Call> calls, VirtualCluster cluster)
    {
        var (waiting, highest, least) = (new Queue<Call>(calls), 0.0, 0.0);
        for (var now = s_midnight; waiting.Count + cluster.Conferences > 0; now += s_reportEvery / Nodes)
        {
            while (waiting.TryPeek(out var next) && next.Begins <= now)
                cluster.Begin(waiting.Dequeue(), now);
            var units = cluster.Units(now); // Before the report: a node has carried the load that it then sheds.
            (highest, least) = (Math.Max(highest, units.Max()), Math.Max(least, units.Average()));
            cluster.Report(now);
        }
        return highest / least;
    }
}
