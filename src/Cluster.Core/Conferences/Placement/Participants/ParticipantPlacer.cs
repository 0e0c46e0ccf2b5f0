namespace ActorCluster.Placement;

/// <summary>
/// Decides which media server each participant of a conference uses. It has no clock, database or randomness.
/// </summary>
/// <remarks>
/// A server's <i>load</i> is a fraction of its capacity, so 1 is full. A <i>link</i> is the network connection between
/// two zones.
/// </remarks>
internal sealed class ParticipantPlacer
{
    /// <summary>
    /// The link traffic, in Mbit/s, that must be saved to justify using a further server or moving participants. It
    /// equals ten audio streams, and is less than one video.
    /// </summary>
    private const double SavingMbitMin = 0.5;

    /// <summary>
    /// Participants are moved to a server only up to this load. The margin keeps the next join from overloading the
    /// server, which would move participants off it again.
    /// </summary>
    private const double MoveLoadMax = 0.9;

    /// <summary>
    /// A conference that takes less than this share of a server's capacity is not split when that server is full.
    /// <see cref="Rebalancer"/> moves it as a whole.
    /// </summary>
    private const double SmallShare = 0.25;

    private readonly AssignmentRequest _request;
    private readonly PlacementView _view;
    private readonly ConferenceLayout _layout = new();
    private readonly Dictionary<string, string> _rejections = new(StringComparer.Ordinal);
    private readonly Dictionary<long, MediaNode> _usable;
    private readonly Dictionary<long, double> _freeUnits;

    /// <summary>The Mbit/s that other conferences cause on each link that has a capacity limit.</summary>
    private readonly Dictionary<(string, string), double> _carriedForOthers;

    /// <summary>The servers that accept participants.</summary>
    private readonly List<MediaNode> _accepting;

    /// <summary>The moves so far, each with the previous server, so that a tentative move can be undone.</summary>
    private readonly Stack<(Attendee Attendee, MediaNode? From)> _moves = new();

    private ParticipantPlacer(AssignmentRequest request, PlacementView view)
    {
        _request = request;
        _view = view;
        var usable = view
            .Nodes.Where(node => node.HasMediaServer && !request.Unusable.Contains(node.IncarnationId))
            .ToList();
        _usable = usable.ToDictionary(node => node.IncarnationId);
        _freeUnits = usable.ToDictionary(node => node.IncarnationId, node => view.FreeOn(node, request.Conference));
        _carriedForOthers = view.Links.Capacities.Keys.ToDictionary(
            link => link,
            link => view.Carried(link, except: request.Conference)
        );
        _accepting = usable.FindAll(node =>
            !request.Leaving.Contains(node.IncarnationId)
            && (IsHome(node) || node is { HasRelays: true, Obstacle: null })
        );
    }

    public static Assignment Decide(AssignmentRequest request, PlacementView view) =>
        new ParticipantPlacer(request, view).Decide();

    private Assignment Decide()
    {
        var attendees = _request.Attendees;
        foreach (var attendee in attendees)
            _layout.Put(attendee, _usable.GetValueOrDefault(attendee.Server));
        foreach (var attendee in attendees.Where(attendee => _request.Leaving.Contains(attendee.Server)))
            TryPlace(attendee, _accepting);
        foreach (var attendee in attendees.Where(attendee => _layout.ServerOf(attendee) is null))
        {
            if (TryPlace(attendee, _accepting.Count > 0 ? _accepting : [.. _usable.Values.Where(IsHome)]) is { } reason)
                _rejections[attendee.Name] = reason;
        }

        if (!_request.IsPinned)
        {
            foreach (var zone in attendees.Select(attendee => attendee.Zone).Distinct())
                Localize(zone);
            foreach (var node in _layout.InUse.ToList())
                ShedLoad(node);
        }

        return new Assignment(NextHome(), _layout.Servers, _rejections, _layout.Parts());
    }

    /// <summary>
    /// Assigns a participant to the best of these servers. Returns null on success, or else the reason. A full server
    /// still admits participants, but a full link does not.
    /// </summary>
    private string? TryPlace(Attendee attendee, List<MediaNode> nodes)
    {
        var before = _layout.Traffic();
        var moves = _moves.Count;
        if (EvaluateOptions(attendee, nodes, before).MinBy(option => option.Rank) is not { } best)
            return "no node has a media server with relays";
        Move(attendee, best.Node);
        if (best.OverloadsLink && !_request.IsPinned)
            Localize(attendee.Zone);
        if (OverloadedLink(before) is not { } reason)
            return null;
        Undo(moves);
        return reason;
    }

    /// <summary>
    /// Moves the participants of a zone to servers in that zone, if that saves enough link traffic. They move together,
    /// because moving one alone would save nothing.
    /// </summary>
    private void Localize(string zone)
    {
        var local = _accepting.FindAll(node => node.Zone == zone);
        if (local.Count == 0 || _layout.Servers.Count < 2)
            return;
        var before = _layout.Traffic();
        var moves = _moves.Count;
        var servedElsewhere = _request.Attendees.Where(attendee =>
            attendee.Zone == zone && _layout.ServerOf(attendee) is { } server && server.Zone != zone
        );
        foreach (var attendee in servedElsewhere)
        {
            var fitting = EvaluateOptions(attendee, local, before).Where(option => option.Load <= MoveLoadMax);
            if (fitting.MinBy(option => option.Rank) is not { } best)
                break;
            Move(attendee, best.Node);
        }

        if (before.Values.Sum() - _layout.Traffic().Values.Sum() < SavingMbitMin || OverloadedLink(before) is not null)
            Undo(moves);
    }

