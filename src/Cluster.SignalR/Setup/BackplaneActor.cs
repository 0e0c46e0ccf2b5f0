using System.Globalization;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorCluster.SignalR;

/// <summary>
/// Connects the <see cref="Backplane"/> to Akka.Cluster. It discovers the backplanes of the other members, passes on
/// their frames, and reports when a member is removed.
/// </summary>
/// <remarks>
/// Of any two backplanes, the one that starts later sees the other's node among the members, probes it, and is not
/// ready until their link is established. A backplane that is already running therefore does not have to look for later
/// ones. Members without a backplane receive only an occasional probe, and no cluster role is needed to mark the nodes
/// that have one.
/// </remarks>
internal sealed class BackplaneActor(Backplane backplane) : UntypedActor, IWithTimers
{
    public const string Name = "signalr-backplane";

    private const int ProbeAgainAfterTicks = 10;

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly HashSet<long> _peers = [];
    private readonly HashSet<long> _withoutBackplane = [];
    private Dictionary<long, Address> _members = [];
    private long _ticks;
    private bool _hasJoined;
    private bool _isReady;

    public ITimerScheduler Timers { get; set; } = null!;

    private long Uid => _cluster.SelfUniqueAddress.Uid;

    /// <summary>The members for which no probe has shown yet whether they run a backplane.</summary>
    private IEnumerable<long> UndeterminedMembers =>
        _members.Keys.Where(uid => !_peers.Contains(uid) && !_withoutBackplane.Contains(uid));

    protected override void PreStart()
    {
        _cluster.Subscribe(Self, typeof(ClusterEvent.IMemberEvent));
        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Backplane.TickInterval);
    }

    protected override void PostStop() => backplane.Stop();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Frame frame when frame.To == Uid:
                AddPeer(frame.From, Sender);
                backplane.Receive(frame);
                break;
            case Tick:
                backplane.Tick();
                Probe(++_ticks % ProbeAgainAfterTicks == 0 ? _members.Keys.Except(_peers) : UndeterminedMembers);
                break;
            // A probe has two steps. The first, whose id is the member's uid as a string, has found the member's system
            // guardian. The second, whose id is the uid as a number, looks for its backplane.
            case ActorIdentity { MessageId: string uidText, Subject: { } guardian }:
                Context
                    .ActorSelection(guardian.Path / Name)
                    .Tell(new Identify(long.Parse(uidText, CultureInfo.InvariantCulture)));
                break;
            case ActorIdentity { MessageId: long uid, Subject: var actor } when _members.ContainsKey(uid):
                if (actor is null)
                    _withoutBackplane.Add(uid);
                else
                    AddPeer(uid, actor);
                break;
            case ClusterEvent.IMemberEvent { Member: var member } when IsGone(member):
                if (member.UniqueAddress == _cluster.SelfUniqueAddress)
                    Context.Stop(Self);
                else
                    RemoveMember(member.UniqueAddress.Uid);
                break;
            // One gossip round raises several events, and this node's own MemberUp may come before the events of other
            // members. Acting on single events could make this node ready before it knows those members, so request the
            // whole state.
            case ClusterEvent.IMemberEvent:
                _cluster.SendCurrentClusterState(Self);
                break;
            case ClusterEvent.CurrentClusterState state:
                Update(state);
                Probe(UndeterminedMembers);
                break;
        }
        if (!_isReady)
            CheckReadiness();
    }

    private static bool IsGone(Member member) => member.Status is MemberStatus.Down or MemberStatus.Removed;

    private void Update(ClusterEvent.CurrentClusterState state)
    {
        var self = state.Members.FirstOrDefault(member => member.UniqueAddress == _cluster.SelfUniqueAddress);
        _hasJoined = self is { Status: MemberStatus.Up or MemberStatus.WeaklyUp };
        _members = state
            .Members.Where(member => member.UniqueAddress.Uid != Uid && !IsGone(member))
            .ToDictionary(member => (long)member.UniqueAddress.Uid, member => member.Address);
    }

    private void RemoveMember(long uid)
    {
        _members.Remove(uid);
        _withoutBackplane.Remove(uid);
        if (_peers.Remove(uid))
            backplane.RemovePeer(uid);
    }

    /// <summary>
    /// Probes members for a backplane. Akka.Remote replies "no such actor" for a node that it cannot reach, which would
    /// look like a node without a backplane. So the first step asks for the system guardian, which always exists.
    /// </summary>
    private void Probe(IEnumerable<long> members)
    {
        foreach (var uid in members)
            Context
                .ActorSelection(new RootActorPath(_members[uid]) / "system")
                .Tell(new Identify(uid.ToString(CultureInfo.InvariantCulture)));
    }

    /// <summary>
    /// Adds a member as a peer. A node that is not yet known as a member is ignored. That is safe, because the node
    /// sends another frame on its next tick.
    /// </summary>
    private void AddPeer(long uid, IActorRef actor)
    {
        if (!_members.TryGetValue(uid, out var address) || !_peers.Add(uid))
            return;
        var self = Self;
        backplane.AddPeer(Uid, uid, address.ToString(), frame => actor.Tell(frame, self));
    }

    private void CheckReadiness()
    {
        var awaited = UndeterminedMembers
            .Concat(_peers.Where(uid => !backplane.IsEstablished(uid)))
            .Where(_members.ContainsKey)
            .ToList();
        if (!_hasJoined)
        {
            backplane.Readiness.SetNotReadyReason(Readiness.NotJoined);
        }
        else if (awaited.Count > 0)
        {
            backplane.Readiness.SetNotReadyReason(
                $"it is waiting for a reply from {string.Join(", ", awaited.Select(uid => _members[uid]))}"
            );
        }
        else
        {
            _isReady = true;
            backplane.Readiness.Open();
            backplane.Node.Log.Ready(_peers.Count);
        }
    }

    private sealed class Tick : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        public static readonly Tick Instance = new();
    }
}
