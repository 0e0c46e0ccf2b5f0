using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>
/// Builds the next <c>items</c> frame of a room subscription. In a large room, it replaces each run of joins and leaves
/// with a digest: one item that gives only their counts.
/// </summary>
/// <remarks>Only the send loop of <see cref="SessionWriter"/> uses it.</remarks>
internal sealed class StreamFramer(GatewaySession session)
{
    private const int ItemsPerFrame = 256;

    /// <summary>The capacity that the list of items may keep between two frames.</summary>
    private const int IdleCapacityMax = 4;

    /// <summary>
    /// The maximum size of a frame that is offered to other sessions. It is limited because the node keeps the last
    /// shared frame of each room in memory.
    /// </summary>
    private const int SharedFrameBytes = 16 * 1024;

    private readonly List<RoomItem> _items = [];

    public ItemsFrame Frame { get; } = new();

    /// <summary>
    /// Writes the items after the cursor into <see cref="Frame"/>. Returns false if there is nothing to send.
    /// </summary>
    public async ValueTask<bool> FillAsync(RoomCursor cursor)
    {
        lock (session.Lock)
        {
            if (cursor.HasEnded || cursor.HasLeft)
                return false;
        }

        ReadOutcome outcome;
        try
        {
            outcome = await cursor.ReadAsync(_items, ItemsPerFrame).ConfigureAwait(false);
        }
        catch (Exception)
        {
            // An item cannot be read, typically because a newer release wrote it. The fanout has already logged that.
            // The stream continues once the client connects to a node that runs the newer release.
            outcome = ReadOutcome.Unavailable;
        }

        if (outcome == ReadOutcome.Unavailable)
            _ = ReadAgainLaterAsync(cursor);
        long end;
        lock (session.Lock)
        {
            end = cursor.Transitions.TryPeek(out var transition) ? transition.Seq : long.MaxValue;
            if (outcome == ReadOutcome.Skipped && !cursor.HasEnded)
                session.Writer.Send(ServerFrames.Skip(cursor.Room, cursor.After));
        }

        var after = cursor.After;
        var hadPendingDigest = cursor.PendingDigest is not null;
        var hasFrame = Write(cursor, end);
        if (hasFrame && !hadPendingDigest)
            Share(cursor, after);
        var mayHaveMore =
            outcome == ReadOutcome.CatchingUp
            || _items.Count == ItemsPerFrame
            || Frame.Length >= GatewayLimits.FrameBytesSoft;
        if (outcome == ReadOutcome.Skipped || (cursor.After > after && mayHaveMore))
            session.Writer.MarkDirty(cursor);

        // An idle session must not keep items or a large list alive.
        _items.Clear();
        if (_items.Capacity > IdleCapacityMax)
            _items.Capacity = 0;
        return hasFrame;
    }

    /// <summary>
    /// Returns true if an item may be part of a digest. Events that an upgrade has taken over have no
    /// member count, so they are never summarized. A conference's joins and leaves are not summarized either, because
    /// its clients show each participant.
    /// </summary>
    private static bool MayDigest(RoomCursor cursor, RoomItem item) =>
        item is { MembersAfter: > GatewayLimits.DigestMemberThreshold, Event: JoinedEvent or LeftEvent }
        && !ConferenceKey.Is(cursor.Room)
        && !cursor.EndsMembership(item);

    /// <summary>
    /// Offers the encoded frame to the room's other sessions if it has only messages, which are the same for all
    /// sessions. Joins and leaves differ between sessions: some sessions summarize them, and a leave ends one user's
    /// stream.
    /// </summary>
    private void Share(RoomCursor cursor, long after)
    {
        if (
            Frame.Length <= SharedFrameBytes
            && cursor.Fanout is { HasSeveralSubscribers: true } fanout
            && cursor.After == _items[^1].Seq
            && _items.TrueForAll(item => item.Event is SaidEvent)
        )
        {
            fanout.Share(new RoomFrame(cursor.Room, after, cursor.After, Frame.Bytes.ToArray()), _items);
        }
    }

    /// <summary>
    /// Writes the items up to the sequence number <paramref name="end"/>. Returns false if the frame stays empty.
    /// </summary>
    private bool Write(RoomCursor cursor, long end)
    {
        for (var i = 0; i < _items.Count && _items[i].Seq <= end && Frame.Length < GatewayLimits.FrameBytesSoft; )
        {
            var runEnd = i;
            while (runEnd < _items.Count && _items[runEnd].Seq <= end && MayDigest(cursor, _items[runEnd]))
                runEnd++;
            if (runEnd > i)
            {
                var mayGrow = runEnd == _items.Count && _items.Count < ItemsPerFrame && end == long.MaxValue;
                if (mayGrow && ShouldHoldBack(cursor))
                    break;
                Frame.Add(cursor.FramePrefix, EncodeDigest(i, runEnd));
                cursor.After = _items[runEnd - 1].Seq;
                cursor.HeldSince = null;
                i = runEnd;
                continue;
            }

            var item = _items[i++];
            if (item.Event.IsOfAudience && cursor.TryAddToDigest(item, session.Now))
                continue;
            AddPendingDigest(cursor);
            Frame.Add(cursor.FramePrefix, ServerFrames.Item(cursor.Take(item)));
            cursor.HeldSince = null;
            if (!cursor.EndsMembership(item))
                continue;
            session.Subscriptions.OnOwnLeaveReached(cursor, item.Event);
            break;
        }

        if (
            cursor.PendingDigest is { } pendingDigest
            && cursor.Fanout is not null
            && (session.Now >= pendingDigest.DueAt || end != long.MaxValue)
        )
            AddPendingDigest(cursor);
        if (Frame.Length == 0)
            return false;
        Frame.Close();
        return true;
    }

    private void AddPendingDigest(RoomCursor cursor)
    {
        if (cursor.TakePendingDigest() is { } digest)
            Frame.Add(cursor.FramePrefix, digest.Encode());
    }

    /// <summary>
    /// Returns true while the joins and leaves at the end of the stream should be held back. They are held for a
    /// second, so that a burst becomes one digest. A message after them ends the wait immediately.
    /// </summary>
    private bool ShouldHoldBack(RoomCursor cursor)
    {
        var now = session.Now;
        cursor.HeldSince ??= now;
        return now - cursor.HeldSince < GatewayLimits.DigestEvery;
    }

    private byte[] EncodeDigest(int from, int to)
    {
        var joined = 0;
        for (var i = from; i < to; i++)
        {
            if (_items[i].Event is JoinedEvent)
                joined++;
        }

        var last = _items[to - 1];
        return ServerFrames.Digest(
            _items[from].Seq,
            last.Seq,
            joined,
            left: to - from - joined,
            last.MembersAfter ?? 0,
            last.AtUnixMs
        );
    }

    private async Task ReadAgainLaterAsync(RoomCursor cursor)
    {
        await Task.Delay(RoomSubscription.RetryAfter).ConfigureAwait(false);
        session.Writer.MarkDirty(cursor);
    }
}
