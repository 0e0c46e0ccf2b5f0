using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>The result of <see cref="RoomSubscription.ReadAsync"/>.</summary>
internal enum ReadOutcome
{
    /// <summary>
    /// The items, if any, came from this node's memory. The subscription is woken when there are more.
    /// </summary>
    Current,

    /// <summary>The items came from the journal. More may be available without a wake-up.</summary>
    CatchingUp,

    /// <summary>
    /// The next items have expired, and the cursor has moved past them. Notify the client, and read again.
    /// </summary>
    Skipped,

    /// <summary>
    /// The database or the room did not reply. Read again after <see cref="RoomSubscription.RetryAfter"/>.
    /// </summary>
    Unavailable,
}

/// <summary>
/// One user's subscription to the events of one room. It decides which items (events as clients receive them) the user
/// may see, and when the stream ends. Each transport has a subclass that only encodes and sends the items.
/// </summary>
/// <remarks>
/// Only one reader at a time may read and move the cursor. Any thread may close the subscription or start a recheck,
/// which asks the application's policy again whether the user may read the room.
/// </remarks>
/// <param name="subscriber">The connection that owns the subscription.</param>
/// <param name="key">The room's key.</param>
/// <param name="room">The room's address, as the client names it.</param>
/// <param name="start">
/// The start position, from <see cref="Subscriber.FindStartAsync"/> or from the reply to a join.
/// </param>
internal abstract class RoomSubscription(Subscriber subscriber, string key, string room, StreamStart start)
    : IRoomSubscriber
{
    /// <summary>The delay before reading again after <see cref="ReadOutcome.Unavailable"/>.</summary>
    public static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(200);

    private readonly int _rechecksAtStart = start.Rechecks;
    private volatile RoomFanout? _fanout;
    private volatile int _pendingRechecks;
    private volatile bool _isClosed;

    /// <summary>
    /// How much text of each streamed message was sent, during the membership that began at the sequence number
    /// <c>Since</c>; null if none is tracked. A streamed message is called a draft until it is complete.
    /// </summary>
    private (long Since, DraftCursor Cursor)? _draftProgress;

    public string Key => key;

    public string Room => room;

    public string User => subscriber.User;

    /// <inheritdoc />
    public bool OnlyWatches => subscriber.OnlyWatches;

    /// <summary>The range of events that the user may read during the membership that is being streamed.</summary>
    public RoomAccess Access { get; set; } = start.Access;

    /// <summary>
    /// The audience events that the cursor has passed but that the client has not received yet; null if there are none.
    /// </summary>
    public AudienceDigest? PendingDigest { get; private set; }

    /// <summary>
    /// The cursor: the last sequence number that was sent to the client or added to <see cref="PendingDigest"/>.
    /// </summary>
    public long After { get; set; } = start.Access.Clamp(start.After);

    /// <summary>
    /// The node's fanout: its single subscription to the room, with a cache of recent events, which all local
    /// subscribers share. Null while nothing may be sent: before the subscription opens, during a recheck, and after it
    /// closes.
    /// </summary>
    public RoomFanout? Fanout => _pendingRechecks == 0 && !_isClosed ? _fanout : null;

    /// <summary>
    /// Like <see cref="Fanout"/>, but also null unless the cached events after the cursor show that the user is still a
    /// member. This check is needed because the membership may have ended at an event that the cursor has not reached
    /// yet.
    /// </summary>
    public RoomFanout? FanoutIfMember =>
        Fanout is { } fanout && fanout.HasNoneFrom(After, EndsMembership) ? fanout : null;

    /// <summary>
    /// True if the database has reverted to an earlier state. The client must then open a new subscription from its
    /// cursor.
    /// </summary>
    public bool IsOutdated => _fanout is { IsOutdated: true };

    protected abstract bool WantsReceipts { get; }

    public void Open()
    {
        if (!subscriber.Add(this, _rechecksAtStart))
        {
            Suspend();
            _ = RecheckAsync();
        }

        Interlocked.Exchange(ref _fanout, subscriber.Fanouts.SubscribeToRoom(key, this));

        // Close may have run on another thread before _fanout was assigned, and so could not unsubscribe. Call it again
        // in that case, or the fanout would notify this subscription forever.
        if (_isClosed)
            Close();
        else
            Wake();
    }

    /// <summary>Unsubscribes from the room. The caller must not hold a lock. A second call is harmless.</summary>
    public void Close()
    {
        Interlocked.Exchange(ref _isClosed, true);
        subscriber.Remove(this);
        _fanout?.Remove(this);
    }

    /// <summary>Stops sending items. Each call must be followed by one call of <see cref="RecheckAsync"/>.</summary>
    public void Suspend() => Interlocked.Increment(ref _pendingRechecks);

    /// <summary>
    /// Resumes the subscription if the policy still allows reading. Otherwise ends it and returns false.
    /// </summary>
    public async Task<bool> RecheckAsync()
    {
        if (await subscriber.AuthorizeAsync(RoomEffects.Read, key).ConfigureAwait(false) is not { } rejection)
        {
            Interlocked.Decrement(ref _pendingRechecks);
            Wake();
            return true;
        }

        await RevokeAsync(rejection).ConfigureAwait(false);
        return false;
    }

    /// <summary>
    /// Ends the subscription with the policy's rejection. In a conference the user is also made to leave, because
    /// ending the subscription alone would not stop their audio and video.
    /// </summary>
    public Task RevokeAsync(Rejection reason)
    {
        End(reason);
        return ConferenceKey.Is(key) ? subscriber.LeaveAsync(key) : Task.CompletedTask;
    }

    /// <summary>
    /// Adds the consecutive items after the cursor to an empty list. The caller must pass each through
    /// <see cref="Take"/>.
    /// </summary>
    /// <exception cref="InvalidDataException">
    /// An item was written by a newer release, and this node cannot read it.
    /// </exception>
    public async ValueTask<ReadOutcome> ReadAsync(List<RoomItem> into, int max)
    {
        if (Fanout is not { } fanout)
            return ReadOutcome.Current;
        var outcome =
            fanout.TryRead(After, into, max, out var last) || last is null
                ? ReadOutcome.Current
                : await ReadJournalAsync(fanout, last.Value, into, max).ConfigureAwait(false);
        if (Fanout is null)
            into.Clear(); // A recheck began during the read, and the user may have lost access to these items.
        return outcome;
    }

    /// <summary>Moves the cursor to an item, and returns it as the user may see it.</summary>
    public RoomItem Take(RoomItem item)
    {
        After = item.Seq;
        if (_draftProgress is not null && Fanout is { Drafts.IsEmpty: true })
            _draftProgress = null;

        // Report the user's own move to another media server as a "placed" item, which tells a client where its media
        // server is. A client reconnects its media after that item.
        return item.Event is ConferenceEvent.Assigned { IsMove: true } moved && moved.User == User
            ? item with
            {
                Event = new ConferenceEvent.Placed(moved.Server),
                Encoded = null,
            }
            : Access.Redact(item);
    }

    /// <summary>
    /// Returns the text that was added to streamed messages since the last call. Call it after sending the items that
    /// were read, and send each result immediately.
    /// </summary>
    public IEnumerable<DraftUpdate> TakeDraftUpdates()
    {
        if (Fanout?.Drafts is not { IsEmpty: false } drafts)
            yield break;
        if (_draftProgress?.Since != Access.Since)
            _draftProgress = (Access.Since, new DraftCursor());
        var growthCursor = _draftProgress.Value.Cursor;
        growthCursor.KeepOnly(drafts);
        if (FanoutIfMember is null)
            yield break;
        foreach (var (messageSeq, (draft, head)) in drafts)
        {
            var isMessageVisible = Fanout is not null && messageSeq >= Access.From && head <= After;
            if (isMessageVisible && growthCursor.Advance(messageSeq, draft.Text) is { } growth)
                yield return growth;
        }
    }

    /// <summary>
    /// Adds an item to <see cref="PendingDigest"/> if it is about another member of a webinar's audience. If this
    /// returns true, do not call <see cref="Take"/> for the item.
    /// </summary>
    public bool TryAddToDigest(RoomItem item, TimeSpan now)
    {
        if (!item.Event.IsOfAudience || item.Event.User == User)
            return false;
        PendingDigest = (PendingDigest ?? new AudienceDigest(item.Seq, now)).With(item);
        After = item.Seq;
        return true;
    }

    /// <summary>
    /// Returns and clears the pending digest. Send the digest when it is due, and before any later item.
    /// </summary>
    public AudienceDigest? TakePendingDigest()
    {
        var held = PendingDigest;
        PendingDigest = null;
        return held;
    }

    /// <summary>
    /// Returns true if the item ends the user's membership. Such an item is the last that the user receives.
    /// </summary>
    public bool EndsMembership(RoomItem item) => Access.EndsWith(item, User);

    /// <summary>Returns the reason to report to the client when the given event has ended the membership.</summary>
    public Rejection EndReasonFor(RoomEvent? last) =>
        last switch
        {
            RoomDeletedEvent => new("RoomDeleted", "This room was deleted."),
            LeftEvent { IsReplaced: true } => Rejections.OtherDevice(room),
            ConferenceEvent.Did { Act: ConferenceAct.End } => Rejections.Of(RoomRefusal.Ended, room),
            ConferenceEvent.Did or ManagedEvent => Rejections.Of(RoomRefusal.Removed, room),
            _ => new(nameof(RoomRefusal.NotInRoom), $"You left {RoomKey.Describe(room)} on another connection."),
        };

    /// <inheritdoc />
    public abstract void RoomChanged(RoomFanout fanout);

    /// <inheritdoc />
    public void DraftsChanged() => Wake();

    /// <inheritdoc />
    public virtual void Typing(string user)
    {
        // Not every transport has a frame for typing notifications.
    }

    /// <inheritdoc />
    public void OnReceipt(RoomReceipt receipt)
    {
        if (WantsReceipts && receipt.User != User)
            _ = SendUnlessBlockedAsync(receipt);
    }

    protected abstract void Send(RoomReceipt receipt);

    /// <summary>Signals the reader that there may be something to read.</summary>
    protected abstract void Wake();

    /// <summary>
    /// Called when the subscription ends without an item that ends the membership. The transport must send <c>left</c>
    /// to the client.
    /// </summary>
    protected abstract void OnEnded(Rejection reason);

    private async Task SendUnlessBlockedAsync(RoomReceipt receipt)
    {
        if (await subscriber.BlockersAsync().ConfigureAwait(false) is { } blockers && !blockers.Contains(receipt.User))
            Send(receipt);
    }

    private void End(Rejection reason)
    {
        OnEnded(reason);
        Close();
    }

    /// <summary>
    /// Reads from the journal, for a cursor that is older than the events that this node has in memory.
    /// </summary>
    private async Task<ReadOutcome> ReadJournalAsync(RoomFanout fanout, long last, List<RoomItem> into, int max)
    {
        var rows = await fanout.ReadAsync(After, max).ConfigureAwait(false);
        if (rows is null || fanout.IsOutdated)
            return ReadOutcome.Unavailable;
        var expiredUpTo = rows.Count == 0 ? last : Math.Min(last, rows[0].Seq - 1);
        if (expiredUpTo > After)
            return await SkipAsync(expiredUpTo).ConfigureAwait(false);
        into.AddRange(rows.TakeWhile((item, i) => item.Seq == After + 1 + i && item.Seq <= last));
        return ReadOutcome.CatchingUp;
    }

    private async Task<ReadOutcome> SkipAsync(long upTo)
    {
        try
        {
            // The item that ended the membership may be among the expired ones, so ask the room whether the user is
            // still a member.
            if (upTo > Access.Head && await CheckMembershipAsync().ConfigureAwait(false) is { } reason)
            {
                End(reason);
                return ReadOutcome.Current;
            }
        }
        catch (CallFailedException)
        {
            return ReadOutcome.Unavailable;
        }

        After = upTo;
        PendingDigest = null;
        return ReadOutcome.Skipped;
    }

    private async Task<Rejection?> CheckMembershipAsync()
    {
        var (membership, rejection) = await subscriber.MembershipAsync(key).ConfigureAwait(false);
        return rejection ?? (membership.JoinedSeq == Access.Since ? null : Rejections.Of(RoomRefusal.NotInRoom, room));
    }
}
