namespace ActorCluster.Placement;

/// <summary>Decides which media server each participant of a conference uses. It has no clock, database or randomness.</summary>
internal sealed class ParticipantPlacer
{
    /// <summary>One more server, or a move, must save the links this much: less than one picture, and as much as ten voices.</summary>
    private const double WorthMbit = 0.5;

    /// <summary>Moves fill a server only up to this load, so that the next participant does not undo them.</summary>
    private const double MoveLoadMax = 0.9;

    /// <summary>A conference with less than this share of a full server is not split; <see cref="Balance"/> moves it whole.</summary>
    private const double SmallShare = 0.25;

    private readonly AssignmentRequest _request;
    private readonly PlacementView _view;
    private readonly ConferenceLayout _layout = new();
    private readonly Dictionary<string, string> _rejections = new(StringComparer.Ordinal);
    private readonly Dictionary<long, MediaNode> _usable;
    private readonly Dictionary<long, double> _free;
    private readonly Dictionary<(string, string), double> _carriedForOthers;

    /// <summary>The servers that take participants.</summary>
    private readonly List<MediaNode> _open;

    /// <summary>The moves so far with their former servers, by which a trial is undone.</summary>
    private readonly Stack<(Attendee Person, MediaNode? From)> _moves = new();

    private ParticipantPlacer(AssignmentRequest request, PlacementView view)
    {
        _request = request;
        _view = view;
        var usable = view.Nodes.Where(node => node.HasRooms && !request.Unusable.Contains(node.IncarnationId)).ToList();
        _usable = usable.ToDictionary(node => node.IncarnationId);
        _free = usable.ToDictionary(node => node.IncarnationId, node => view.FreeOn(node, request.Conference));
        _carriedForOthers = view.Links.Capacities.Keys.ToDictionary(
            link => link,
            link => view.Carried(link, but: request.Conference)
        );
        _open = usable.FindAll(node =>
            !request.Leaving.Contains(node.IncarnationId)
            && (IsHome(node) || node is { HasRelays: true, Obstacle: null })
        );
    }

    public static Assignment Decide(AssignmentRequest request, PlacementView view) =>
        new ParticipantPlacer(request, view).Decide();

    private Assignment Decide()
    {
        var people = _request.People;
        foreach (var person in people)
            _layout.Put(person, _usable.GetValueOrDefault(person.Server));
        foreach (var person in people.Where(person => _request.Leaving.Contains(person.Server)))
            TryPlace(person, _open);
        foreach (var person in people.Where(person => _layout.ServerOf(person) is null))
        {
            if (TryPlace(person, _open.Count > 0 ? _open : [.. _usable.Values.Where(IsHome)]) is { } reason)
                _rejections[person.Name] = reason;
        }

        if (!_request.IsPinned)
        {
            foreach (var zone in people.Select(person => person.Zone).Distinct())
                Localize(zone);
            foreach (var node in _layout.InUse.ToList())
                Relieve(node);
        }

        return new Assignment(NextHome(), _layout.Servers, _rejections, _layout.Parts());
    }

    /// <summary>Returns why that is not possible, or null. A full server still admits participants, but a full link does not.</summary>
    private string? TryPlace(Attendee person, List<MediaNode> nodes)
    {
        var before = _layout.Traffic();
        var moves = _moves.Count;
        if (Options(person, nodes, before).MinBy(option => option.Rank) is not { } best)
            return "no node has a media server with relays";
        Move(person, best.Node);
        if (best.OverloadsLink && !_request.IsPinned)
            Localize(person.Zone);
        if (OverloadedLink(before) is not { } reason)
            return null;
        Undo(moves);
        return reason;
    }

