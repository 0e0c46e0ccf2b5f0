using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The fanouts of rooms: one <see cref="RoomFanout"/> for each room that has subscribers on this node. Thread-safe.
/// </summary>
internal sealed class RoomFanouts : EntityFanouts<RoomItem>
{
    private const int ExpireEveryMs = 1_000;

    private readonly IRoomHost _host;
    private long _oldestUnixMs;

    public RoomFanouts(IRoomHost host, Action<string> reportError)
        : base(host, reportError)
    {
        _host = host;
        host.UserErased += DropItemsOf;
    }

    public RecentErasures Erasures { get; } = new();

    /// <inheritdoc cref="EntityFanouts{TItem}.Subscribe" />
    public RoomFanout SubscribeToRoom(string room, IRoomSubscriber subscriber) =>
        (RoomFanout)Subscribe(room, subscriber);

    /// <inheritdoc cref="IRoomHost.AskForDraft" />
    public void AskForDraft(string room, long messageSeq) => _host.AskForDraft(room, messageSeq);

    /// <summary>
    /// Returns a page of a room's history: from memory if the room's fanout has it, otherwise from the journal.
    /// </summary>
    public override async Task<IReadOnlyList<RoomItem>?> PageAsync(string key, long after, int limit, long head)
    {
        var items = new List<RoomItem>();
        var fanout = (RoomFanout?)Fanouts.GetValueOrDefault(key);
        if (fanout is not null && fanout.TryPage(after, items, limit, head))
            return items;
        var rows = await ReadAsync(key, after, limit).ConfigureAwait(false);
        if (rows is not null)
            fanout?.Prepend(rows);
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

    protected override EntityFanout<RoomItem> NewFanout(string key) => new RoomFanout(key, this, new RoomWindow());

    protected override void Tick()
    {
        if (_host is null)
            return; // The base class's timer has fired before this constructor finished.
        Erasures.Expire();
        base.Tick();
        var oldest = _host.Store.OldestUnixMs;
        if (Math.Abs(oldest - Volatile.Read(ref _oldestUnixMs)) < ExpireEveryMs)
            return;
        foreach (var (_, fanout) in Fanouts)
            ((RoomFanout)fanout).Expire(oldest);
        Volatile.Write(ref _oldestUnixMs, oldest);
    }

    private void DropItemsOf(string user)
    {
        Erasures.Add(user);
        foreach (var (_, fanout) in Fanouts)
            ((RoomFanout)fanout).DropErased();
    }
}
