using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Placement;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorCluster.Conferences;

/// <summary>
/// The sharded actor of one conference. In addition to a room actor's work, it removes participants whose connections
/// are gone, and keeps the conference placed on a media server.
/// </summary>
internal sealed class ConferenceActor : RoomActor, IWithTimers
{
    private static readonly TimeSpan SweepInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>How long a conference without participants keeps its media server.</summary>
    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(30);
    private static readonly Backoff PlacementBackoff = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(60));

    /// <summary>
    /// The reason in the result of a release. Like a rejected placement, that result has no node, so only this text
    /// tells them apart.
    /// </summary>
    private const string ReleasedReason = "the conference is empty";

    private readonly string _name;
    private readonly Conference _conference;
    private readonly ConferenceMedia? _media;
    private readonly Attendance _attendance = new();
    private readonly ParticipantServers _servers;
    private readonly TimeProvider _time;
    private TimeSpan _mediaLastNeededAt;
    private TimeSpan _nextPlacementAt;
    private int _failedPlacements;

    /// <summary>
    /// The address of the node through which the first participant joined. Placement assumes that all participants are
    /// in that node's zone.
    /// </summary>
    private string? _originAddress;
    private MediaRoomEvicted? _pendingMove;
    private bool _isPlacementRunning;

    /// <summary>
    /// Whether the database is known to have the same placement as this actor. It starts as false, because the result
    /// of a placement may have been lost with the conference's previous actor.
    /// </summary>
    private bool _isPlacementConfirmed;

    public ConferenceActor(string room, RoomActorSetup setup, ConferenceMedia? media)
        : this(room, setup, media, new Conference()) { }

    private ConferenceActor(string room, RoomActorSetup setup, ConferenceMedia? media, Conference conference)
        : base(room, setup, conference)
    {
        _name = ConferenceKey.NameOf(room);
        _conference = conference;
        _media = media;
        _time = setup.Entities.Time;
        _servers = new ParticipantServers(_name, conference);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Now => _time.GetElapsedTime(0);

    protected override void OnRecovered()
    {
        base.OnRecovered();
        Timers.StartPeriodicTimer(nameof(Sweep), Sweep.Instance, SweepInterval);
    }

    protected override void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case Sweep:
                var monitored = _conference.UsersToMonitor.Union(_attendance.StillConnected(_conference.JoinedSeq));
                foreach (var user in _attendance.FindLost(monitored, Now))
                    ExecuteOwn(new ConferenceCommand.DropDisconnected(user));
                break;
            case MediaRoomEvicted eviction:
                OnMediaRoomEvicted(eviction);
                break;
            case ServerWanted wanted:
                _servers.AddNewcomer(wanted.User, wanted.Zone, Now);
                break;
            case RelayFailed failed:
                _servers.OnRelayFailed(failed);
                break;
            case PlacementResult result:
                OnPlacementResult(result);

                // Go on to ReconcileMedia (break) only if participants still need a server, so that they are assigned
                // at once. Otherwise skip it (return), and leave any further placement call to the next message or
                // sweep.
                if (
                    _conference.Media is { IncarnationId: not 0, HasRelays: true }
                    && _conference.Participants.NeedingServer > 0
                )
                    break;
                return;
            case AssignmentResult(var request, var assignment):
                _isPlacementRunning = false;
                foreach (var command in _servers.Apply(request, assignment))
                    ExecuteOwn(command);
                break;
            default:
                RecordAttendance(message, sender);
                base.Serve(message, sender);
                break;
        }
        ReconcileMedia();
    }

    /// <summary>Records which users a message shows to be still connected.</summary>
    private void RecordAttendance(object message, IActorRef sender)
    {
        switch (message)
        {
            case EntitySubscribe subscribe:
                // Both lists name users who have a connection, which keeps them present. Only the first list also makes
                // a user leave the conference once their connections are gone.
                foreach (var user in subscribe.UsersRemovedOnDisconnect.Concat(subscribe.UsersKeptPresent))
                    _attendance.RecordSeen(user, Now);
                foreach (var user in subscribe.UsersRemovedOnDisconnect)
                    _attendance.RecordConnected(user, _conference.JoinedSeq(user));
                break;
            case RoomCall call:
                _attendance.RecordSeen(call.Command.User, Now);
                if (call.Command is JoinCommand { IsAttended: true } join)
                    _attendance.RecordConnected(join.User, _conference.JoinedSeq(join.User));
                if (_conference.Members == 0)
                {
                    var origin = sender.Path.Address;
                    _originAddress = (
                        origin.HasLocalScope ? Cluster.Get(Context.System).SelfAddress : origin
                    ).ToString();
                }
                break;
        }
    }

    private PlacementRequest Request =>
        new(_name, _conference.Plan.Expected > 0 ? _conference.Plan.Expected : null)
        {
            OriginAddress = _originAddress,
            HasCameras = _conference.Plan.Media.HasFlag(MediaKinds.Camera),
            IsWebinar = _conference.Plan.IsWebinar,
        };

    /// <summary>
    /// Handles a media room that is lost or must leave its node. In a conference on several servers, only the
    /// participants on the affected server move, unless an operator moves the whole conference.
    /// </summary>
    private void OnMediaRoomEvicted(MediaRoomEvicted eviction)
    {
        if (_conference.IsSpread && eviction.To.Length == 0)
        {
            foreach (var command in _servers.OnEvicted(eviction))
                ExecuteOwn(command);
        }
        else if (eviction.IncarnationId == _conference.Media.IncarnationId && eviction.IsLost)
        {
            // Clear the placement even if the same node is chosen again, so that the clients reconnect.
            ExecuteOwn(new ConferenceCommand.Place(MediaPlace.None));
            _nextPlacementAt = Now;
        }
        else if (eviction.IncarnationId == _conference.Media.IncarnationId)
        {
            _pendingMove = eviction;
        }
    }

    /// <summary>
    /// Starts the placement call that is due, if any: a move, the release of an idle conference's server, a placement
    /// if the conference has no live server, or an assignment of participants to servers.
    /// </summary>
    private void ReconcileMedia()
    {
        if (_media is not { } media || _isPlacementRunning)
            return;
        var incarnationId = _conference.Media.IncarnationId;
        var move = _pendingMove;
        _pendingMove = null;
        if (_conference.WantsMedia)
            _mediaLastNeededAt = Now;
        if (move?.IncarnationId == incarnationId)
        {
            StartPlacement(placement => placement.MoveAsync(_name, move.To.Length > 0 ? move.To : null));
        }
        else if (!_conference.WantsMedia)
        {
            if (incarnationId != 0 && (_conference.HasEnded || Now - _mediaLastNeededAt > IdleTimeout))
                StartPlacement(placement => ReleaseAsync(placement, incarnationId));
        }
        else if (
            Now >= _nextPlacementAt
            && !_conference.IsSpread
            && (!_isPlacementConfirmed || !media.IsMember(incarnationId))
        )
        {
            StartPlacement(placement => placement.PlaceAsync(Request));
        }
        else if (
            Now >= _nextPlacementAt
            && _conference.Media.HasRelays
            && _servers.RequestIfDue(Now, media.IsMember) is { } request
        )
        {
            _isPlacementRunning = true;
            media
                .Placement.AssignAsync(request)
                .PipeTo(
                    Self,
                    Self,
                    assignment => new AssignmentResult(request, assignment),
                    _ => new PlacementResult(null)
                );
        }
    }

    private async Task<PlacementDecision> ReleaseAsync(IMediaRooms placement, long incarnationId)
    {
        await placement.ReleaseAsync(_name, incarnationId).ConfigureAwait(false);
        return new PlacementDecision { Conference = _name, Reason = ReleasedReason };
    }

    private void StartPlacement(Func<IMediaRooms, Task<PlacementDecision>> call)
    {
        if (_isPlacementRunning || _media is not { } media)
            return;
        _isPlacementRunning = true;
        call(media.Placement)
            .PipeTo(Self, Self, decision => new PlacementResult(decision), _ => new PlacementResult(null));
    }

    private void OnPlacementResult(PlacementResult result)
    {
        _isPlacementRunning = false;
        _isPlacementConfirmed = result.Decision is not null;
        switch (result.Decision)
        {
            case null:
                // The call failed, and may or may not have been written to the database. The placement is unconfirmed,
                // so it is requested again after a delay.
                _nextPlacementAt = Now + PlacementBackoff.First;
                break;
            case { Node: { } node } decision:
                _failedPlacements = 0;
                ExecuteOwn(
                    new ConferenceCommand.Place(
                        new MediaPlace(node, decision.IncarnationId, decision.Reason) { HasRelays = decision.HasRelays }
                    )
                );
                break;
            case { Reason: ReleasedReason }:
                _servers.Reset();
                ExecuteOwn(new ConferenceCommand.Place(MediaPlace.None));
                break;
            case var rejected when !_media!.IsMember(_conference.Media.IncarnationId):
                // No node has a media server, or all are full. That seldom changes at once, so retry with a growing
                // delay. If the conference's current node is still a member, this case does not apply: only a move was
                // rejected, and the conference stays where it is.
                _nextPlacementAt = Now + PlacementBackoff.After(_failedPlacements++);

                // Store only the first rejection, although the load numbers in its reason change with each attempt. If
                // the conference has no placement and no node has a media server, store nothing: such an application
                // handles audio and video itself.
                if (
                    _conference.Media.IncarnationId != 0
                    || (_conference.Media == MediaPlace.None && !rejected.LacksServer)
                )
                    ExecuteOwn(new ConferenceCommand.Place(new MediaPlace("", 0, rejected.Reason)));
                break;
        }
    }

    /// <summary>The result of a placement, move or release, or the failure of an assignment.</summary>
    /// <param name="Decision">Null if the call threw, usually because the database is unavailable.</param>
    private sealed record PlacementResult(PlacementDecision? Decision)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    private sealed record AssignmentResult(AssignmentRequest Request, Assignment Assignment)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    /// <summary>The timer message that checks for lost participants and for due placement calls.</summary>
    private sealed class Sweep : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        public static readonly Sweep Instance = new();
    }
}