    /// <summary>Moves the participants of a zone to its servers, if that saves the links enough. One alone would save nothing.</summary>
    private void Localize(string zone)
    {
        var local = _open.FindAll(node => node.Zone == zone);
        if (local.Count == 0 || _layout.Servers.Count < 2)
            return;
        var before = _layout.Traffic();
        var moves = _moves.Count;
        foreach (
            var person in _request.People.Where(person =>
                person.Zone == zone && _layout.ServerOf(person) is { } on && on.Zone != zone
            )
        )
        {
            var fitting = Options(person, local, before).Where(option => option.Load <= MoveLoadMax);
            if (fitting.MinBy(option => option.Rank) is not { } best)
                break;
            Move(person, best.Node);
        }

        if (before.Values.Sum() - _layout.Traffic().Values.Sum() < WorthMbit || OverloadedLink(before) is not null)
            Undo(moves);
    }

    /// <summary>Moves the newest participants off a server that the conference has outgrown.</summary>
    private void Relieve(MediaNode node)
    {
        if (LoadOf(node) <= 1 || IsSmallOn(node))
            return;
        var others = _open.FindAll(other => other != node);
        foreach (var person in _request.People.Reverse().Where(person => _layout.ServerOf(person) == node))
        {
            var fitting = Options(person, others, _layout.Traffic())
                .Where(option => option is { Load: <= MoveLoadMax, OverloadsLink: false });
            if (LoadOf(node) <= MoveLoadMax || fitting.MinBy(option => option.Rank) is not { } best)
                return;
            Move(person, best.Node);
        }
    }

    private List<Option> Options(
        Attendee person,
        List<MediaNode> nodes,
        Dictionary<(string, string), double> trafficBefore
    )
    {
        var present = _layout.ServerOf(person);
        _layout.Put(person, null);
        var options = nodes.ConvertAll(node =>
        {
            var isNew = _layout.Servers.Count > 0 ? _layout.CountOn(node) == 0 : !IsHome(node);
            _layout.Put(person, node);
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
            _layout.Put(person, null);
            return option;
        });
        _layout.Put(person, present);
        return options;
    }

    /// <summary>A link that is beyond its capacity and carries more than before; null for none.</summary>
    private string? OverloadedLink(Dictionary<(string, string), double> before) =>
        _carriedForOthers.Count == 0
            ? null
            : _layout
                .Traffic()
                .Where(link => link.Value > before.GetValueOrDefault(link.Key) + 1e-9)
                .Select(link =>
                    _view.Links.Overloaded(link.Key, link.Value + _carriedForOthers.GetValueOrDefault(link.Key))
                )
                .FirstOrDefault(reason => reason is not null);

    private double LoadOf(MediaNode node) => 1 - ((_free[node.IncarnationId] - _layout.UnitsOn(node)) / node.Units);

    private bool IsSmallOn(MediaNode node) =>
        _layout.CountOn(node) == _layout.Servers.Count && _layout.UnitsOn(node) < SmallShare * node.Units;

    private bool IsHome(MediaNode node) => node.IncarnationId == _request.Home;

    private MediaNode? NextHome() =>
        _layout.InUse.FirstOrDefault(IsHome)
        ?? _layout.InUse.MaxBy(_layout.CountOn)
        ?? _usable.GetValueOrDefault(_request.Home);

    private void Move(Attendee person, MediaNode to)
    {
        _moves.Push((person, _layout.ServerOf(person)));
        _layout.Put(person, to);
    }

    private void Undo(int movesKept)
    {
        while (_moves.Count > movesKept)
        {
            var (person, from) = _moves.Pop();
            _layout.Put(person, from);
        }
    }

    /// <summary>A server for a participant, and the figures if they used it.</summary>
    private sealed record Option(MediaNode Node, bool OverloadsLink, bool Fits, double Mbit, bool IsNew, double Load)
    {
        /// <summary>The lowest is the best: the least traffic on links among those that fit, else the least load.</summary>
        public (bool, bool, double, bool, double) Rank =>
            (OverloadsLink, !Fits, Fits ? Math.Round(Mbit + (IsNew ? WorthMbit : 0), 3) : 0, Fits && IsNew, Load);
    }
}
