using System.Runtime.InteropServices;

namespace ActorCluster.ChatRooms;

/// <summary>Gathers the calls to a room that come while the thread pool is busy, so that they cross the link as one message. Waits for no clock; thread-safe.</summary>
/// <remarks><see cref="CallTable"/> bounds it.</remarks>
internal sealed class CallOutbox(Action<IRoomMessage> send) : IThreadPoolWorkItem
{
    private readonly Lock _lock = new();
    private Dictionary<string, List<RoomCall>> _waiting = new(StringComparer.Ordinal);
    private Dictionary<string, List<RoomCall>> _leaving = new(StringComparer.Ordinal);
    private bool _isQueued;

    public void Add(RoomCall call)
    {
        lock (_lock)
        {
            (CollectionsMarshal.GetValueRefOrAddDefault(_waiting, call.Room, out _) ??= []).Add(call);
            if (_isQueued) return;
            _isQueued = true;
        }
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false); // Behind all who may bring more.
    }

    void IThreadPoolWorkItem.Execute()
    {
        lock (_lock) (_waiting, _leaving) = (_leaving, _waiting);
        foreach (var calls in _leaving.Values)
        {
            if (calls is [var only]) send(only);
            else foreach (var some in calls.Chunk(RoomCallBundle.CallsMax)) send(new RoomCallBundle(some));
        }
        _leaving.Clear();
        lock (_lock)
        {
            _isQueued = _waiting.Count > 0;
            if (!_isQueued) return;
        }
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }
}
