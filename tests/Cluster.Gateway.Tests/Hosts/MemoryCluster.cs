using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Membership;
using ActorCluster.Presence;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>
/// What all nodes of a test share: rooms, journal, who is connected, and switches for what may go wrong.
/// </summary>
internal sealed class MemoryCluster
{
    private readonly ConcurrentDictionary<string, MemoryRoom> _rooms = new(StringComparer.Ordinal);
    private volatile TaskCompletionSource? _readsHeldUp;
    private volatile bool _isHeldUp;

    /// <summary>Members that are up, the oldest first.</summary>
    public ImmutableArray<ChatNode> Nodes { get; set; } = [];

    /// <summary>How many connections each user has at each node.</summary>
    public ConcurrentDictionary<(string Node, string User), int> Connections { get; } = new();

    /// <summary>What people say of themselves.</summary>
    public ConcurrentDictionary<string, (Availability Show, string Text)> Said { get; } = new();

    public ConcurrentDictionary<IPresenceListener, IReadOnlyList<string>> Watchers { get; } = new();

    public Pushes Pushes { get; init; } = new();

    public MemoryLists Lists { get; } = new();

    public MemoryFiles Files => field ??= new MemoryFiles(this);

    public Dictionary<string, string> FormerNames { get; } = new(StringComparer.Ordinal);

    /// <summary>No call reaches the store.</summary>
    public bool IsStoreAway { get; set; }

    /// <summary>Why the journal's items cannot be read by this release; null when they can.</summary>
    public string? Unreadable { get; set; }

    /// <summary>Commands are decided, but neither answered nor told.</summary>
    public bool IsHeldUp
    {
        get => _isHeldUp;
        set
        {
            _isHeldUp = value;
            foreach (var (_, room) in _rooms)
                room.Commit();
        }
    }

    /// <summary>Reads of the journal wait.</summary>
    public bool AreReadsHeldUp
    {
        get => _readsHeldUp is not null;
        set
        {
            var before = _readsHeldUp;
            _readsHeldUp = value ? new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously) : null;
            before?.SetResult();
        }
    }

    public event Action? WentBack;

    /// <summary>Tells the nodes, as their heartbeats would.</summary>
    public void NoticeLoss() => WentBack?.Invoke();

    public void TellWatchers(string user)
    {
        foreach (var (listener, _) in Watchers.Where(w => w.Value.Contains(user)))
            listener.PresenceChanged([PresenceOf(user)]);
    }

    public PersonPresence PresenceOf(string user) =>
        Said.GetValueOrDefault(user).Show != Availability.Invisible
        && Connections.Any(c => c.Key.User == user && c.Value > 0)
            ? new PersonPresence(user, true)
            {
                Show = Said.GetValueOrDefault(user).Show,
                Text = Said.GetValueOrDefault(user).Text ?? "",
            }
            : new PersonPresence(user, false);

    public MemoryRoom Room(string name) =>
        _rooms.GetOrAdd(name, static (room, cluster) => new MemoryRoom(room, cluster), this);

    public async Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit)
    {
        if (_readsHeldUp is { } held)
            await held.Task;
        if (IsStoreAway)
            return null;
        if (Unreadable is { } reason)
            throw new InvalidDataException(reason);
        return Room(room).Read(after, limit);
    }
}
