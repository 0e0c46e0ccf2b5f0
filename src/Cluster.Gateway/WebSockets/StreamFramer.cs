using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Makes the next frame of a subscription: its items as they are, or a digest for a run of joins and leaves.</summary>
/// <remarks>Only the pump of <see cref="SessionWriter"/> uses it.</remarks>
internal sealed class StreamFramer(GatewaySession session)
{
    private const int ItemsPerFrame = 256;
    private const int ItemsKept = 4;
    private const int SharedFrameBytes = 16 * 1024; // A relay keeps its last one.

    private readonly List<RoomItem> _items = [];

    public ItemsFrame Frame { get; } = new();

    /// <summary>Writes what follows the cursor into <see cref="Frame"/>. False if there is nothing to send.</summary>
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
            outcome = ReadOutcome.Unavailable; // It was logged. The stream goes on when the client finds a newer node.
        }

        if (outcome == ReadOutcome.Unavailable)
            _ = ReadAgainLaterAsync(cursor);
        long end;
        lock (session.Lock)
        {
            end = cursor.Turns.TryPeek(out var turn) ? turn.Seq : long.MaxValue;
            if (outcome == ReadOutcome.Skipped && !cursor.HasEnded)
                session.Writer.Send(ServerFrames.Skip(cursor.Room, cursor.After));
        }

        var after = cursor.After;
        var hasHeld = cursor.Held is not null;
        var hasFrame = Write(cursor, end);
        if (hasFrame && !hasHeld)
            Share(cursor, after);
        var mayHaveMore =
            outcome == ReadOutcome.Behind
            || _items.Count == ItemsPerFrame
            || Frame.Length >= GatewayLimits.FrameBytesSoft;
        if (outcome == ReadOutcome.Skipped || (cursor.After > after && mayHaveMore))
            session.Writer.MarkDirty(cursor);

        // A session that falls silent keeps no items, and no room for many.
        _items.Clear();
        if (_items.Capacity > ItemsKept)
            _items.Capacity = 0;
        return hasFrame;
    }

    /// <summary>Rows of the former engine have no member count, so they get no digest. A conference shows who is there.</summary>
    private static bool MayDigest(RoomCursor cursor, RoomItem item) =>
        item is { MembersAfter: > GatewayLimits.DigestAbove, Event: JoinedEvent or LeftEvent }
        && !ConferenceKey.Is(cursor.Room)
        && !cursor.EndsWith(item);

    /// <summary>Messages read the same for all. Of joins and leaves some sessions make a digest, and for one a leave is the end.</summary>
    private void Share(RoomCursor cursor, long after)
    {
        if (
            Frame.Length <= SharedFrameBytes
            && cursor.Relay is { HasSeveral: true } relay
            && cursor.After == _items[^1].Seq
            && _items.TrueForAll(item => item.Event is SaidEvent)
        )
        {
            relay.Share(new RoomFrame(cursor.Room, after, cursor.After, Frame.Bytes.ToArray()), _items);
        }
    }

    private bool Write(RoomCursor cursor, long end)
    {
        for (var i = 0; i < _items.Count && _items[i].Seq <= end && Frame.Length < GatewayLimits.FrameBytesSoft; )
        {
            var run = i;
            while (run < _items.Count && _items[run].Seq <= end && MayDigest(cursor, _items[run]))
                run++;
            if (run > i)
            {
                var mayGrow = run == _items.Count && _items.Count < ItemsPerFrame && end == long.MaxValue;
                if (mayGrow && Holds(cursor))
                    break;
                Frame.Add(cursor.Prefix, DigestOf(i, run));
                cursor.After = _items[run - 1].Seq;
                cursor.HeldSince = null;
                i = run;
                continue;
            }

            var item = _items[i++];
            if (item.Event.IsOfAudience && cursor.TryHold(item, session.Now))
                continue;
            AddHeld(cursor);
            Frame.Add(cursor.Prefix, ServerFrames.Item(cursor.Take(item)));
            cursor.HeldSince = null;
            if (!cursor.EndsWith(item))
                continue;
            session.Subscriptions.OwnLeaveShown(cursor, item.Event);
            break;
        }

        if (cursor.Held is { } held && cursor.Relay is not null && (session.Now >= held.DueAt || end != long.MaxValue))
            AddHeld(cursor);
        if (Frame.Length == 0)
            return false;
        Frame.Close();
        return true;
    }

    private void AddHeld(RoomCursor cursor)
    {
        if (cursor.TakeHeld() is { } digest)
            Frame.Add(cursor.Prefix, digest.Encode());
    }

    /// <summary>A run that may still grow waits a second, so that a burst becomes one digest. A message after it ends it at once.</summary>
    private bool Holds(RoomCursor cursor)
    {
        var now = session.Now;
        cursor.HeldSince ??= now;
        return now - cursor.HeldSince < GatewayLimits.DigestEvery;
    }

    private byte[] DigestOf(int from, int to)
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
