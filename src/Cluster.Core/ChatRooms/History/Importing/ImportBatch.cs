using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>An event to store, with the files that it needs from the archive.</summary>
internal readonly record struct PlannedEvent(long Seq, StoredEvent Stored, IReadOnlyList<ArchiveFile>? Files);

/// <summary>
/// Decides on the events of one commit, and applies them to the room's memory. It does no IO. If the commit fails, the
/// room must be loaded again.
/// </summary>
internal sealed class ImportBatch(TargetRoom target, ImportLimits limits, int eventsMax)
{
    /// <summary>Creates a room that none of its members may read from the start, and is removed at once.</summary>
    private const string Founder = "import";

    private readonly Dictionary<long, long> _seqs = [];
    private long _atUnixMs = target.Past.AtUnixMs;

    public List<PlannedEvent> Events { get; } = [];

    public HistoryTally Tally { get; } = new();

    /// <summary>The id of the last entry that was decided on. A later run must not decide on it again.</summary>
    public long LastId { get; private set; } = target.Past.LastId;

    private bool IsFull => Events.Count >= eventsMax;

    private ChatRoom Rules => target.Rules;

    private ArchiveRoom Wanted => target.Wanted;

    /// <summary>Adds an entry or counts why not. Returns false if it must wait for the next batch.</summary>
    public bool TryAdd(ArchiveEntry entry)
    {
        var atUnixMs = entry.At.ToUnixTimeMilliseconds();
        if (IsFull)
            return false;
        if (entry.Id <= target.Past.LastId && target.Past.SeqOf(entry.Id) > 0)
            return Skip(Reason.AlreadyImported, entry);
        if (atUnixMs < limits.OldestUnixMs)
            return Skip(entry.Id <= target.Past.LastId ? Reason.AlreadyImported : limits.Expired, entry);
        if (entry.Id <= target.Past.LastId)
            return Skip(entry.Kind == ArchiveEntry.Message ? Reason.BeforeImported : Reason.AlreadyImported, entry);
        _atUnixMs = atUnixMs;

        // A conversation can be blocked before it begins.
        if (entry.Kind is not ("created" or "blocked" or "erased") && !TryAdmitMembersBefore(entry.Id))
            return false;
        LastId = entry.Id;
        if (limits.WithoutErased(entry) is not { } kept)
            return Skip(Reason.ErasedUser, entry);
        var roomEvent = EntryEvents.ToEvent(kept, target.Memory.Head + 1, SeqOf);
        if (roomEvent is CreatedEvent created)
            roomEvent = created with
            {
                SharesHistory = Wanted.SharedHistory,
                IsOwned = created.IsOwned && !target.IsDirect,
            };
        if ((roomEvent is null ? Reason.NoMessage : Objection(roomEvent)) is { } reason)
            return Skip(reason, entry);
        Add(roomEvent!, kept);
        _seqs[entry.Id] = target.Memory.Head;
        foreach (var loss in kept.Losses)
            Tally.Change(loss, entry.Place);
        if (roomEvent is not SaidEvent message)
            return true;
        Tally.Count(message, kept.Files?.Count ?? 0);
        if (target.Past.AtUnixMs - atUnixMs > TimeSpan.MillisecondsPerDay)
            Tally.Change(Reason.KeptLonger, entry.Place);
        if (entry.Reply > 0 && message.Reply == 0)
            Tally.Change(Reason.NoMessage, entry.Place);
        return true;
    }

    /// <summary>Adds the events that the room's state still lacks after its last entry has been committed.</summary>
    public void AddDifference(RoomInfo info)
    {
        if (_atUnixMs == 0)
            _atUnixMs = limits.TimeOfEmptyRoom(Wanted.At);
        var isOnlyBlock = target.IsDirect && Wanted is { Members: [], Blockers: [_, ..] };
        if (!Rules.Exists && !isOnlyBlock)
        {
            TryAdmitMembersBefore(long.MaxValue);
            return;
        }

        foreach (var roomEvent in RoomDifference.EventsFor(Wanted, target.Memory.Save(0), info, target.Past))
        {
            if (!IsFull && Objection(roomEvent) is null)
                Add(roomEvent);
        }
    }

    /// <summary>Ends a user's access to what the source has brought into a conversation.</summary>
    public void AddWithdrawal(string user)
    {
        var upTo = target.Past.SeqUpTo(target.Past.LastId);
        if (Rules.JoinedSeq(user) is > 0 and var since && since <= upTo)
            Add(new ErasedEvent(user, upTo));
    }

