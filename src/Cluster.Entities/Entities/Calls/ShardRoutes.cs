using System.Runtime.InteropServices;
using ActorCluster.Common;

namespace ActorCluster.Entities;

/// <summary>
/// Caches which node hosts each shard, so that calls to many entities can travel in one batch. The cache is only a
/// shortcut: the receiving node's shard region still decides, and forwards calls whose shard has moved. Calls to a
/// shard with an unknown node are held here while a <see cref="LocateEntity"/> asks for it. The caller supplies the
/// time. Thread-safe.
/// </summary>
/// <param name="outbox">Sends the messages.</param>
/// <param name="shardOf">
/// Returns the shard of a key; null for an entity whose calls always go through the region.
/// </param>
internal sealed class ShardRoutes(CallOutbox outbox, Func<string, (EntityRegion, string)?> shardOf)
{
    /// <summary>The delays before an unanswered <see cref="LocateEntity"/> is sent again.</summary>
    private static readonly Backoff s_askAgain = new(TimeSpan.FromMilliseconds(50), TimeSpan.FromMilliseconds(400));

    private readonly Lock _lock = new();
    private readonly Dictionary<(EntityRegion Region, string Shard), Shard> _shards = [];
    private readonly HashSet<Shard> _beingLocated = [];
    private volatile bool _usesBatches;

    /// <summary>
    /// Called with an entity's key before a held call is sent. A message that it returns is sent ahead of that call.
    /// </summary>
    public Func<string, IEntityMessage?> MessageToSendFirst { get; set; } = static _ => null;

    /// <summary>The minimum time before a call that was sent in a batch is retried.</summary>
    public int PauseMs { get; set; }

    /// <summary>How many calls waited for their shard at the last tick.</summary>
    public int HeldCallCount { get; private set; }

    public bool UsesBatches => _usesBatches;

    /// <summary>Sends a call, or holds it until its shard is located.</summary>
    public void Send(PendingCall call, long nowMs)
    {
        var message = (IEntityMessage)call.Message;
        lock (_lock)
        {
            if (call.IsHeld)
                return;
            var shard = ShardOf(message.Key);
            shard?.ForgetHomeOf(call);
            if (shard is not { Home: null })
            {
                Dispatch(call, shard?.Home, nowMs);
                return;
            }
            call.IsHeld = true;
            shard.Held.Add(call);
            Locate(shard, message.Key, nowMs);
        }
    }

    /// <summary>Lets the next call locate the shard again, after a failure that is not retried.</summary>
    public void OnFailureFrom(PendingCall call)
    {
        lock (_lock)
            ShardOf(call.Target)?.ForgetHomeOf(call);
    }

    /// <summary>Sends a message if its route is known. Returns false while its shard is still being located.</summary>
    /// <param name="message">The message. Unlike a call, it is not held.</param>
    /// <param name="nowMs">The time of <see cref="EntityCalls.NowMs"/>.</param>
    /// <param name="wasUnanswered">
    /// Whether the last attempt got no reply, so that the shard must be located again.
    /// </param>
    public bool TrySend(IEntityMessage message, long nowMs, bool wasUnanswered = false)
    {
        lock (_lock)
        {
            var shard = ShardOf(message.Key);
            if (wasUnanswered)
                shard?.Home = null;
            if (shard is { Home: null })
                Locate(shard, message.Key, nowMs);
            else
                outbox.Add(message, shard?.Home);
            return shard is not { Home: null };
        }
    }

    /// <summary>
    /// Handles the reply to a <see cref="LocateEntity"/>, and sends the calls that were held for that shard.
    /// </summary>
    public void OnLocated(string key, PeerNode home, long nowMs)
    {
        lock (_lock)
        {
            if (ShardOf(key) is not { Home: null } shard || home.IsGone)
                return;
            shard.Home = home;
            Release(shard, nowMs);
        }
    }

