using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>A subscription that its reader pulls, as a sequence of <see cref="StreamEvent"/>.</summary>
internal sealed class EventSubscription(Subscriber subscriber, string key, string room, StreamStart start)
    : RoomSubscription(subscriber, key, room, start)
{
    private const int ItemsPerRead = 100;

    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(1);
    private volatile Rejection? _end;
    private long _at = start.At;

    private static TimeSpan Now => TimeProvider.System.GetElapsedTime(0);

    /// <summary>A whole stream. It ends after <c>left</c>, or when the database has gone back and the client must resume.</summary>
    /// <exception cref="ApiProblem">Before the first event: the user may not read the room, or the node cannot serve.</exception>
    public static async IAsyncEnumerable<StreamEvent> StreamAsync(
        ClusterGateway gateway,
        Subscriber subscriber,
        string key,
        StreamPosition from,
        [EnumeratorCancellation] CancellationToken stop
    )
    {
        var start = UserCall.ValueOf(await subscriber.FindStartAsync(key, from).ConfigureAwait(false));
        if (stop.IsCancellationRequested || !gateway.TakesClients)
            throw ApiProblem.Later("Unavailable", "This node cannot serve now; ask again.");

        var subscription = new EventSubscription(subscriber, key, RoomFrames.AddressFor(subscriber.User, key), start);
        subscription.Open();
        try
        {
            yield return StreamEvent.Mark(start.Rewind is null ? "ready" : "rewind", start.After, start.At);
            await foreach (var next in subscription.EventsAsync(stop).ConfigureAwait(false))
                yield return next;
        }
        finally
        {
            subscription.Close();
        }
    }

    /// <summary>The events after the cursor, once the subscription is open.</summary>
    /// <exception cref="InvalidDataException">A newer release wrote an item.</exception>
    public async IAsyncEnumerable<StreamEvent> EventsAsync([EnumeratorCancellation] CancellationToken stop)
    {
        List<RoomItem> items = [];
        while (_end is null && !IsOutdated)
        {
            stop.ThrowIfCancellationRequested();
            items.Clear();
            var outcome = await ReadAsync(items, ItemsPerRead).AsTask().WaitAsync(stop).ConfigureAwait(false);
            foreach (var item in items.TakeWhile(_ => _end is null && !IsOutdated))
            {
                if (TryHold(item, Now))
                    continue;
                if (TakeHeld() is { } before)
                    yield return EventOf(before);
                _at = item.AtUnixMs;
                yield return new StreamEvent("item", item.Seq, _at, ServerFrames.Item(Take(item)));
                if (EndsWith(item))
                    _end ??= ReasonOf(item.Event);
            }

            foreach (var growth in TakeGrowth().TakeWhile(_ => _end is null))
                yield return new StreamEvent("grow", After, _at, ServerFrames.Grow(growth));
            if (_end is null && Relay is not null && Now >= Held?.DueAt)
                yield return EventOf(TakeHeld()!);
            if (outcome == ReadOutcome.Skipped)
            {
                _at = 0;
                yield return StreamEvent.Mark("skip", After, _at);
            }
            else if (outcome == ReadOutcome.Unavailable)
            {
                await Task.Delay(RetryAfter, stop).ConfigureAwait(false);
            }
            else if (items.Count == 0)
            {
                var dueIn = Held?.DueAt - Now;
                await using var due = dueIn is null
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

        if (_end is { } reason)
            yield return StreamEvent.Mark(StreamEvent.Left, Held?.From - 1 ?? After, _at, reason);
    }

    public override void RoomChanged(RoomRelay relay) => Wake();

    protected override void Wake() => _wakeUps.Writer.TryWrite(true);

    protected override void OnEnded(Rejection reason)
    {
        _end ??= reason;
        Wake();
    }

    private StreamEvent EventOf(AudienceDigest digest) =>
        new("item", digest.Seq, _at = digest.AtUnixMs, digest.Encode());
}
