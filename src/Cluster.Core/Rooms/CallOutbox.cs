using System.Runtime.InteropServices;

namespace ActorCluster.Rooms;

/// <summary>Gathers the calls to a room that come while the thread pool is busy, so that they cross the link as one message. Waits for no clock; thread-safe.</summary>
/// <remarks><see cref="CallTable"/> bounds it.</remarks>
internal sealed class CallOutbox(Action<IRoomMessage> send) : IThreadPoolWorkItem
{
    private readonly Lock _lock = new();
    private Dictionary<string, List<IRoomMessage>> _waiting = new(StringComparer.Ordinal);
    private Dictionary<string, List<IRoomMessage>> _leaving = new(StringComparer.Ordinal);
    private bool _isQueued;

    /// <summary>Questions go this way too, or they would overtake the call before them.</summary>
    public void Add(IRoomMessage call)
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
            if (calls.Count == 1 || calls.Exists(call => call is not RoomCall)) calls.ForEach(send);
            else SendBundled([.. calls.Cast<RoomCall>()]);
        }
        _leaving.Clear();
        lock (_lock)
        {
            _isQueued = _waiting.Count > 0;
            if (!_isQueued) return;
        }
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    private void SendBundled(List<RoomCall> calls)
    {
        foreach (var some in FrameBudget.Split(calls, FrameBudget.SizeOf, RoomCallBundle.CallsMax)) send(new RoomCallBundle(some));
    }
}
