using ActorCluster.Entities;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Event;
using Google.Protobuf;

namespace ActorCluster.Rooms;

/// <summary>Waking: the newest snapshot and the events behind it. Messages wait meanwhile.</summary>
internal abstract partial class RoomActor
{
    /// <summary>Null once the room is recovered.</summary>
    private List<(object Message, IActorRef Sender)>? _waiting = [];
    private RoomLoad? _load;
    private bool _isUrgent;

    private void AwaitRecovery(object message)
    {
        if (_waiting!.Count < PendingMax) _waiting.Add((message, Sender)); // The rest is sent again.
        var isUrgent = message is RoomCall or EntityCallBundle or RoomQuestion;
        if (_load is not null && (_isUrgent || !isUrgent)) return;
        _isUrgent = isUrgent;
        _journal.Loader.Add(_load ??= new RoomLoad(_id, Self), isUrgent);
    }

    private void Recover(RoomLoad load)
    {
        if (load != _load) return; // Of the life before a restart.
        _load = null;
        if (load.Failure is { } cause)
        {
            if (StoreErrors.Permanent(cause) is null) Leave(FailureOf(cause));
            else _leaving = FailureOf(cause);
        }
        else if (TryReplay(load) && _memory.Head < load.Highest)
        {
            if (load.Rows.Count > 0)
            {
                _journal.Loader.Add(_load = new RoomLoad(_id, Self) { Highest = load.Highest, After = _memory.Head }, _isUrgent);
                return;
            }
            Restart(); // The retention has moved its events into a snapshot since that was looked for.
        }
        (_committed, _members) = (_memory.Head, _memory.Members);
        ServeWhatWaited();
    }

    private bool TryReplay(RoomLoad load)
    {
        var seq = load.After;
        try
        {
            if (load.Snapshot is { } snapshot)
            {
                _memory.Restore(RoomWire.ReadSnapshot(snapshot.Manifest, snapshot.Bytes), _snapshotSeq = seq);
                // Most rooms save their snapshot as their last deed.
                if (load.Oldest is var (oldest, at) && _setup.Retention.LetsGo(oldest, at, seq, _setup.Time.GetUtcNow())) Retire(seq, Task.CompletedTask);
            }
            load.Rows.Sort(static (one, other) => one.Seq.CompareTo(other.Seq));
            foreach (var row in load.Rows)
            {
                seq = row.Seq;
                _memory.Replay(RoomWire.ReadEvent(row.Manifest, row.Bytes), seq);
            }
            return true;
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidProtocolBufferException)
        {
            // It keeps running to report that: a room that stopped here would restart with each call.
            _leaving = new EntityFailure(HostFailure.Faulted, $"{Called} cannot be read at event {seq}: {cause.Message}");
            Context.GetLogger().Error("{0}", _leaving.Text);
            return false;
        }
    }

    private void ServeWhatWaited()
    {
        if (_waiting is not { } waiting) return;
        _waiting = null;
        foreach (var (message, sender) in waiting) OnCommand(message, sender);
    }
}
