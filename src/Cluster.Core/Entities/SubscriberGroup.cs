using ActorCluster.Rooms;

namespace ActorCluster.Entities;

/// <summary>Some followers of a room that are told as one item of the thread pool: to queue each of a thousand would cost more than what they do.</summary>
/// <remarks>Followers come and go under the room's lock.</remarks>
internal sealed class SubscriberGroup(RoomRelay room) : IThreadPoolWorkItem
{
    private const int Size = 32; // What waits behind a group waits for its sends, a few microseconds each.

    private volatile IRoomFollower[] _followers = [];
    private int _isScheduled;

    public bool IsFull => _followers.Length >= Size;

    public bool IsMany => _followers.Length >= Size / 2;

    public bool IsEmpty => _followers.Length == 0;

    public bool IsSingle => _followers.Length == 1;

    public IEnumerable<IRoomFollower> Followers => _followers;

    public void Add(IRoomFollower follower) => _followers = [.. _followers, follower];

    public bool Remove(IRoomFollower follower)
    {
        var before = _followers;
        var at = Array.IndexOf(before, follower);
        if (at < 0) return false;
        _followers = [.. before.AsSpan(0, at), .. before.AsSpan(at + 1)];
        return true;
    }

    public void Typing(string user)
    {
        foreach (var follower in _followers) follower.Typing(user);
    }

    public void Schedule()
    {
        if (Volatile.Read(ref _isScheduled) == 0 && Interlocked.Exchange(ref _isScheduled, 1) == 0) ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref _isScheduled, 0); // First: what comes while the followers look is told again.
        foreach (var follower in _followers) follower.RoomChanged(room);
    }
}
