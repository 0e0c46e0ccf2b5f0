using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>
/// What a room remembers of one client's commands: the last 256 that took effect, and how far it has come.
/// </summary>
internal sealed class CommandMemory
{
    private const int Kept = 256;

    private readonly SortedDictionary<long, RoomReply> _executed = [];
    private long _forgottenUpTo;
    private long _handledUpTo;

    public RoomReply? Find(long sequence) => _executed.GetValueOrDefault(sequence);

    public bool HasHandled(long sequence) => sequence <= _handledUpTo;

    public bool IsForgotten(long sequence) => sequence <= _forgottenUpTo;

    public void Handled(long sequence) => _handledUpTo = Math.Max(_handledUpTo, sequence);

    public void Executed(long sequence, RoomReply reply)
    {
        Handled(sequence);
        _executed[sequence] = reply;
        if (_executed.Count <= Kept)
            return;
        _forgottenUpTo = _executed.Keys.First();
        _executed.Remove(_forgottenUpTo);
    }
}
