using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>
/// What a room's stored events say about one source: which of its entries they are, and what was changed here. Pure.
/// </summary>
/// <param name="source">The <see cref="ImportMark.Source"/>.</param>
internal sealed class RoomPast(uint source)
{
    /// <summary>Beyond this, the older half is forgotten, and replies to it lose their threads.</summary>
    private const int RunsMax = 2_000_000;

    private static readonly Comparer<Run> s_byId = Comparer<Run>.Create((one, other) => one.Id.CompareTo(other.Id));

    private readonly List<Run> _runs = [];
    private readonly HashSet<string> _changedHere = new(StringComparer.Ordinal);
    private readonly HashSet<string> _imported = new(StringComparer.Ordinal);

    private (string? User, long Seq, long SeqOfAnother) _lastLocal;

    /// <summary>The last event that was added.</summary>
    public long Seq { get; set; }

    /// <summary>The latest time of any event.</summary>
    public long AtUnixMs { get; private set; }

    /// <summary>The id of the last entry that was imported.</summary>
    public long LastId { get; set; }

    /// <summary>The last event that came from the source.</summary>
    public long LastImportedSeq { get; private set; }

    /// <summary>The users whom somebody has removed here, and who have not returned.</summary>
    public HashSet<string> RemovedHere { get; } = new(StringComparer.Ordinal);

    /// <summary>The members whose people get other ids in this import.</summary>
    public HashSet<string> Superseded { get; } = new(StringComparer.Ordinal);

    public bool HasLocalMessages => _lastLocal.Seq > 0;

    /// <summary>Returns the last message that came neither from the source nor from a user.</summary>
    public long LastLocalMessageFor(string user) => _lastLocal.User == user ? _lastLocal.SeqOfAnother : _lastLocal.Seq;

    public void Add(StoredEvent stored, long seq)
    {
        Seq = seq;
        AtUnixMs = Math.Max(AtUnixMs, stored.AtUnixMs);
        if (stored.Import is not { } mark || mark.Source != source)
        {
            _changedHere.UnionWith(ImpliedBy(stored.Event).Append(SubjectOf(stored.Event)).OfType<string>());
            if (stored.Event is ManagedEvent { Act: RoomAct.Remove or RoomAct.Ban } removal)
                RemovedHere.Add(removal.Whom);
            if (stored.Event is JoinedEvent)
                RemovedHere.Remove(stored.Event.User);
            if (stored.Event is SaidEvent { User: var author })
                _lastLocal = (author, seq, LastLocalMessageFor(author));
            return;
        }

        LastImportedSeq = seq;
        if (stored.Event is JoinedEvent or CreatedEvent)
            _imported.Add(stored.Event.User);
        if (mark.Id == 0)
            return;
        LastId = Math.Max(LastId, mark.Id);
        if (_runs is [.., var last] && last.Id + last.Length == mark.Id && last.Seq + last.Length == seq)
            _runs[^1] = last with { Length = last.Length + 1 };
        else
            _runs.Add(new(mark.Id, seq, 1));
        if (_runs.Count > RunsMax)
            _runs.RemoveRange(0, RunsMax / 2);
    }

    /// <summary>Returns the event that an entry became; 0 for none.</summary>
    public long SeqOf(long id) => RunAt(id) is var run && id < run.Id + run.Length ? run.Seq + id - run.Id : 0;

    /// <summary>Returns the event of the last imported entry up to an id; 0 for none.</summary>
    public long SeqUpTo(long id) =>
        RunAt(id) is { Length: > 0 } run ? run.Seq + Math.Min(id - run.Id, run.Length - 1) : 0;

    /// <summary>Returns whether another room has no message that this one lacks.</summary>
    public bool Covers(RoomPast other) =>
        !other.HasLocalMessages
        && other._runs.TrueForAll(run => SeqOf(run.Id) > 0 && SeqOf(run.Id + run.Length - 1) > 0);

    /// <summary>Returns whether an event would undo what somebody has done here.</summary>
    public bool Overrides(RoomEvent roomEvent) => SubjectOf(roomEvent) is { } subject && _changedHere.Contains(subject);

    /// <summary>Returns whether the source has made a user a member.</summary>
    public bool HasBrought(string user) => _imported.Contains(user);

    /// <summary>Returns what an event sets; null if it sets nothing that another event could have set.</summary>
    private static string? SubjectOf(RoomEvent roomEvent) =>
        roomEvent switch
        {
            CreatedEvent or JoinedEvent or LeftEvent or ErasedEvent => $"member {roomEvent.User}",
            BlockedEvent => $"block {roomEvent.User}",
            ManagedEvent { Act: RoomAct.Title } => "title",
            ManagedEvent { Act: RoomAct.Topic } => "topic",
            ManagedEvent { Act: RoomAct.Close or RoomAct.Open } => "closed",
            ManagedEvent { Act: RoomAct.Invite or RoomAct.Remove or RoomAct.Ban or RoomAct.Forgive } did =>
                $"member {did.Whom}",
            ManagedEvent appoint => $"role {appoint.Whom}",
            DataSetEvent => "data",
            PinnedEvent pinned => $"pin {pinned.MessageSeq}",
            EditedEvent edited => $"text {edited.MessageSeq}",
            _ => null,
        };

    /// <summary>Returns what an event decides besides its subject.</summary>
    private static string[] ImpliedBy(RoomEvent roomEvent) =>
        roomEvent switch
        {
            CreatedEvent => [$"role {roomEvent.User}", "title", "topic", "data", "closed"],
            JoinedEvent => [$"role {roomEvent.User}"],
            DeletedEvent deleted => [$"pin {deleted.MessageSeq}"],
            _ => [],
        };

    private Run RunAt(long id)
    {
        var index = _runs.BinarySearch(new(id, 0, 0), s_byId);
        index = index >= 0 ? index : ~index - 1;
        return index >= 0 ? _runs[index] : default;
    }

    /// <summary>Entries with consecutive ids, which became consecutive events.</summary>
    private readonly record struct Run(long Id, long Seq, long Length);
}