    private long SeqOf(long id) =>
        id == 0 ? 0
        : _seqs.TryGetValue(id, out var seq) ? seq
        : target.Past.SeqOf(id);

    private bool Skip(Reason reason, ArchiveEntry entry)
    {
        Tally.Skip(reason, entry.Place);
        return true;
    }

    private void Add(RoomEvent roomEvent, ArchiveEntry? entry = null)
    {
        var atUnixMs = entry is null ? Math.Max(_atUnixMs, target.Past.AtUnixMs) : _atUnixMs;
        var stored = target.Memory.Append(roomEvent, atUnixMs) with
        {
            Import = new(target.SourceNumber, entry?.Id ?? 0),
        };
        Events.Add(new(target.Memory.Head, stored, entry?.Files));
    }

    /// <summary>
    /// Creates the room and lets members join, as far as the archive lacks the entries for that. In a private room, the
    /// place of a join decides what its user may read.
    /// </summary>
    private bool TryAdmitMembersBefore(long id)
    {
        var members = Wanted.Members!;
        if (!Rules.Exists)
            Create(members.Where(member => member.Since < id).MaxBy(member => member.Role ?? RoomRole.Member)?.User);
        else if (Wanted.HasOnlyMessages && target.Admitted == 0 && !TryRemoveFormerMembers())
            return false;
        for (; target.Admitted < members.Count && members[target.Admitted].Since < id; target.Admitted++)
        {
            if (IsFull)
                return false;
            if (
                new JoinedEvent(members[target.Admitted].User) is var joined
                && !target.IsDirect
                && Objection(joined) is null
            )
                Add(joined);
        }
        return true;
    }

    /// <summary>They must not get the messages that were written after they had left.</summary>
    private bool TryRemoveFormerMembers()
    {
        foreach (
            var removal in RoomDifference
                .Removals(Wanted, Rules.Save([]), target.Past)
                .Where(one => Objection(one) is null)
        )
        {
            if (IsFull)
                return false;
            Add(removal);
        }
        return true;
    }

    private void Create(string? creator)
    {
        var created = new CreatedEvent(target.IsDirect ? RoomKey.UsersOf(target.Key)[0] : creator ?? Founder)
        {
            Type = Wanted.Type!,
            Data = Wanted.Data!,
        };
        if (target.IsDirect)
        {
            Add(created);
            return;
        }

        Add(
            created with
            {
                IsOwned = true,
                Title = Wanted.Title!,
                Topic = Wanted.Topic!,
                SharesHistory = Wanted.SharedHistory,
            }
        );
        if (creator is null)
            Add(new ManagedEvent("", RoomAct.Remove, Founder, ""));
    }

    /// <summary>
    /// Returns why an event must not be stored; null if it may. The source has checked its users' rights.
    /// </summary>
    private Reason? Objection(RoomEvent roomEvent)
    {
        var isPartner = RoomKey.IsConversationOf(target.Key, roomEvent.User);
        var fits = roomEvent switch
        {
            CreatedEvent => !Rules.Exists && (isPartner || !target.IsDirect),
            JoinedEvent when Rules.IsBanned(roomEvent.User) => false,
            JoinedEvent => Rules.JoinedSeq(roomEvent.User) == 0 && (isPartner || !target.IsDirect),
            BlockedEvent => isPartner,
            ErasedEvent => isPartner || !target.IsDirect,
            LeftEvent or ManagedEvent when target.IsDirect => false,
            LeftEvent => Rules.JoinedSeq(roomEvent.User) > 0,
            ManagedEvent { Act: RoomAct.Invite } invite => Rules.JoinedSeq(invite.Whom) == 0,
            ManagedEvent { Act: RoomAct.Owner or RoomAct.Moderator or RoomAct.Member or RoomAct.Guest } appoint =>
                Rules.JoinedSeq(appoint.Whom) > 0,
            ReactedEvent { IsOff: false } reacted => ChatNames.IsEmoji(reacted.Emoji),
            _ => true,
        };
        if (!fits)
            return Reason.NoEffect;
        if (target.Past.Overrides(roomEvent))
            return Reason.ChangedHere;
        return Rules.HasNoRoomFor(roomEvent) ? Reason.RoomFull : null;
    }
}
