using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Notifications;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>Makes single attempts to deliver events to one feed handler. Thread-safe.</summary>
internal sealed class FeedDelivery(FeedSetup setup, RoomJournal journal, IServiceProvider services, ILogger log)
{
    /// <summary>
    /// How many calls may still be running after their timeout, in addition to the configured concurrency.
    /// </summary>
    private const int MaxAbandonedCalls = 100;

    private readonly ApplicationCalls _calls = CreateCalls(setup, services);

    /// <summary>
    /// Runs the calls for events that keep failing, with a separate limit on running calls. An event that hangs on
    /// every attempt would otherwise use up the limit of <see cref="_calls"/>, and block the events of all other rooms.
    /// </summary>
    private readonly ApplicationCalls _stuckCalls = CreateCalls(setup, services);

    private volatile ReceiverPause _receiverPause = new();

    /// <summary>
    /// The remaining time for which a webhook's receiver has asked, with <c>Retry-After</c>, not to be called. It is
    /// zero or less if there is no such pause.
    /// </summary>
    public TimeSpan Pause => _receiverPause.Remaining;

    public void EndPause() => _receiverPause = new ReceiverPause();

    /// <summary>
    /// Attempts to deliver an event. Returns null if it was handled or is not wanted, and otherwise the failure.
    /// </summary>
    /// <exception cref="OperationCanceledException">The attempt was cancelled.</exception>
    public async Task<StuckEvent?> AttemptAsync(FeedTurn turn, FeedRow row, CancellationToken cancel)
    {
        try
        {
            if (row.DecodeError is { } error)
                throw new InvalidDataException($"The event cannot be read. {error}");
            if (row.EntityItem is { } item)
                await CallAsync(
                        turn,
                        (scope, timeout) => setup.Entities!.Handle(scope, row.Room!, item, timeout),
                        cancel
                    )
                    .ConfigureAwait(false);
            if (await BuildEventAsync(row).ConfigureAwait(false) is not { } feedEvent)
                return null;

            // Operators know a streamed message by its own id, and not by that of the event that ended it.
            row = row with
            {
                Seq = feedEvent.Entry.Seq,
                Item = row.Item! with { AtUnixMs = feedEvent.Entry.At.ToUnixTimeMilliseconds() },
            };
            if (setup.Recipients is null)
                await CallAsync(turn, feedEvent, "", cancel).ConfigureAwait(false);
            else
                await CallForEachAsync(turn, feedEvent, cancel).ConfigureAwait(false);
            return null;
        }
        catch (Exception cause)
        {
            cancel.ThrowIfCancellationRequested();
            _receiverPause.RecordFailure(cause);
            var stuck = StuckEvent.AfterFailure(turn.Stuck, row, cause, DateTimeOffset.UtcNow);
            if (_calls.IsTimeToReport())
                log.FeedFailed(
                    cause,
                    setup.Name,
                    stuck.Id,
                    OneLine.Sanitize(stuck.Room),
                    stuck.Seq,
                    stuck.Attempts,
                    stuck.Since
                );
            return stuck;
        }
    }

    public void ReportSkipped(StuckEvent stuck) =>
        log.FeedSkipped(setup.Name, stuck.Id, OneLine.Sanitize(stuck.Room), stuck.Seq, stuck.Attempts);

    private static ApplicationCalls CreateCalls(FeedSetup setup, IServiceProvider services) =>
        new(services, setup.Options.Timeout, setup.Options.Concurrency + MaxAbandonedCalls);

    /// <summary>
    /// Builds a room's event from a journal row. Returns null if the row has none, or the handler does not want it.
    /// </summary>
    private async ValueTask<FeedEvent?> BuildEventAsync(FeedRow row)
    {
        var room = row.Room!;
        if (row.Item is not { } item || (item.Event is RoomDeletedEvent && !setup.Options.WithRoomDeletions))
            return null;
        // A streamed message is one whose text arrives in parts. If the handler waits for complete messages, skip the
        // message's own event. The complete message is delivered below, in place of the edit that ends its stream.
        var isStreamed = item.Event is SaidEvent { Stream: StreamState.Open } or SaidEvent { EndedBy: > 0 };
        if (setup.WaitsForStreams && isStreamed)
            return null;
        if (item.Event is EditedEvent edit)
        {
            var message = await journal.FindAsync(room, edit.MessageSeq).ConfigureAwait(false);
            item =
                setup.WaitsForStreams && edit.EndsStream && message is not null
                    ? message.ToItem(edit.MessageSeq)
                    : item with
                    {
                        Event = edit.WithContentOf(message?.Event, item.Seq),
                    };
        }

        var feedEvent = FeedEvent.Of(room, item);
        return setup.Wants?.Invoke(feedEvent) == false ? null : feedEvent;
    }

    /// <summary>
    /// Calls the handler once for each recipient. Each call has its own timeout, and a retry continues with the
    /// recipient that failed.
    /// </summary>
    private async Task CallForEachAsync(FeedTurn turn, FeedEvent feedEvent, CancellationToken cancel)
    {
        var readAt = Stopwatch.GetTimestamp();
        foreach (var user in await setup.Recipients!(services, feedEvent, cancel).ConfigureAwait(false))
        {
            if (turn.DeliveredTo.Contains(user))
                continue;
            if (Stopwatch.GetElapsedTime(readAt) > FeedRowCache.MaxAge)
            {
                // The message may have been deleted during the calls for other recipients.
                var seq = feedEvent.Entry.Seq;
                if (await journal.FindAsync(feedEvent.Room, seq).ConfigureAwait(false) is { } stored)
                    feedEvent = FeedEvent.Of(feedEvent.Room, stored.ToItem(seq));
                if (setup.Wants?.Invoke(feedEvent) == false)
                    return;
                readAt = Stopwatch.GetTimestamp();
            }

            await CallAsync(turn, feedEvent, user, cancel).ConfigureAwait(false);
            turn.DeliveredTo.Add(user);
        }
    }

    private Task<bool> CallAsync(FeedTurn turn, FeedEvent feedEvent, string recipient, CancellationToken cancel) =>
        CallAsync(turn, (scope, timeout) => setup.Handle!(scope, feedEvent, recipient, timeout), cancel);

    private Task<bool> CallAsync(
        FeedTurn turn,
        Func<IServiceProvider, CancellationToken, Task> handle,
        CancellationToken cancel
    ) =>
        (turn.Stuck is { IsLasting: true } ? _stuckCalls : _calls).RunAsync(
            async (scope, timeout) =>
            {
                await handle(scope, timeout).ConfigureAwait(false);
                return true;
            },
            cancel
        );
}
