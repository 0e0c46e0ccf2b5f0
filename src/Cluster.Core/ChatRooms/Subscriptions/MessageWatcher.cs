using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace ActorCluster.ChatRooms;

/// <summary>Watches one streamed message until it has ended, at the pace of an in-process consumer.</summary>
internal sealed class MessageWatcher(RoomFanouts fanouts, string room, long seq) : IRoomSubscriber
{
    private static readonly TimeSpan s_readAgainAfter = TimeSpan.FromMilliseconds(500);

    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);

    /// <summary>Yields the message each time that it has changed; nothing if there is no such message.</summary>
    public async IAsyncEnumerable<RoomEntry> WatchAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var fanout = fanouts.SubscribeToRoom(room, this);
        try
        {
            RoomEntry? lastYielded = null;
            // The stored message is read at the start, and again if there is no draft and the room has new events, one
            // of which may have ended the message. readAt is the room's newest event at the last such read, or -1.
            for (var readAt = -1L; ; await _changes.Reader.ReadAsync(cancel).ConfigureAwait(false))
            {
                if (fanout.IsOutdated)
                    fanout = Resubscribe(fanout);
                var newest = fanout.Newest;
                var draft = fanout.Drafts.GetValueOrDefault(seq)?.Draft;
                var current = lastYielded;
                if (current is null || (draft is null && newest != readAt))
                {
                    if (await ReadAsync(cancel).ConfigureAwait(false) is not { } stored)
                        yield break;
                    current = stored.Stream == StreamState.Open ? lastYielded ?? stored : stored;
                    readAt = draft is null ? newest : -1;
                }

                if (current.Stream == StreamState.Open && draft is not null)
                    current = current with { Text = draft.Text };
                if (current != lastYielded)
                    yield return lastYielded = current;
                if (current.Stream != StreamState.Open)
                    yield break;
            }
        }
        finally
        {
            fanout.Remove(this);
        }
    }

    public void RoomChanged(RoomFanout fanout) => DraftsChanged();

    public void DraftsChanged() => _changes.Writer.TryWrite(true);

    private RoomFanout Resubscribe(RoomFanout outdated)
    {
        outdated.Remove(this);
        return fanouts.SubscribeToRoom(room, this);
    }

    private async Task<RoomEntry?> ReadAsync(CancellationToken cancel)
    {
        for (; ; await Task.Delay(s_readAgainAfter, cancel).ConfigureAwait(false))
        {
            if (await fanouts.ReadAsync(room, seq - 1, 1).WaitAsync(cancel).ConfigureAwait(false) is { } items)
                return items is [{ Event: SaidEvent } item] && item.Seq == seq ? RoomEntry.From(item) : null;
        }
    }
}
