using ActorCluster.Placement;

namespace ActorCluster.Bench.Meetings;

/// <summary>
/// Conferences with relays on three nodes. Participants come one after the other, and all talk with a camera.
/// </summary>
internal static class ZoneScenes
{
    private const int Nodes = 3;

    public static IEnumerable<(string Name, double Value)> Figures(IReadOnlyList<Meeting> meetings)
    {
        // Each meeting by itself, with its participants in three zones in turn, on nodes that are large enough for any.
        var sizes = meetings.CountBy(meeting => meeting.People).ToList();
        var played = sizes.ConvertAll(size =>
            (Count: size.Value, People: size.Key, Run: Play(size.Key, zones: Nodes, capacity: 200))
        );
        var oneServer = sizes.Sum(size =>
            size.Value * Mbit(Play(size.Key, zones: Nodes, capacity: 200, hasRelays: false).Last)
        );
        yield return ("zones_link_ratio", played.Sum(size => size.Count * Mbit(size.Run.Last)) / oneServer);
        yield return (
            "zones_moved_share",
            played.Sum(size => size.Count * size.Run.Moves) / (double)played.Sum(size => size.Count * size.People)
        );

        // The smallest conference that needs twice what one node carries, in one zone.
        var people = Enumerable
            .Range(1, 100)
            .First(count => MediaUse.Expected(count).Units >= 2 * MediaUse.UnitsPerCapacity);
        var large = Play(people, zones: 1, capacity: 1);
        yield return (
            "large_capacities",
            MediaUse.Expected(large.Last.Servers.Count).Units / MediaUse.UnitsPerCapacity
        );
        yield return ("large_highest_load", large.HighestLoad);
        yield return ("large_moves", large.Moves);
    }

    private static double Mbit(Assignment assignment) => assignment.Parts.Sum(part => part.Traffic.Values.Sum());

    private static (Assignment Last, int Moves, double HighestLoad) Play(
        int people,
        int zones,
        double capacity,
        bool hasRelays = true
    )
    {
        var nodes = Enumerable
            .Range(0, hasRelays ? Nodes : 1)
            .Select(i => new MediaNode(
                i + 1,
                $"node{i}",
                $"zone{i % zones}",
                capacity,
                true,
                MediaServerState.Serves,
                default
            )
            {
                HasRelays = hasRelays,
            });
        var view = new PlacementView([.. nodes], [], ZoneLinks.Unlimited, default);
        var placed = Placer.Decide(
            "call",
            ExpectedSize.Announced(people),
            ZoneDistribution.In("zone0"),
            view,
            WeightedParticipants.Instance,
            null
        );
        if (placed.Node is null)
            throw new InvalidOperationException(placed.ToString());

        var (attendees, moves, highest) = (new List<Attendee>(), 0, 0.0);
        Assignment? last = null;
        while (attendees.Count < people)
        {
            attendees.Add(new Attendee($"{attendees.Count}", $"zone{attendees.Count % zones}", MediaUse.Expected(1)));
            var servers = (
                last = ParticipantPlacer.Decide(
                    new("call", last?.Home!.IncarnationId ?? placed.IncarnationId, attendees),
                    view
                )
            ).Servers;
            moves += attendees.Count(person =>
                person.Server != 0 && person.Server != servers[person.Name].IncarnationId
            );
            attendees = attendees.ConvertAll(person => person with { Server = servers[person.Name].IncarnationId });
            highest = Math.Max(highest, last.Parts.Max(part => part.Units) / view.Nodes[0].Units);
        }
        return (last!, moves, highest);
    }
}
