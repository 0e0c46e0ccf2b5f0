using System.Globalization;
using ActorCluster.Placement;

namespace ActorCluster.Bench.Meetings;

/// <summary>
/// Nodes with media servers, without a store or a clock: the rules that a real cluster goes by, in virtual time.
/// </summary>
internal sealed class VirtualCluster
{
    private readonly Dictionary<string, (Call Call, MediaRoom Room)> _calls = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TypicalSize> _typical = new(StringComparer.Ordinal);
    private readonly IPlacementPolicy _policy;
    private readonly Random? _random;
    private readonly bool _moves;
    private readonly List<MediaNode> _nodes;
    private int _reports;

    /// <param name="nodes">How many, all alike.</param>
    /// <param name="capacity">Of each.</param>
    /// <param name="policy">Chooses.</param>
    /// <param name="random">Draws between equals.</param>
    /// <param name="moves">Whether conferences leave a node that carries more than others.</param>
    public VirtualCluster(int nodes, double capacity, IPlacementPolicy policy, Random? random, bool moves)
    {
        (_policy, _random, _moves) = (policy, random, moves);
        _nodes =
        [
            .. Enumerable
                .Range(1, nodes)
                .Select(i => new MediaNode(
                    i,
                    string.Create(CultureInfo.InvariantCulture, $"node{i}"),
                    "",
                    capacity,
                    true,
                    MediaServerState.Serves,
                    default
                )),
        ];
    }

    /// <summary>How many conferences have moved.</summary>
    public int Moves { get; private set; }

    /// <summary>How many people were in them.</summary>
    public int MovedPeople { get; private set; }

    /// <summary>Conferences that go on.</summary>
    public int Conferences => _calls.Count;

    /// <summary>A conference has ended that was like this.</summary>
    public void Learn(string conference, int people)
    {
        foreach (var series in new[] { ConferenceSeries.All, ConferenceSeries.Of(conference) })
            _typical[series] = Typical(series).With(people, MediaUse.Expected(people).Units);
    }

    /// <summary>The first has come: only then a conference asks for a node.</summary>
    public void Begin(Call call, DateTimeOffset now)
    {
        var series = ConferenceSeries.Of(call.Name);
        var size = call.IsAnnounced
            ? ExpectedSize.Announced(call.People)
            : TypicalSize.Expect(series, Typical(series), Typical(ConferenceSeries.All), View(now));
        var decision = Placer.Decide(call.Name, size, ZoneDistribution.Unknown, View(now), _policy, _random);
        if (decision.Node is null)
            throw new InvalidOperationException(decision.ToString());
        _calls[call.Name] = (call, MediaRoom.Of(decision, ZoneDistribution.Unknown, null, now));
    }

    /// <summary>
    /// Ends what is over, and has the next node report and do what follows from that. What it knows of the others is as
    /// old as their reports.
    /// </summary>
    public void Report(DateTimeOffset now)
    {
        foreach (var (call, _) in _calls.Values.Where(c => c.Call.Ends <= now).ToList())
        {
            _calls.Remove(call.Name);
            Learn(call.Name, call.People);
        }
        var turn = _reports++ % _nodes.Count;
        var node = _nodes[turn] = _nodes[turn] with { ReportedAt = now };
        foreach (var (call, room) in _calls.Values.Where(c => c.Room.IncarnationId == node.IncarnationId).ToList())
            _calls[call.Name] = (call, room.WithReportedUse(MediaUse.Expected(call.PresentAt(now)), now));
        if (!_moves)
            return;
        foreach (var conference in Rebalancer.SelectConferencesToMove(node.IncarnationId, View(now), _policy))
            Move(conference, now);
    }

    /// <summary>What each node really carries, in units.</summary>
    public IReadOnlyList<double> Units(DateTimeOffset now) =>
        [
            .. _nodes.Select(n =>
                _calls
                    .Values.Where(c => c.Room.IncarnationId == n.IncarnationId)
                    .Sum(c => MediaUse.Expected(c.Call.PresentAt(now)).Units)
            ),
        ];

    private void Move(string conference, DateTimeOffset now)
    {
        var (call, room) = _calls[conference];
        var decision = Placer.Decide(
            conference,
            ExpectedSize.FromRoom(room, now),
            room.Zones,
            View(now).ForMove(room, null),
            _policy,
            _random
        );
        if (decision.Node is null)
            return;
        _calls[conference] = (call, MediaRoom.Of(decision, room.Zones, room, now));
        (Moves, MovedPeople) = (Moves + 1, MovedPeople + call.PresentAt(now));
    }

    private TypicalSize Typical(string series) => _typical.GetValueOrDefault(series, TypicalSize.Unknown);

    private PlacementView View(DateTimeOffset now) =>
        new([.. _nodes], [.. _calls.Values.Select(c => c.Room)], ZoneLinks.Unlimited, now);
}
