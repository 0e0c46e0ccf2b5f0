using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What a room's stream shows next: items as they are, or a digest for a run of joins and leaves. The pump's alone.</summary>
internal sealed partial class GatewaySession
{
    private const int ItemsPerFrame = 256;
    private const int ItemsKept = 4;
    private const int SharedFrameBytes = 16 * 1024; // A room keeps its last one.
    private static readonly TimeSpan ReadAgainAfter = TimeSpan.FromMilliseconds(200);

    private readonly List<RoomItem> _items = [];
    private readonly ItemsFrame _frame = new();

    /// <summary>Writes what follows the cursor into the frame; false when there is nothing to send.</summary>
    private async ValueTask<bool> FillFrameAsync(RoomCursor cursor)
    {
        RoomRelay? relay;
        lock (_lock) relay = cursor.HasEnded || cursor.HasLeft ? null : cursor.Relay;
        if (relay is null) return false;
        _items.Clear();
        if (!relay.TryRead(cursor.After, _items, ItemsPerFrame, out var last))
        {
            if (last is null) return false; // It is told when the stream begins.
            // Further behind than this node remembers: the journal has it.
            IReadOnlyList<RoomItem>? read = null;
            try { read = await relay.ReadAsync(cursor.After, ItemsPerFrame).ConfigureAwait(false); }
            catch (Exception) { } // It was told; the stream goes on where the client finds a newer node.
            if (read is null)
            {
                _ = AgainLaterAsync(cursor);
                return false;
            }
            foreach (var item in read) if (item.Seq <= last) _items.Add(item);
        }
        long end;
        lock (_lock) end = cursor.Turns.TryPeek(out var turn) ? turn.Seq : long.MaxValue;
        var after = cursor.After;
        var hasFrame = Write(cursor, end);
        // Messages read the same for all; of joins and leaves some sessions make a digest, and for one of them a leave is the end.
        if (hasFrame && _frame.Length <= SharedFrameBytes && relay.HasSeveral && cursor.After == _items[^1].Seq && _items.TrueForAll(i => i.Event is SaidEvent))
            relay.Frame = new RoomFrame(cursor.Room, after, cursor.After, _frame.Bytes.ToArray());
        _items.Clear(); // A session that falls silent keeps none of them, and no room for many.
        if (_items.Capacity > ItemsKept) _items.Capacity = 0;
        return hasFrame;
    }

    private bool Write(RoomCursor cursor, long end)
    {
        var now = Now;
        for (var i = 0; i < _items.Count && _items[i].Seq <= end && _frame.Length < GatewayLimits.FrameBytesSoft;)
        {
            var run = i;
            while (run < _items.Count && _items[run].Seq <= end && MayDigest(cursor, _items[run])) run++;
            if (run > i)
            {
                // A run that may still grow waits a second, so that a burst becomes one digest; a message after it ends it at once.
                if (run == _items.Count && _items.Count < ItemsPerFrame && end == long.MaxValue && now - (cursor.HeldSince ??= now) < GatewayLimits.DigestEvery) break;
                _frame.Add(cursor.Prefix, DigestOf(i, run));
                cursor.After = _items[run - 1].Seq;
                cursor.HeldSince = null;
                i = run;
                continue;
            }
            var item = _items[i++];
            _frame.Add(cursor.Prefix, ServerFrames.Item(cursor.Access.Shown(item)));
            cursor.After = item.Seq;
            cursor.HeldSince = null;
            if (!IsOwnLeave(cursor, item)) continue;
            OwnLeaveShown(cursor, item.Event);
            break;
        }
        if (_frame.Length == 0) return false;
        _frame.Close();
        if (_items.Count == ItemsPerFrame || _frame.Length >= GatewayLimits.FrameBytesSoft) MarkDirty(cursor);
        return true;
    }

    /// <summary>Items from the journal alone tell no member count, so whoever is far behind gets each join and leave. In a conference everybody sees who is there.</summary>
    private bool MayDigest(RoomCursor cursor, RoomItem item) =>
        !ConferenceKey.Is(cursor.Room) && item.MembersAfter > GatewayLimits.DigestAbove && item.Event is JoinedEvent or LeftEvent && !IsOwnLeave(cursor, item);

    private byte[] DigestOf(int from, int to)
    {
        int joined = 0, left = 0;
        for (var i = from; i < to; i++)
        {
            if (_items[i].Event is JoinedEvent) joined++;
            else left++;
        }
        return ServerFrames.Digest(_items[from].Seq, _items[to - 1].Seq, joined, left, _items[to - 1].MembersAfter ?? 0, _items[to - 1].AtUnixMs);
    }

    private bool IsOwnLeave(RoomCursor cursor, RoomItem item) => cursor.Access.EndsWith(item, User);

    /// <summary>The relay of a stream whose user is still a member, as far as this node knows; else null. The stream itself may lag behind.</summary>
    private RoomRelay? RelayOfMember(RoomCursor? cursor)
    {
        lock (_lock)
            return cursor is { HasEnded: false, HasLeft: false, Relay: { } relay }
                && relay.HasNoneFrom(cursor.After, item => IsOwnLeave(cursor, item)) ? relay : null;
    }

    private async Task AgainLaterAsync(RoomCursor cursor)
    {
        await Task.Delay(ReadAgainAfter).ConfigureAwait(false);
        MarkDirty(cursor);
    }
}