    /// <summary>
    /// Locates a shard again if a reply came from an unexpected node. <paramref name="from"/> is null for a reply
    /// outside a batch.
    /// </summary>
    /// <remarks>
    /// The <see cref="LocateEntity"/> is sent to the node that hosted the shard before. That node forwards it after the
    /// calls that it is still forwarding, so later calls on the new route do not overtake them.
    /// </remarks>
    public void OnReplyFrom(string key, PeerNode? from, long nowMs)
    {
        lock (_lock)
        {
            if (ShardOf(key) is not { Home: { } previousHome } shard || previousHome == from)
                return;
            _beingLocated.Add(shard);
            shard.Home = null;
            shard.AskAtMs = nowMs + (long)s_askAgain.After(1).TotalMilliseconds;
            shard.Asks = 0;
            outbox.Add(new LocateEntity(key), previousHome);
        }
    }

    /// <summary>
    /// Forgets the shards of a node that has stopped. Pending lookups are retried soon, because they may have gone to
    /// that node.
    /// </summary>
    public void Forget(PeerNode node)
    {
        lock (_lock)
        {
            foreach (var shard in _shards.Values.Where(shard => shard.Home == node))
                shard.Home = null;
            foreach (var shard in _beingLocated)
                shard.ResetBackoff();
        }
    }

    /// <summary>
    /// Retries the pending lookups or, while batches cannot be used, sends the held calls through the region.
    /// </summary>
    /// <param name="usesBatches">False while this node starts, and cannot receive batches yet.</param>
    /// <param name="nowMs">The time of <see cref="EntityCalls.NowMs"/>.</param>
    public void Tick(bool usesBatches, long nowMs)
    {
        lock (_lock)
        {
            _usesBatches = usesBatches;
            HeldCallCount = _beingLocated.Sum(shard => shard.Held.Count);
            if (_beingLocated.Count == 0 && usesBatches)
                return;
            foreach (var shard in _beingLocated.ToList())
            {
                shard.Held.RemoveAll(call => call.HasEnded);
                if (!usesBatches)
                    Release(shard, nowMs);
                else if (shard.Held.Count > 0)
                    Locate(shard, shard.Held[0].Target, nowMs);
            }
            if (!usesBatches)
                _shards.Clear();
        }
    }

    private Shard? ShardOf(string key) =>
        _usesBatches && shardOf(key) is { } name
            ? CollectionsMarshal.GetValueRefOrAddDefault(_shards, name, out _) ??= new Shard()
            : null;

    private void Locate(Shard shard, string key, long nowMs)
    {
        if (_beingLocated.Add(shard))
            shard.ResetBackoff();
        if (nowMs < shard.AskAtMs)
            return;
        shard.AskAtMs = nowMs + (long)s_askAgain.After(shard.Asks++).TotalMilliseconds;
        outbox.Add(new LocateEntity(key));
    }

    private void Release(Shard shard, long nowMs)
    {
        _beingLocated.Remove(shard);
        shard.Held.Sort(static (one, other) => one.Number.CompareTo(other.Number));
        foreach (var call in shard.Held.Where(call => !call.HasEnded))
        {
            if (MessageToSendFirst(call.Target) is { } first)
                outbox.Add(first, shard.Home);
            Dispatch(call, shard.Home, nowMs);
        }
        shard.Held = [];
    }

    private void Dispatch(PendingCall call, PeerNode? home, long nowMs)
    {
        // A batch is hardly ever lost unless its recipient stops, and that is detected separately. So a call that
        // travels in a batch can wait longer before it is retried.
        call.RecordAttempt(nowMs, home is null ? 0 : PauseMs);
        call.Via = home;
        call.IsHeld = false;
        outbox.Add((IEntityMessage)call.Message, home);
    }

    private sealed class Shard
    {
        /// <summary>The node that hosts the shard; null if unknown.</summary>
        public PeerNode? Home { get; set; }

        public List<PendingCall> Held { get; set; } = [];

        /// <summary>The earliest time at which the next <see cref="LocateEntity"/> is sent.</summary>
        public long AskAtMs { get; set; }

        public int Asks { get; set; }

        /// <summary>Forgets the shard's node if a call's last attempt did not succeed there.</summary>
        public void ForgetHomeOf(PendingCall call)
        {
            if (Home == call.Via)
                Home = null;
        }

        public void ResetBackoff()
        {
            AskAtMs = 0;
            Asks = 0;
        }
    }
}
