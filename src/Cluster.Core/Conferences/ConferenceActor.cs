using ActorCluster.Entities;
using ActorCluster.Placement;
using ActorCluster.Rooms;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorCluster.Conferences;

/// <summary>The owner of a conference: a room's owner that also lets those go whose connection is gone, and sees to a node for audio and video.</summary>
internal sealed class ConferenceActor : RoomActor, IWithTimers
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan EmptyFor = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RefusedPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RefusedPauseMax = TimeSpan.FromSeconds(60);

    private const string Released = "nobody is there";

    private readonly string _name;
    private readonly Conference _conference;
    private readonly ConferenceMedia? _media;
    private readonly Attendance _attendance = new();
    private readonly ParticipantServers _servers;
    private readonly TimeProvider _time;
    private TimeSpan _wantedAt;
    private TimeSpan _chooseAgainAt;
    private TimeSpan _refusedPause = RefusedPause;
    private string? _cameBy;
    private MediaLeaves? _move;
    private bool _isChoosing;
    private bool _isSure; // That the store has the same node. The answer to a choice may have been lost with the former owner.

    public ConferenceActor(string room, RoomOwnerSetup setup, ConferenceMedia? media)
        : this(room, setup, media, new Conference()) { }

    private ConferenceActor(string room, RoomOwnerSetup setup, ConferenceMedia? media, Conference conference)
        : base(room, setup, conference)
    {
        (_name, _conference, _media, _time) = (ConferenceKey.NameOf(room), conference, media, setup.Entities.Time);
        _servers = new ParticipantServers(_name, conference);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Now => _time.GetElapsedTime(0);

    protected override void OnRecovered()
    {
        base.OnRecovered();
        Timers.StartPeriodicTimer(nameof(Look), Look.Instance, LookEvery);
    }

    protected override void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case Look:
                var attended = _conference.Attended.Union(_attendance.StillConnected(_conference.JoinedSeq));
                foreach (var user in _attendance.Lost(attended, Now))
                    Act(new ConferenceCommand.Lose(user));
                break;
            case MediaLeaves leaves:
                Take(leaves);
                break;
            case ServerWanted wanted:
                _servers.Want(wanted.User, wanted.Zone, Now);
                break;
            case RelayFailed failed:
                _servers.Fail(failed);
                break;
            case Chosen chosen:
                Take(chosen);
                if (_conference.Media is { Life: not 0, HasRelays: true } && _conference.People.NeedingServer > 0)
                    break;
                return;
            case Answered(var request, var assignment):
                _isChoosing = false;
                foreach (var command in _servers.Take(request, assignment))
                    Act(command);
                break;
            default:
                Attend(message, sender);
                base.Serve(message, sender);
                break;
        }
        SeeToMedia();
    }

    private void Attend(object message, IActorRef sender)
    {
        switch (message)
        {
            case EntitySubscribe listen:
                foreach (var user in listen.Attending.Concat(listen.Watching))
                    _attendance.Heard(user, Now);
                foreach (var user in listen.Attending)
                    _attendance.Connected(user, _conference.JoinedSeq(user));
                break;
            case RoomCall call:
                _attendance.Heard(call.Command.User, Now);
                if (call.Command is JoinCommand { IsAttended: true } join)
                    _attendance.Connected(join.User, _conference.JoinedSeq(join.User));
                if (_conference.Members == 0)
                    _cameBy = (
                        sender.Path.Address.HasLocalScope
                            ? Cluster.Get(Context.System).SelfAddress
                            : sender.Path.Address
                    ).ToString();
                break;
        }
    }

    private PlacementRequest Request =>
        new(_name, _conference.Plan.Expected > 0 ? _conference.Plan.Expected : null)
        {
            CameBy = _cameBy,
            HasCameras = _conference.Plan.Media.HasFlag(MediaKinds.Camera),
            IsWebinar = _conference.Plan.IsWebinar,
        };

    /// <summary>A conference on several servers moves only the participants of that one, unless an operator moves all.</summary>
    private void Take(MediaLeaves leaves)
    {
        if (_conference.IsSpread && leaves.To.Length == 0)
        {
            foreach (var command in _servers.Leave(leaves))
                Act(command);
        }
        else if (leaves.Life == _conference.Media.Life && leaves.IsLost)
        {
            // Told also where the same node gets it again, so that the clients reconnect.
            Act(new ConferenceCommand.Place(MediaPlace.None));
            _chooseAgainAt = Now;
        }
        else if (leaves.Life == _conference.Media.Life)
        {
            _move = leaves;
        }
    }

    /// <summary>Chooses a node where people are here and the conference has none that lives; gives it back once nobody was here for a while.</summary>
    private void SeeToMedia()
    {
        if (_media is not { } media || _isChoosing)
            return;
        var life = _conference.Media.Life;
        var move = _move;
        _move = null;
        if (_conference.WantsMedia)
            _wantedAt = Now;
        if (move?.Life == life)
        {
            Choose(places => places.MoveAsync(_name, move.To.Length > 0 ? move.To : null));
        }
        else if (!_conference.WantsMedia)
        {
            if (life != 0 && (_conference.HasEnded || Now - _wantedAt > EmptyFor))
                Choose(places => ReleaseAsync(places, life));
        }
        else if (Now >= _chooseAgainAt && !_conference.IsSpread && (!_isSure || !media.IsThere(life)))
        {
            Choose(places => places.PlaceAsync(Request));
        }
        else if (
            Now >= _chooseAgainAt
            && _conference.Media.HasRelays
            && _servers.RequestIfDue(Now, media.IsThere) is { } request
        )
        {
            _isChoosing = true;
            media
                .Places.AssignAsync(request)
                .PipeTo(Self, Self, assignment => new Answered(request, assignment), _ => new Chosen(null));
        }
    }

    private async Task<PlacementDecision> ReleaseAsync(IMediaRooms places, long life)
    {
        await places.ReleaseAsync(_name, life).ConfigureAwait(false);
        return new PlacementDecision { Conference = _name, Reason = Released };
    }

    private void Choose(Func<IMediaRooms, Task<PlacementDecision>> choose)
    {
        if (_isChoosing || _media is not { } media)
            return;
        _isChoosing = true;
        choose(media.Places).PipeTo(Self, Self, decision => new Chosen(decision), _ => new Chosen(null));
    }

    private void Take(Chosen chosen)
    {
        (_isChoosing, _isSure) = (false, chosen.Decision is not null);
        switch (chosen.Decision)
        {
            case null: // The store is away. Whether anything was written there, the next choice finds.
                _chooseAgainAt = Now + RefusedPause;
                break;
            case { Node: { } node } decision:
                _refusedPause = RefusedPause;
                Act(
                    new ConferenceCommand.Place(
                        new MediaPlace(node, decision.IncarnationId, decision.Reason) { HasRelays = decision.HasRelays }
                    )
                );
                break;
            case { Reason: Released }:
                _servers.Reset();
                Act(new ConferenceCommand.Place(MediaPlace.None));
                break;
            case var refused when !_media!.IsThere(_conference.Media.Life): // Else it is a move that found no better one.
                // No node has a media server, or all are full: that may change at any time, and seldom does at once.
                _chooseAgainAt = Now + _refusedPause;
                _refusedPause = _refusedPause * 2 < RefusedPauseMax ? _refusedPause * 2 : RefusedPauseMax;
                // Written once, though its figures change with each try; programs that bring their own media are not troubled with it.
                if (_conference.Media.Life != 0 || (_conference.Media == MediaPlace.None && !refused.LacksServer))
                    Act(new ConferenceCommand.Place(new MediaPlace("", 0, refused.Reason)));
                break;
        }
    }

    /// <param name="Decision">Null: the store did not answer.</param>
    private sealed record Chosen(PlacementDecision? Decision)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    private sealed record Answered(AssignmentRequest Request, Assignment Assignment)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    private sealed class Look : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        public static readonly Look Instance = new();
    }
}
