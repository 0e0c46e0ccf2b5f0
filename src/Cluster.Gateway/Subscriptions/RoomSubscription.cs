using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What <see cref="RoomSubscription.ReadAsync"/> has found.</summary>
internal enum ReadOutcome
{
    /// <summary>What this node has in memory, perhaps nothing. The subscription is woken when there is more.</summary>
    Current,

    /// <summary>Items of the journal. More may follow without a wake-up.</summary>
    Behind,

    /// <summary>The next items have expired, and the cursor has passed them. Tell the client, and read again.</summary>
    Skipped,

    /// <summary>The database or the room does not answer. Read again after <see cref="RoomSubscription.RetryAfter"/>.</summary>
    Unavailable,
}

/// <summary>One user's stream of one room: what it shows, from where, and until when. A transport's subclass only frames it.</summary>
/// <remarks>One reader at a time reads and moves the cursor. Any thread may recheck or close it.</remarks>
/// <param name="subscriber">Its connection.</param>
/// <param name="key">The room's key.</param>
/// <param name="room">The room as the client calls it.</param>
/// <param name="start">From <see cref="Subscriber.FindStartAsync"/>, or from the reply to a join.</param>
internal abstract class RoomSubscription(Subscriber subscriber, string key, string room, StreamStart start)
    : IRoomSubscriber
{
    public static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(200);

    private readonly int _rechecksAtStart = start.Rechecks;
    private volatile RoomRelay? _relay;
    private volatile int _openRechecks;
    private volatile bool _isClosed;
    private (long Since, GrowthCursor Cursor)? _growth;

    public string Key => key;

    public string Room => room;

    public string User => subscriber.User;

    public bool OnlyWatches => subscriber.OnlyWatches;

    /// <summary>Of the membership that is streamed.</summary>
    public RoomAccess Access { get; set; } = start.Access;

    /// <summary>What the cursor has passed and the client is yet to get; null for nothing.</summary>
    public AudienceDigest? Held { get; private set; }

    /// <summary>The cursor: the last sequence number that the client was given, or that is <see cref="Held"/>.</summary>
    public long After { get; set; } = start.Access.Clamp(start.After);

    /// <summary>Null while nothing may be shown: before it is open, during a recheck, and after its end.</summary>
    public RoomRelay? Relay => _openRechecks == 0 && !_isClosed ? _relay : null;

    /// <summary>The same, but also null unless this node knows that the user is still a member. The cursor may lag behind.</summary>
    public RoomRelay? RelayOfMember => Relay is { } relay && relay.HasNoneFrom(After, EndsWith) ? relay : null;

    /// <summary>The database has gone back, so the client must open a new subscription from its cursor.</summary>
    public bool IsOutdated => _relay is { IsOutdated: true };

    public void Open()
    {
        if (!subscriber.Add(this, _rechecksAtStart))
        {
            Suspend();
            _ = RecheckAsync();
        }

        Interlocked.Exchange(ref _relay, subscriber.Relays.Follow(key, this));

        // It may have been closed before its relay was known. Whoever comes last takes it off, or the relay would call it for ever.
        if (_isClosed)
            Close();
        else
            Wake();
    }

    /// <summary>Call it under no lock. A second call is harmless.</summary>
    public void Close()
    {
        Interlocked.Exchange(ref _isClosed, true);
        subscriber.Remove(this);
        _relay?.Remove(this);
    }

    /// <summary>Shows nothing from now on. Follow each call with one of <see cref="RecheckAsync"/>.</summary>
    public void Suspend() => Interlocked.Increment(ref _openRechecks);

    /// <summary>Goes on if the policy allows reading. Else it ends, and returns false.</summary>
    public async Task<bool> RecheckAsync()
    {
        if (await subscriber.WhyNotAsync(RoomEffects.Read, key).ConfigureAwait(false) is not { } rejection)
        {
            Interlocked.Decrement(ref _openRechecks);
            Wake();
            return true;
        }

        await RevokeAsync(rejection).ConfigureAwait(false);
        return false;
    }

    /// <summary>Ends it for the policy's reason. The user leaves a conference, whose media would go on without the stream.</summary>
    public Task RevokeAsync(Rejection reason)
    {
        End(reason);
        return ConferenceKey.Is(key) ? subscriber.LeaveAsync(key) : Task.CompletedTask;
    }

    /// <summary>Adds the items that follow the cursor without a gap to an empty list. Pass each through <see cref="Take"/>.</summary>
    /// <exception cref="InvalidDataException">A newer release wrote one of them.</exception>
    public async ValueTask<ReadOutcome> ReadAsync(List<RoomItem> into, int max)
    {
        if (Relay is not { } relay)
            return ReadOutcome.Current;
        var outcome =
            relay.TryRead(After, into, max, out var last) || last is null
                ? ReadOutcome.Current
                : await ReadJournalAsync(relay, last.Value, into, max).ConfigureAwait(false);
        if (Relay is null)
            into.Clear(); // They may be newer than a recheck that has begun meanwhile.
        return outcome;
    }

    /// <summary>Moves the cursor to an item, and returns it as the user may see it.</summary>
    public RoomItem Take(RoomItem item)
    {
        After = item.Seq;
        if (_growth is not null && Relay is { Drafts.IsEmpty: true })
            _growth = null;

        // Clients of every release reconnect their media after a placed item.
        return item.Event is ConferenceEvent.Assigned { IsMove: true } moved && moved.User == User
            ? item with
            {
                Event = new ConferenceEvent.Placed(moved.Server),
                Encoded = null,
            }
            : Access.Shown(item);
    }

    /// <summary>What the open messages have gained. Call it after the items that were read are sent, and send each at once.</summary>
    public IEnumerable<Growth> TakeGrowth()
    {
        if (Relay?.Drafts is not { IsEmpty: false } drafts)
            yield break;
        if (_growth?.Since != Access.Since)
            _growth = (Access.Since, new GrowthCursor());
        var shown = _growth.Value.Cursor;
        shown.KeepOnly(drafts);
        if (RelayOfMember is null)
            yield break;
        foreach (var (of, (draft, head)) in drafts)
        {
            if (Relay is not null && of >= Access.From && head <= After && shown.Advance(of, draft.Text) is { } growth)
                yield return growth;
        }
    }

    /// <summary>In place of <see cref="Take"/>: adds an item to <see cref="Held"/> if it is about another member of an audience.</summary>
    public bool TryHold(RoomItem item, TimeSpan now)
    {
        if (!item.Event.IsOfAudience || item.Event.User == User)
            return false;
        Held = (Held ?? new AudienceDigest(item.Seq, now)).With(item);
        After = item.Seq;
        return true;
    }

    /// <summary>Send it before any later item, and when it is due.</summary>
    public AudienceDigest? TakeHeld()
    {
        var held = Held;
        Held = null;
        return held;
    }

    /// <summary>Whether an item ends the membership. It is the last one that the user gets.</summary>
    public bool EndsWith(RoomItem item) => Access.EndsWith(item, User);

    /// <summary>What the client is told when this event has ended the membership.</summary>
    public Rejection ReasonOf(RoomEvent? last) =>
        last switch
        {
            LeftEvent { IsReplaced: true } => Rejections.OtherDevice(room),
            ConferenceEvent.Did { Act: ConferenceAct.End } => Rejections.Of(RoomRefusal.Ended, room),
            ConferenceEvent.Did or ManagedEvent => Rejections.Of(RoomRefusal.Removed, room),
            _ => new(nameof(RoomRefusal.NotInRoom), $"You left {RoomKey.Describe(room)} on another connection."),
        };

    /// <inheritdoc />
    public abstract void RoomChanged(RoomRelay relay);

    /// <inheritdoc />
    public void DraftsChanged() => Wake();

    /// <inheritdoc />
    public virtual void Typing(string user)
    {
        // Not every transport has a frame for it.
    }

    /// <summary>There may be something to read.</summary>
    protected abstract void Wake();

    /// <summary>The subscription has ended without an item that says so. Tell the client <c>left</c>.</summary>
    protected abstract void OnEnded(Rejection reason);

    private void End(Rejection reason)
    {
        OnEnded(reason);
        Close();
    }

    /// <summary>For a cursor that is further behind than this node remembers.</summary>
    private async Task<ReadOutcome> ReadJournalAsync(RoomRelay relay, long last, List<RoomItem> into, int max)
    {
        var rows = await relay.ReadAsync(After, max).ConfigureAwait(false);
        if (rows is null || relay.IsOutdated)
            return ReadOutcome.Unavailable;
        var expiredUpTo = rows.Count == 0 ? last : Math.Min(last, rows[0].Seq - 1);
        if (expiredUpTo > After)
            return await SkipAsync(expiredUpTo).ConfigureAwait(false);
        into.AddRange(rows.TakeWhile((item, i) => item.Seq == After + 1 + i && item.Seq <= last));
        return ReadOutcome.Behind;
    }

    private async Task<ReadOutcome> SkipAsync(long upTo)
    {
        try
        {
            // The item that ended the membership may be among the expired ones.
            if (upTo > Access.Head && await WhyNotMemberAsync().ConfigureAwait(false) is { } reason)
            {
                End(reason);
                return ReadOutcome.Current;
            }
        }
        catch (HostException)
        {
            return ReadOutcome.Unavailable;
        }

        After = upTo;
        Held = null;
        return ReadOutcome.Skipped;
    }

    private async Task<Rejection?> WhyNotMemberAsync()
    {
        var (standing, rejection) = await subscriber.MembershipAsync(key).ConfigureAwait(false);
        return rejection ?? (standing.JoinedSeq == Access.Since ? null : Rejections.Of(RoomRefusal.NotInRoom, room));
    }
}
