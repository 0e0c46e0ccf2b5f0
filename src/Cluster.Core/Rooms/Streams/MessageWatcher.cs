using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>Follows one message until it has ended, at the pace of code in this process.</summary>
internal sealed class MessageWatcher(RoomRelays relays, string room, long seq) : IRoomSubscriber
{
    private static readonly TimeSpan s_readAgainAfter = TimeSpan.FromMilliseconds(500);

    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);

    /// <summary>The message each time that it reads differently; nothing if there is none.</summary>
    public async IAsyncEnumerable<RoomEntry> WatchAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var relay = relays.Follow(room, this);
        try
        {
            RoomEntry? shown = null;
            for (var readAt = -1L; ; await _changes.Reader.ReadAsync(cancel).ConfigureAwait(false))
            {
                if (relay.IsOutdated)
                    relay = Renewed(relay);
                var newest = relay.Newest;
                var draft = relay.Drafts.GetValueOrDefault(seq)?.Draft;
                var now = shown;
                if (now is null || (draft is null && newest != readAt))
                {
                    if (await ReadAsync(cancel).ConfigureAwait(false) is not { } stored)
                        yield break;
                    now = stored.Stream == StreamState.Open ? shown ?? stored : stored;
                    readAt = draft is null ? newest : -1;
                }

                if (now.Stream == StreamState.Open && draft is not null)
                    now = now with { Text = draft.Text };
                if (now != shown)
                    yield return shown = now;
                if (now.Stream != StreamState.Open)
                    yield break;
            }
        }
        finally
        {
            relay.Remove(this);
        }
    }

    public void RoomChanged(RoomRelay relay) => DraftsChanged();

    public void DraftsChanged() => _changes.Writer.TryWrite(true);

    private RoomRelay Renewed(RoomRelay outdated)
    {
        outdated.Remove(this);
        return relays.Follow(room, this);
    }

    private async Task<RoomEntry?> ReadAsync(CancellationToken cancel)
    {
        for (; ; await Task.Delay(s_readAgainAfter, cancel).ConfigureAwait(false))
        {
            if (await relays.ReadAsync(room, seq - 1, 1).WaitAsync(cancel).ConfigureAwait(false) is { } items)
                return items is [{ Event: SaidEvent } item] && item.Seq == seq ? RoomEntry.From(item) : null;
        }
    }
}
