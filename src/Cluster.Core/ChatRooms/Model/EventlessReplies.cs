using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The replies to a room's newest commands that succeeded without an event, such as the join of a member. If a retry
/// were decided anew, it could undo what has happened since. They are kept only in memory.
/// </summary>
internal sealed class EventlessReplies
{
    private const int CountMax = 128;

    private readonly OrderedDictionary<(CommandId Id, uint Fingerprint), RoomReply> _replies = [];

    public RoomReply? Find(CommandId id, RoomCommand command) => _replies.GetValueOrDefault((id, command.Fingerprint));

    public void Add(CommandId id, RoomCommand command, RoomReply reply)
    {
        if (_replies.TryAdd((id, command.Fingerprint), reply) && _replies.Count > CountMax)
            _replies.RemoveAt(0);
    }
}
