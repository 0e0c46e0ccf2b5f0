using System.Collections.Immutable;
using Akka.Actor;

namespace ActorCluster.Rooms;

/// <summary>Who on this node follows which room, and who owns it. Thread-safe.</summary>
internal sealed class RoomListeners
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Followed> _rooms = new(StringComparer.Ordinal);
    private readonly Dictionary<IActorRef, string> _owners = [];

    public void Add(string room, IRoomListener listener)
    {
        lock (_lock)
        {
            if (!_rooms.TryGetValue(room, out var followed)) _rooms[room] = followed = new Followed();
            if (!followed.Listeners.Contains(listener)) followed.Listeners = followed.Listeners.Add(listener);
        }
    }

    /// <summary>Returns the room's owner where nobody follows it any more.</summary>
    public IActorRef? Remove(string room, IRoomListener listener)
    {
        lock (_lock)
        {
            if (!_rooms.TryGetValue(room, out var followed)) return null;
            followed.Listeners = followed.Listeners.Remove(listener);
            if (followed.Listeners.Length > 0) return null;
            _rooms.Remove(room);
            if (followed.Owner is not null) _owners.Remove(followed.Owner);
            return followed.Owner;
        }
    }

    public ImmutableArray<IRoomListener> Of(string room)
    {
        lock (_lock) return _rooms.TryGetValue(room, out var followed) ? followed.Listeners : [];
    }

    /// <summary>Notes who owns a room and returns who did before, where that is another one.</summary>
    public IActorRef? Owned(string room, IActorRef owner)
    {
        lock (_lock)
        {
            if (!_rooms.TryGetValue(room, out var followed) || owner.Equals(followed.Owner)) return null;
            var former = followed.Owner;
            if (former is not null) _owners.Remove(former);
            (followed.Owner, _owners[owner]) = (owner, room);
            return former;
        }
    }

    /// <summary>An owner is gone; returns who followed his room.</summary>
    public ImmutableArray<IRoomListener> Gone(IActorRef owner)
    {
        lock (_lock)
        {
            if (!_owners.Remove(owner, out var room) || !_rooms.TryGetValue(room, out var followed)) return [];
            followed.Owner = null;
            return followed.Listeners;
        }
    }

    private sealed class Followed
    {
        public ImmutableArray<IRoomListener> Listeners { get; set; } = [];

        public IActorRef? Owner { get; set; }
    }
}
