using System.Runtime.CompilerServices;
using ActorCluster.Rooms;

namespace ActorCluster.Entities;

/// <summary>One who reads a room's stream at his own pace.</summary>
internal sealed class RelayReader : IRoomFollower, IDisposable
{
    private const int PageItems = 100;
    private static readonly TimeSpan StorePause = TimeSpan.FromMilliseconds(500);

    private readonly SemaphoreSlim _news = new(0, 1);

    /// <summary>How far it has read; null before that is known.</summary>
    public long? Cursor { get; private set; }

    /// <summary>The time of the last item that it has read; 0 for none.</summary>
    public long At { get; private set; }

    public void RoomChanged(RoomRelay relay)
    {
        try { _news.Release(); }
        catch (SemaphoreFullException) { } // He will look anyway.
        catch (ObjectDisposedException) { } // He has just gone.
    }

    /// <summary>Items behind a sequence, in order and without a gap, until the relay is outdated.</summary>
    /// <param name="relay">Of the room.</param>
    /// <param name="after">Null: what happens from now on.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="InvalidDataException">A newer release wrote one of them.</exception>
    public async IAsyncEnumerable<RoomItem> ReadAsync(RoomRelay relay, long? after, [EnumeratorCancellation] CancellationToken cancel)
    {
        var items = new List<RoomItem>();
        while (!relay.IsOutdated)
        {
            items.Clear();
            var erasures = relay.Erasures;
            var isHere = relay.TryRead(after ?? long.MaxValue, items, PageItems, out var last);
            Cursor = after ??= last;
            if (!isHere && last is not null)
            {
                if (await relay.ReadAsync(after!.Value, PageItems).WaitAsync(cancel).ConfigureAwait(false) is not { } read)
                    await Task.Delay(StorePause, cancel).ConfigureAwait(false);
                else if (read.Count > 0) items.AddRange(read);
                else if (!relay.IsOutdated) Cursor = after = last; // The retention has removed all that lay between.
            }
            foreach (var item in items)
            {
                if (relay.IsOutdated) yield break;
                if (relay.Erasures != erasures) break; // The caller may take long for each item, so the rest is read again.
                yield return item;
                Cursor = after = item.Seq;
                At = item.AtUnixMs;
            }
            if (items.Count == 0 && (isHere || last is null)) await _news.WaitAsync(cancel).ConfigureAwait(false);
        }
    }

    public void Dispose() => _news.Dispose();
}
