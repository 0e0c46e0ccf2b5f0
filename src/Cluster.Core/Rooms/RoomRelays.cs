using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>The relays of all rooms that somebody on this node follows. Thread-safe.</summary>
internal sealed class RoomRelays : EntityRelays<RoomItem>
{
    private readonly IRoomHost _host;
    private long _oldestUnixMs;

    public RoomRelays(IRoomHost host, Action<string> reportFault)
        : base(host, reportFault)
    {
        _host = host;
        host.UserErased += DropItemsOf;
    }

    public RecentErasures Erasures { get; } = new();

    /// <summary>As of the last tick, older items have expired.</summary>
    public long OldestUnixMs => Volatile.Read(ref _oldestUnixMs);

    /// <inheritdoc cref="EntityRelays{TItem}.Subscribe" />
    public RoomRelay Follow(string room, IRoomSubscriber subscriber) => (RoomRelay)Subscribe(room, subscriber);

    /// <inheritdoc cref="IRoomHost.AskForDraft" />
    public void AskForDraft(string room, long of) => _host.AskForDraft(room, of);

    /// <summary>A page of a room's history: from memory if a relay has it, else from the journal.</summary>
    public override async Task<IReadOnlyList<RoomItem>?> PageAsync(string key, long after, int limit, long head)
    {
        var items = new List<RoomItem>();
        var relay = (RoomRelay?)Relays.GetValueOrDefault(key);
        if (relay is not null && relay.TryPage(after, items, limit, head))
            return items;
        var rows = await ReadAsync(key, after, limit).ConfigureAwait(false);
        if (rows is not null)
            relay?.Preceded(rows);
        return rows;
    }

    public override async Task<StreamBounds> BoundsAsync(string key) =>
        (await _host.MembershipAsync(key, "").ConfigureAwait(false)).Bounds with
        {
            First = 1,
        };

    public override void Dispose()
    {
        _host.UserErased -= DropItemsOf;
        base.Dispose();
    }

    protected override Task<IReadOnlyList<RoomItem>?> ReadJournalAsync(string key, long after, int limit) =>
        _host.Store.ReadAsync(key, after, limit);

    protected override EntityRelay<RoomItem> NewRelay(string key) => new RoomRelay(key, this, new RoomWindow());

    protected override void Tick()
    {
        if (_host is null)
            return; // The timer has overtaken the constructor.
        Volatile.Write(ref _oldestUnixMs, _host.Store.OldestUnixMs);
        Erasures.Expire();
        base.Tick();
    }

    private void DropItemsOf(string user)
    {
        Erasures.Add(user);
        foreach (var (_, relay) in Relays)
            ((RoomRelay)relay).DropErased();
    }
}
