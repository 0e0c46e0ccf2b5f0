using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>
/// A room by the real rules, with its journal in a list. It decides at once, and answers and tells when the journal has
/// it.
/// </summary>
/// <remarks>Thread-safe.</remarks>
internal sealed class MemoryRoom(string name, MemoryCluster cluster)
{
    private readonly Lock _lock = new();
    private readonly IRoomRules _room = ConferenceKey.Is(name) ? new Conference() : new ChatRoom(name);
    private readonly Dictionary<ClientId, CommandMemory> _clients = [];
    private readonly List<RoomItem> _journal = [];
    private readonly Queue<Action> _uncommitted = new();
    private readonly HashSet<IEntityListener> _listeners = [];
    private long _decided;
    private long _cut;
    private int _members;

    private long Head => _cut + _journal.Count;

    public IReadOnlyList<RoomItem> Journal
    {
        get
        {
            lock (_lock)
                return [.. _journal];
        }
    }

    /// <summary>Nobody is told of what commits.</summary>
    public bool IsMute { get; set; }

    public int Listeners
    {
        get
        {
            lock (_lock)
                return _listeners.Count;
        }
    }

    public static RoomItem Copy(RoomItem item) => item with { Encoded = null };

    public Task<RoomReply> Execute(RoomCommand command, CommandId id, long after)
    {
        var answer = new TaskCompletionSource<RoomReply>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _uncommitted.Enqueue(Handle(command, id, after, answer));
            Commit();
        }
        return answer.Task;
    }

    /// <summary>Answers and tells what waits, unless the journal is held up.</summary>
    public void Commit()
    {
        lock (_lock)
            while (!cluster.IsHeldUp && _uncommitted.TryDequeue(out var next))
                next();
    }

    public MembershipStatus StandingOf(string user, bool withState)
    {
        lock (_lock)
        {
            var state = withState ? _room.StateFor(user, default) : null;
            return new MembershipStatus(_room.JoinedSeq(user), Head, _members, state)
            {
                ReadsFrom = _room.ReadsFrom(user),
                IsClosed = _room.IsClosed,
            };
        }
    }

    public void Follow(IEntityListener listener)
    {
        lock (_lock)
        {
            _listeners.Add(listener);
            listener.OnSubscribed(Head, _members);
        }
    }

    public void Unfollow(IEntityListener listener)
    {
        lock (_lock)
            _listeners.Remove(listener);
    }

    public void Type(string user)
    {
        lock (_lock)
        {
            if (_room.JoinedSeq(user) == 0)
                return;
            foreach (var listener in _listeners)
                listener.OnSignal(new RoomTyping("", user));
        }
    }

    /// <summary>Another node owns the room now: it knows nobody who listens.</summary>
    public void Move()
    {
        List<IEntityListener> before;
        lock (_lock)
        {
            before = [.. _listeners];
            _listeners.Clear();
        }
        foreach (var listener in before)
            listener.OnSubscriptionLost();
    }

    public IReadOnlyList<RoomItem> Read(long after, int limit)
    {
        lock (_lock)
            return [.. _journal.Skip((int)Math.Clamp(after - _cut, 0, _journal.Count)).Take(limit).Select(Copy)];
    }

    /// <summary>Drops all items but the newest ones, as a retention does.</summary>
    public void Keep(int newest)
    {
        lock (_lock)
        {
            var cut = Math.Max(0, _journal.Count - newest);
            _journal.RemoveRange(0, cut);
            _cut += cut;
        }
    }

    /// <summary>Decides, and returns what is to be done when all before it is committed.</summary>
    private Action Handle(RoomCommand command, CommandId id, long after, TaskCompletionSource<RoomReply> answer)
    {
        if (!_clients.TryGetValue(id.Client, out var client))
            client = _clients[id.Client] = new CommandMemory();
        if (client.Find(id.Sequence) is { } known)
            return () => answer.SetResult(known);
        if (client.IsForgotten(id.Sequence))
            return TooOld;
        if (after > 0 && !client.HasHandled(after))
            return () =>
                answer.SetException(
                    new CallFailedException(
                        CallFailure.OutOfOrder,
                        $"Room {name} has not seen the client's command {after}, which must come first; send it again, then this one."
                    )
                );
        if (command is ChangeCommand change)
            command = change with { Original = _journal.Find(i => i.Seq == change.MessageSeq)?.Event as SaidEvent };
        if (command is SayCommand { Files.Count: > 0 } say)
            command = say with { AttachableFiles = cluster.Files.Waiting(name, say.User, say.Files) };
        var decision = _room.Decide(command, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
        if (decision.Event is null)
        {
            client.Handled(id.Sequence);
            var refusal = new RoomReply(decision.Refusal, decision.KnownSeq, _room.Members)
            {
                Head = _decided,
                ReadsFrom = _room.ReadsFrom(command.User),
                Remark = decision.KnownSeq > 0 ? ReplyRemark.AlreadyIn : ReplyRemark.None,
                Starts = decision.Starts,
            };
            return () => answer.SetResult(refusal);
        }
        if (client.HasHandled(id.Sequence) && after != IRoomHost.Unordered)
            return TooOld; // A later one took effect: now it would turn their order round.
        var item = new RoomItem(++_decided, decision.Event, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
        var changes = _room.Apply(item.Event, item.Seq);
        item.MembersAfter = _room.Members;
        var reply = new RoomReply(decision.Refusal, decision.Refusal == RoomRefusal.None ? item.Seq : 0, _room.Members)
        {
            ReadsFrom = _room.ReadsFrom(command.User),
            Starts = decision.Starts,
        };
        if (decision.Refusal == RoomRefusal.None)
            client.Executed(id.Sequence, reply);
        else
            client.Handled(id.Sequence);
        return () =>
        {
            _journal.Add(item);
            if (
                item.Event is ChangedEvent changed
                && _journal.FindIndex(i => i.Seq == changed.MessageSeq) is >= 0 and var at
            )
                _journal[at] = _journal[at] with
                {
                    Event = changed.Apply((SaidEvent)_journal[at].Event, item.Seq),
                    Encoded = null,
                };
            if (item.Event is SaidEvent said)
                cluster.Files.Said(item.Seq, said.Files);
            if (item.Event is DeletedEvent deleted)
                cluster.Files.Deleted(name, deleted.MessageSeq);
            foreach (var change in changes)
                cluster.Lists.Note(name, change, item.Event.User);
            _members = reply.Members;
            answer.SetResult(reply);
            if (IsMute)
                return;
            foreach (var listener in _listeners)
                cluster.Pushes.Send(listener, [Copy(item)]);
        };

        void TooOld() =>
            answer.SetException(
                new CallFailedException(
                    CallFailure.TooOld,
                    $"Command {id.Sequence} to room {name} is older than the last 256 commands of its client; whether an earlier copy took effect is not known any more."
                )
            );
    }
}
