using ActorCluster.Rooms;

namespace ActorCluster.Entities;

/// <summary>Somebody on this node who is told what commits in a room: one for all sessions that follow it.</summary>
internal interface IEntityListener
{
    /// <summary>Users of a conference whom it listens for.</summary>
    IReadOnlyCollection<string> Attending => [];

    /// <summary>The same, for followers that <see cref="IRoomFollower.OnlyWatches"/> describes.</summary>
    IReadOnlyCollection<string> Watching => [];

    /// <summary>The answer to <see cref="IRoomHost.Follow"/>, of committed state.</summary>
    void Following(long head, int members);

    /// <summary>Committed items without a gap, at least one. A call may be lost, late or repeated.</summary>
    void News(IReadOnlyList<RoomItem> items);

    /// <summary>A member writes something.</summary>
    void Typing(string user)
    {
        // Nobody need know.
    }

    /// <summary>The room's owner is gone: follow again, now.</summary>
    void OwnerGone();
}
