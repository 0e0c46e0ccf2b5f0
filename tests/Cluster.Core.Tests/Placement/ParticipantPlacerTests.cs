using ActorCluster.Placement;

namespace ActorCluster.Tests.Placement;

/// <summary>
/// A node is named by its zone and a number. The first is the home server, and everybody talks with a camera.
/// </summary>
public sealed class ParticipantPlacerTests
{
    [Theory]
    [InlineData("hq1 hq2 branch1", "hq*8", "hq1 8")]
    [InlineData("hq1 branch1", "hq*3 branch", "hq1 4")]
    [InlineData("hq1 branch1", "hq*3 branch*2", "hq1 3, branch1 2")]
    [InlineData("hq1 branch1", "branch*3", "branch1 3")]
    [InlineData("hq1 branch1", "hq*2 rome*2", "hq1 4")]
    [InlineData("hq1 branch1 rome1", "hq branch rome hq branch rome", "hq1 2, branch1 2, rome1 2")]
    [InlineData("hq1", "hq*30", "hq1 30")]
    public void Participants_use_a_server_in_their_zone_where_that_saves_a_link(
        string nodes,
        string arrivals,
        string servers
    ) => Assert.Equal(servers, Describe(new Call(nodes).Join(arrivals)));

    [Fact]
    public void A_relay_is_counted_once_however_many_receive_it()
    {
        var call = new Call("hq1 branch1");
        call.Join("hq");
        var mbit = Enumerable.Range(0, 6).Select(_ => Mbit(call.Join("branch", new MediaUse(1, 0, 0, 0)))).ToList();

        Assert.All(mbit, each => Assert.Equal(0.85, each, 3));
    }

    [Fact]
    public void A_conference_of_twice_a_nodes_capacity_overloads_no_server()
    {
        var call = new Call("hq1 hq2 hq3");
        Assert.True(MediaUse.Expected(42).Units > 2 * MediaUse.UnitsPerCapacity);

        Assert.All(Enumerable.Range(0, 42), _ =>
            Assert.All(call.Join("hq").Parts, part => Assert.InRange(part.Units, 1, MediaUse.UnitsPerCapacity))
        );
        Assert.InRange(call.Moves, 0, 42 / 3);
    }

    [Fact]
    public void A_small_conference_is_not_split_because_others_fill_its_server()
    {
        var other = new MediaRoom
        {
            Conference = "other",
            Node = "hq1",
            IncarnationId = 1,
            ExpectedParticipants = 25,
            ReservedUnits = 1_600,
            IsAnnounced = true,
        };
        Assert.Equal("hq1 5", Describe(new Call("hq1 hq2") { Others = [other] }.Join("hq*5")));
    }

    [Fact]
    public void A_full_link_rejects_the_newcomer_with_its_figures_and_moves_nobody()
    {
        var call = new Call("hq1") { Links = "hq/branch=8" };

        var assignment = call.Join("hq*2 branch*3");

        Assert.Equal("hq1 4", Describe(assignment));
        Assert.Equal("the link branch/hq would carry 13 of 8 Mbit/s", assignment.Rejections["4"]);
    }

    [Fact]
    public void A_newcomer_gets_in_if_the_link_carries_their_whole_zone_by_relays() =>
        Assert.Equal(
            "hq1 2, branch1 3",
            Describe(new Call("hq1 branch1") { Links = "hq/branch=4.5" }.Join("hq*2 branch*3"))
        );

    [Theory]
    [InlineData(false, "hq1 6")]
    [InlineData(true, "branch1 6")]
    public void The_participants_of_a_lost_server_move_and_no_others(bool isHome, string servers)
    {
        var call = new Call("hq1 branch1");
        call.Join("hq*3 branch*3");
        var moves = call.Moves;

        var assignment = call.Decide(request => request with { Unusable = [isHome ? 1 : 2] });

        Assert.Equal((servers, 3, servers[..^2]), (Describe(assignment), call.Moves - moves, assignment.Home!.Name));
    }

    [Fact]
    public void In_a_pinned_conference_nobody_moves()
    {
        var call = new Call("hq1 branch1") { IsPinned = true };
        call.Join("hq*3 branch*4");
        Assert.Equal(0, call.Moves);
    }

    [Fact]
    public void Random_calls_stay_within_their_links_and_come_to_rest()
    {
        for (var seed = 0; seed < 100; seed++)
        {
            var random = new Random(seed);
            var capacity = random.Next(2, 60);
            var call = new Call(string.Join(' ', Enumerable.Range(1, random.Next(1, 5)).Select(i => $"{Zone()}{i}")))
            {
                Links = $"a/b={capacity}",
            };
            for (var i = random.Next(1, 50); i > 0; i--)
            {
                var assignment = call.Join(Zone(), new MediaUse(1, random.Next(2), random.Next(2), 0));
                Assert.Equal(call.People.Count, assignment.Servers.Count + assignment.Rejections.Count);
                Assert.InRange(Mbit(assignment, "a", "b"), 0, capacity + 1e-6);
            }

            for (var i = 0; i < 3; i++)
                call.Decide();
            var moves = call.Moves;
            call.Decide();
            Assert.True(moves == call.Moves, $"Seed {seed} goes on moving participants.");

            string Zone() => "abc"[random.Next(3)].ToString();
        }
    }

    private static string Describe(Assignment assignment) =>
        string.Join(", ", assignment.Parts.Select(part => $"{part.Node} {part.People}"));

    private static double Mbit(Assignment assignment, string one = "hq", string other = "branch") =>
        assignment.Parts.Sum(part =>
            part.Zone == one ? part.Traffic.GetValueOrDefault(other)
            : part.Zone == other ? part.Traffic.GetValueOrDefault(one)
            : 0
        );

    private sealed class Call(string nodes)
    {
        private long _home = 1;

        public string Links { get; init; } = "";

        public bool IsPinned { get; init; }

        public MediaRoom[] Others { get; init; } = [];

        public List<Attendee> People { get; private set; } = [];

        public int Moves { get; private set; }

        /// <summary>Zones such as <c>hq*3 branch</c>, one participant after the other.</summary>
        public Assignment Join(string arrivals, MediaUse? use = null)
        {
            var zones = arrivals
                .Split(' ')
                .Select(word => word.Split('*'))
                .SelectMany(part => Enumerable.Repeat(part[0], part is [_, var n] ? int.Parse(n) : 1));
            return zones
                .Select(zone =>
                {
                    People.Add(new Attendee($"{People.Count}", zone, use ?? MediaUse.Expected(1)));
                    return Decide();
                })
                .ToList()[^1];
        }

        public Assignment Decide(Func<AssignmentRequest, AssignmentRequest>? change = null)
        {
            var request = new AssignmentRequest("call", _home, People) { IsPinned = IsPinned };
            var view = new PlacementView(
                [.. nodes.Split(' ').Select(NodeOf)],
                Others,
                ZoneLinks.Parse(Links)!,
                default
            );
            var assignment = ParticipantPlacer.Decide(change?.Invoke(request) ?? request, view);
            var next = People.ConvertAll(person =>
                person with
                {
                    Server = assignment.Servers.GetValueOrDefault(person.Name)?.IncarnationId ?? 0,
                }
            );
            Moves += People.Where((person, i) => person.Server != 0 && person != next[i]).Count();
            People = next;
            _home = assignment.Home!.IncarnationId;
            return assignment;
        }

        private static MediaNode NodeOf(string name, int index) =>
            new(index + 1, name, name[..^1], 1, IsUp: true, MediaServerState.Serves, default) { HasRelays = true };
    }
}