    /// <summary>Moves the newest participants off a server that the conference has outgrown.</summary>
    private void ShedLoad(MediaNode node)
    {
        if (LoadOf(node) <= 1 || IsSmallOn(node))
            return;
        var others = _accepting.FindAll(other => other != node);
        foreach (var attendee in _request.Attendees.Reverse().Where(attendee => _layout.ServerOf(attendee) == node))
        {
            var fitting = EvaluateOptions(attendee, others, _layout.Traffic())
                .Where(option => option is { Load: <= MoveLoadMax, OverloadsLink: false });
            if (LoadOf(node) <= MoveLoadMax || fitting.MinBy(option => option.Rank) is not { } best)
                return;
            Move(attendee, best.Node);
        }
    }

    /// <summary>Evaluates each server for a participant by assigning them there tentatively.</summary>
    private List<Option> EvaluateOptions(
        Attendee attendee,
        List<MediaNode> nodes,
        Dictionary<(string, string), double> trafficBefore
    )
    {
        var current = _layout.ServerOf(attendee);
        _layout.Put(attendee, null);
        var options = nodes.ConvertAll(node =>
        {
            var isNew = _layout.Servers.Count > 0 ? _layout.CountOn(node) == 0 : !IsHome(node);
            _layout.Put(attendee, node);
            var load = LoadOf(node);
            var fits = load <= 1 || (!isNew && IsSmallOn(node));
            var option = new Option(
                node,
                OverloadedLink(trafficBefore) is not null,
                fits,
                _layout.Traffic().Values.Sum(),
                isNew,
                load
            );
            _layout.Put(attendee, null);
            return option;
        });
        _layout.Put(attendee, current);
        return options;
    }

    /// <summary>
    /// Returns the rejection reason for a link that exceeds its capacity and carries more than before; null if there is
    /// none.
    /// </summary>
    private string? OverloadedLink(Dictionary<(string, string), double> before) =>
        _carriedForOthers.Count == 0
            ? null
            : _layout
                .Traffic()
                .Where(link => link.Value > before.GetValueOrDefault(link.Key) + 1e-9)
                .Select(link =>
                    _view.Links.FindOverload(link.Key, link.Value + _carriedForOthers.GetValueOrDefault(link.Key))
                )
                .FirstOrDefault(reason => reason is not null);

    /// <summary>Returns a server's load from this conference and from the capacity guaranteed to others.</summary>
    private double LoadOf(MediaNode node) =>
        1 - ((_freeUnits[node.IncarnationId] - _layout.UnitsOn(node)) / node.Units);

    /// <summary>Returns whether the whole conference is on this server, and is too small to be split.</summary>
    private bool IsSmallOn(MediaNode node) =>
        _layout.CountOn(node) == _layout.Servers.Count && _layout.UnitsOn(node) < SmallShare * node.Units;

    private bool IsHome(MediaNode node) => node.IncarnationId == _request.Home;

    /// <summary>
    /// Returns the home server from now on: the current one if it has participants, or else the server with the most.
    /// If no participant has a server, the current one stays as long as it is usable.
    /// </summary>
    private MediaNode? NextHome() =>
        _layout.InUse.FirstOrDefault(IsHome)
        ?? _layout.InUse.MaxBy(_layout.CountOn)
        ?? _usable.GetValueOrDefault(_request.Home);

    private void Move(Attendee attendee, MediaNode to)
    {
        _moves.Push((attendee, _layout.ServerOf(attendee)));
        _layout.Put(attendee, to);
    }

    private void Undo(int movesKept)
    {
        while (_moves.Count > movesKept)
        {
            var (attendee, from) = _moves.Pop();
            _layout.Put(attendee, from);
        }
    }

    /// <summary>A possible server for a participant, with the effects of choosing it.</summary>
    /// <param name="Node">The server.</param>
    /// <param name="OverloadsLink">Whether a link would exceed its capacity.</param>
    /// <param name="Fits">
    /// Whether the server has capacity, or already has all of a conference that is too small to split.
    /// </param>
    /// <param name="Mbit">The conference's traffic on all links, in Mbit/s.</param>
    /// <param name="IsNew">Whether the conference does not use the server yet.</param>
    /// <param name="Load">The server's load with the participant.</param>
    private sealed record Option(MediaNode Node, bool OverloadsLink, bool Fits, double Mbit, bool IsNew, double Load)
    {
        /// <summary>
        /// The sort key, of which the lowest is best. Options that overload no link come first, and then those that
        /// fit. Among those that fit, the least link traffic wins, where a server that the conference does not use yet
        /// is charged <see cref="SavingMbitMin"/> extra and loses a tie. The lowest load decides all remaining cases.
        /// </summary>
        public (bool, bool, double, bool, double) Rank =>
            (OverloadsLink, !Fits, Fits ? Math.Round(Mbit + (IsNew ? SavingMbitMin : 0), 3) : 0, Fits && IsNew, Load);
    }
}
