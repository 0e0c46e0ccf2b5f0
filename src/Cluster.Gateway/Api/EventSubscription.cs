using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>
/// A room subscription that is read as an asynchronous sequence of <see cref="StreamEvent"/>. Server-sent events and
/// the hub use it.
/// </summary>
internal sealed class EventSubscription(Subscriber subscriber, string key, string room, StreamStart start)
    : RoomSubscription(subscriber, key, room, start)
{
    private const int ItemsPerRead = 100;

    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(1);
    private volatile Rejection? _endReason;
    private long _heldBytes;

    /// <summary>The time of the last item that was yielded, in milliseconds since 1970; 0 if unknown.</summary>
    private long _lastItemAt = start.At;

    /// <summary>The unsent receipt of each member; null if the client wants none.</summary>
    private ConcurrentDictionary<string, long>? Receipts { get; init; }

    /// <summary>Counts the items that wait for the client; null if there is no client.</summary>
    private BufferShare? Buffers { get; init; }

    /// <summary>The monotonic time. Only differences between two values are meaningful.</summary>
    protected override bool WantsReceipts => Receipts is not null;

    private static TimeSpan Now => TimeProvider.System.GetElapsedTime(0);

    /// <summary>
    /// Opens a subscription and yields its events. The sequence ends after a <c>left</c> event, which reports the end
    /// of the subscription. It also ends when the database has reverted to an earlier state; the client must then open
    /// a new stream from its cursor.
    /// </summary>
    /// <exception cref="ApiProblem">
    /// The user may not read the room, or the node cannot serve. It is thrown before the first event.
    /// </exception>
    public static async IAsyncEnumerable<StreamEvent> StreamAsync(
        ClusterGateway gateway,
        Subscriber subscriber,
        BufferShare buffers,
        string key,
        StreamPosition from,
        bool withReceipts,
        [EnumeratorCancellation] CancellationToken stop
    )
    {
        var start = UserCall.ValueOrThrow(await subscriber.FindStartAsync(key, from).ConfigureAwait(false));
        if (stop.IsCancellationRequested || !gateway.AcceptsClients)
            throw ApiProblem.Retryable("Unavailable", "This node cannot serve requests now; try again.");

        var subscription = new EventSubscription(subscriber, key, RoomFrames.AddressFor(subscriber.User, key), start)
        {
            Receipts = withReceipts ? [] : null,
            Buffers = buffers,
        };
        subscription.Open();
        try
        {
            yield return start.Rewind is { } rewind
                ? StreamEvent.Control("rewind", rewind.After, rewind.At)
                : StreamEvent.Control("ready", start.After, start.At);
            if (start.Skips && from.After > 0)
                yield return StreamEvent.Control("skip", start.After, start.At);
            await foreach (var next in subscription.EventsAsync(stop).ConfigureAwait(false))
                yield return next;
        }
        finally
        {
            subscription.Hold(0);
            subscription.Close();
        }
    }

    /// <summary>Yields the events after the cursor. The subscription must be open.</summary>
    /// <exception cref="InvalidDataException">
    /// An item was written by a newer release, and this node cannot read it.
    /// </exception>
    public async IAsyncEnumerable<StreamEvent> EventsAsync([EnumeratorCancellation] CancellationToken stop)
    {
        List<RoomItem> items = [];
        while (_endReason is null && !IsOutdated)
        {
            stop.ThrowIfCancellationRequested();
            items.Clear();
            var outcome = await ReadAsync(items, ItemsPerRead).AsTask().WaitAsync(stop).ConfigureAwait(false);
            Hold(items.Sum(item => (long)item.Size));
            foreach (var item in items.TakeWhile(_ => _endReason is null && !IsOutdated))
            {
                if (TryAddToDigest(item, Now))
                    continue;
                if (TakePendingDigest() is { } pendingDigest)
                    yield return EventOf(pendingDigest);
                _lastItemAt = item.AtUnixMs;
                yield return new StreamEvent("item", item.Seq, _lastItemAt, ServerFrames.Item(Take(item)));
                if (EndsMembership(item))
                    _endReason ??= EndReasonFor(item.Event);
            }

            Hold(0);
            foreach (var growth in TakeDraftUpdates().TakeWhile(_ => _endReason is null))
                yield return new StreamEvent("grow", After, _lastItemAt, ServerFrames.Grow(growth));
            foreach (var user in Receipts?.Keys ?? [])
            {
                if (_endReason is null && FanoutIfMember is not null && Receipts!.TryRemove(user, out var read))
                    yield return new StreamEvent("receipt", After, _lastItemAt, InboxFrames.Receipt(user, read));
            }

            if (_endReason is null && Fanout is not null && Now >= PendingDigest?.DueAt)
                yield return EventOf(TakePendingDigest()!);
            if (outcome == ReadOutcome.Skipped)
            {
                _lastItemAt = 0;
                yield return StreamEvent.Control("skip", After, _lastItemAt);
            }
            else if (outcome == ReadOutcome.Unavailable)
            {
                await Task.Delay(RetryAfter, stop).ConfigureAwait(false);
            }
            else if (items.Count == 0)
            {
                var dueIn = PendingDigest?.DueAt - Now;
                await using var digestTimer = dueIn is null
                    ? null
                    : new Timer(
                        _ => Wake(),
                        null,
                        dueIn > RetryAfter ? dueIn.Value : RetryAfter,
                        Timeout.InfiniteTimeSpan
                    );
                await _wakeUps.Reader.ReadAsync(stop).ConfigureAwait(false);
            }
        }

        if (_endReason is { } reason)
        {
            // The cursor has passed the events of a pending digest, but the client has not received that digest. So
            // report the position before the digest's first event.
            var lastSentSeq = PendingDigest?.From - 1 ?? After;
            yield return StreamEvent.Control(StreamEvent.Left, lastSentSeq, _lastItemAt, reason);
        }
    }

    public override void RoomChanged(RoomFanout fanout) => Wake();

    protected override void Send(RoomReceipt receipt)
    {
        Receipts!.AddOrUpdate(receipt.User, receipt.Read, (_, unsent) => Math.Max(unsent, receipt.Read));
        Wake();
    }

    protected override void Wake() => _wakeUps.Writer.TryWrite(true);

    protected override void OnEnded(Rejection reason)
    {
        _endReason ??= reason;
        Wake();
    }

    private void Hold(long bytes)
    {
        Buffers?.Add(bytes - _heldBytes);
        _heldBytes = bytes;
    }

    private StreamEvent EventOf(AudienceDigest digest) =>
        new("item", digest.Seq, _lastItemAt = digest.AtUnixMs, digest.Encode());
}
