using System.Collections.Concurrent;
using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>All rooms that somebody on this node follows: one subscription per room, however many followers.</summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class RoomRelayDriver : IDisposable
{
    private static readonly TimeSpan TickEvery = TimeSpan.FromMilliseconds(250);
    private const int FaultsToldMax = 1_000;

    private readonly ConcurrentDictionary<string, RoomRelay> _rooms = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, byte> _faultsTold = new(StringComparer.Ordinal);
    private readonly IRoomHost _host;
    private readonly Action<string> _tellFault;
    private readonly Timer _clock;

    /// <param name="host">Has the rooms.</param>
    /// <param name="tellFault">Called once for each reason why items cannot be read, such as one that was written by a newer release.</param>
    public RoomRelayDriver(IRoomHost host, Action<string> tellFault)
    {
        (_host, _tellFault) = (host, tellFault);
        host.WentBack += OutdateAll;
        host.UserErased += DropItemsOf;
        _clock = new Timer(_ => Tick(), null, TickEvery, TickEvery);
    }

    public RecentErasures Erasures { get; } = new();

    /// <summary>Follows a room; the follower is called whenever there may be something to read, until it is taken off the relay again.</summary>
    public RoomRelay Follow(string room, IRoomFollower follower)
    {
        while (true)
        {
            var relay = _rooms.GetOrAdd(room, static (name, driver) => new RoomRelay(name, driver), this);
            if (relay.Add(follower)) return relay;
        }
    }

    /// <summary>A page of a room's history: from memory where somebody on this node follows the room and the newest items hold it, else from the journal; null when that is needed and away.</summary>
    /// <param name="room">The room.</param>
    /// <param name="after">Sequence before the first item.</param>
    /// <param name="limit">At most so many items.</param>
    /// <param name="head">Newest sequence that the owner has named to the reader: the page must not end before it.</param>
    /// <exception cref="InvalidDataException">As of <see cref="ReadAsync"/>.</exception>
    public async Task<IReadOnlyList<RoomItem>?> PageAsync(string room, long after, int limit, long head)
    {
        var items = new List<RoomItem>();
        if (_rooms.TryGetValue(room, out var relay) && relay.TryPage(after, items, limit, head)) return items;
        var rows = await ReadAsync(room, after, limit).ConfigureAwait(false);
        if (rows is not null) relay?.Preceded(rows);
        return rows;
    }

    /// <summary>Reads items after a sequence from the journal; null when the store is away.</summary>
    /// <exception cref="InvalidDataException">The journal holds an event that this release does not know; the message says so, and the mend.</exception>
    public async Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit)
    {
        if (after >= long.MaxValue - 1) return []; // Nothing is behind the last number there is, and the next one is none.
        try
        {
            return await _host.ReadAsync(room, after, limit).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            if (_faultsTold.Count < FaultsToldMax && _faultsTold.TryAdd(cause.Message, 0)) _tellFault(cause.Message); // Once, though it is tried again and again.
            throw;
        }
    }

    /// <inheritdoc cref="StreamRewind.FindAsync" path="/summary" />
    /// <exception cref="HostException">The store does not answer.</exception>
    public Task<long> SharedAsync(string room, long after, long at, RoomStanding standing) => StreamRewind.FindAsync(after, at, standing, async seq =>
    {
        var page = await PageAsync(room, seq - 1, 1, seq).ConfigureAwait(false)
            ?? throw new HostException(HostFailure.StoreUnavailable, "The database is unavailable.");
        return page is [var item] && item.Seq == seq ? item.AtUnixMs : null;
    });

    public void Dispose()
    {
        _host.WentBack -= OutdateAll;
        _host.UserErased -= DropItemsOf;
        _clock.Dispose();
    }

    internal void Subscribe(RoomRelay relay) => _host.Follow(relay.Name, relay);

    internal void Unsubscribe(RoomRelay relay) => _host.Unfollow(relay.Name, relay);

    internal void Forget(RoomRelay relay) => _rooms.TryRemove(new KeyValuePair<string, RoomRelay>(relay.Name, relay));

    private void Tick()
    {
        var oldest = _host.OldestUnixMs;
        var rooms = _rooms.Count;
        Erasures.Expire();
        foreach (var (_, relay) in _rooms) relay.Tick(oldest, rooms);
    }

    private void DropItemsOf(string user)
    {
        Erasures.Add(user);
        foreach (var (_, relay) in _rooms) relay.DropErased();
    }

    private void OutdateAll()
    {
        foreach (var (_, relay) in _rooms)
        {
            Forget(relay);
            relay.Outdate();
        }
    }
}
