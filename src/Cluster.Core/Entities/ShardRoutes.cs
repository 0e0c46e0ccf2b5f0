using System.Runtime.InteropServices;

namespace ActorCluster.Entities;

/// <summary>
/// Knows on which node each shard is, so that calls to many entities travel as one batch. It is only a shortcut: that node's
/// shard region still decides, and forwards what has moved. Calls to a shard whose node is not known wait here, while one message
/// asks for it. Knows no clock; thread-safe.
/// </summary>
/// <param name="outbox">Sends.</param>
/// <param name="shardOf">The shard of an entity; null for an entity whose calls always go through the region.</param>
internal sealed class ShardRoutes(CallOutbox outbox, Func<string, (EntityRegion, string)?> shardOf)
{
    private const int AskAgainMs = 50;
    private const int AskAgainMsMax = 400;

    private readonly Lock _lock = new();
    private readonly Dictionary<(EntityRegion Region, string Shard), Shard> _shards = [];
    private readonly HashSet<Shard> _sought = [];
    private volatile bool _usesBatches;

    /// <summary>Called with an entity before a call that has waited for its shard leaves; the result is sent ahead of it.</summary>
    public Func<string, IEntityMessage?> Ahead { get; set; } = static _ => null;

    /// <summary>How long a call that went in a batch waits at least until it is retried.</summary>
    public int PauseMs { get; set; }

    /// <summary>How many calls waited for their shard at the last tick.</summary>
    public int Held { get; private set; }

    public bool UsesBatches => _usesBatches;

    /// <summary>Sends a call, or keeps it until its shard is found.</summary>
    public void Send(PendingCall call, long nowMs)
    {
        var message = (IEntityMessage)call.Message;
        lock (_lock)
        {
            if (call.IsHeld)
                return;
            var shard = ShardOf(message.Key);
            if (call.Via is not null && shard?.Home == call.Via)
                shard.Home = null; // It went unanswered there.
            if (shard is not { Home: null })
            {
                Dispatch(call, shard?.Home, nowMs);
                return;
            }
            call.IsHeld = true;
            shard.Held.Add(call);
            Seek(shard, message.Key, nowMs);
        }
    }

    /// <summary>False while the entity's shard is still to be found.</summary>
    /// <param name="message">Is not kept.</param>
    /// <param name="nowMs">By the clock of the calls.</param>
    /// <param name="wasUnanswered">The shard is to be located again.</param>
    public bool TrySend(IEntityMessage message, long nowMs, bool wasUnanswered = false)
    {
        lock (_lock)
        {
            var shard = ShardOf(message.Key);
            if (wasUnanswered)
                shard?.Home = null;
            if (shard is { Home: null })
                Seek(shard, message.Key, nowMs);
            else
                outbox.Add(message, shard?.Home);
            return shard is not { Home: null };
        }
    }

    /// <summary>The answer to a <see cref="LocateEntity"/>.</summary>
    public void Found(string key, PeerNode home, long nowMs)
    {
        lock (_lock)
        {
            if (ShardOf(key) is not { Home: null } shard || home.IsGone)
                return;
            shard.Home = home;
            Release(shard, nowMs);
        }
    }

    /// <summary>An entity has answered from a node; null if not in a batch.</summary>
    /// <remarks>If its shard has moved, the next LocateEntity follows the calls that are being forwarded.</remarks>
    public void Heard(string key, PeerNode? from, long nowMs)
    {
        lock (_lock)
        {
            if (ShardOf(key) is not { Home: { } former } shard || former == from)
                return;
            _sought.Add(shard);
            (shard.Home, shard.AskAtMs, shard.PauseMs) = (null, nowMs + (2 * AskAgainMs), AskAgainMs);
            outbox.Add(new LocateEntity(key), former);
        }
    }

    /// <summary>A node has ended. Its shards are to be located again, and soon, since what was asked before may have gone to it.</summary>
    public void Forget(PeerNode node)
    {
        lock (_lock)
        {
            foreach (var shard in _shards.Values.Where(shard => shard.Home == node))
                shard.Home = null;
            foreach (var shard in _sought)
                (shard.AskAtMs, shard.PauseMs) = (0, AskAgainMs);
        }
    }

    /// <param name="usesBatches">All members understand it.</param>
    /// <param name="nowMs">By the clock of the calls.</param>
    public void Tick(bool usesBatches, long nowMs)
    {
        lock (_lock)
        {
            _usesBatches = usesBatches;
            Held = _sought.Sum(shard => shard.Held.Count);
            if (_sought.Count == 0 && usesBatches)
                return;
            foreach (var shard in _sought.ToList())
            {
                shard.Held.RemoveAll(call => call.HasEnded);
                if (!usesBatches)
                    Release(shard, nowMs);
                else if (shard.Held.Count > 0)
                    Seek(shard, shard.Held[0].Target, nowMs);
            }
            if (!usesBatches)
                _shards.Clear();
        }
    }

    private Shard? ShardOf(string key) =>
        _usesBatches && shardOf(key) is { } name
            ? CollectionsMarshal.GetValueRefOrAddDefault(_shards, name, out _) ??= new Shard()
            : null;

    private void Seek(Shard shard, string key, long nowMs)
    {
        if (_sought.Add(shard))
            (shard.AskAtMs, shard.PauseMs) = (0, AskAgainMs);
        if (nowMs < shard.AskAtMs)
            return;
        (shard.AskAtMs, shard.PauseMs) = (nowMs + shard.PauseMs, Math.Min(2 * shard.PauseMs, AskAgainMsMax));
        outbox.Add(new LocateEntity(key));
    }

    private void Release(Shard shard, long nowMs)
    {
        _sought.Remove(shard);
        shard.Held.Sort(static (one, other) => one.Number.CompareTo(other.Number));
        foreach (var call in shard.Held.Where(call => !call.HasEnded))
        {
            if (Ahead(call.Target) is { } first)
                outbox.Add(first, shard.Home);
            Dispatch(call, shard.Home, nowMs);
        }
        shard.Held = [];
    }

    private void Dispatch(PendingCall call, PeerNode? home, long nowMs)
    {
        call.Sent(nowMs, home is null ? 0 : PauseMs); // A batch is hardly ever lost, unless its node ends, which is noticed.
        (call.Via, call.IsHeld) = (home, false);
        outbox.Add((IEntityMessage)call.Message, home);
    }

    private sealed class Shard
    {
        public PeerNode? Home { get; set; }

        public List<PendingCall> Held { get; set; } = [];

        public long AskAtMs { get; set; }

        public int PauseMs { get; set; }
    }
}
