using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Notifications;
using ActorCluster.Rooms;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>Makes one attempt to give an event to a handler. Thread-safe.</summary>
internal sealed class FeedDelivery(FeedSetup setup, RoomJournal journal, IServiceProvider services, ILogger log)
{
    private const int AbandonedCallsMax = 100;

    private readonly ApplicationCalls _calls = CallsOf(setup, services);

    /// <summary>An event that hangs at each attempt would otherwise use up the calls of all rooms.</summary>
    private readonly ApplicationCalls _lateCalls = CallsOf(setup, services);

    private volatile ReceiverPause _receiver = new();

    /// <summary>How long the receiver still wants no request; zero or less for none.</summary>
    public TimeSpan Pause => _receiver.Left;

    public void EndPause() => _receiver = new ReceiverPause();

    /// <summary>Returns null if the event is done, and else the failure.</summary>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public async Task<StuckEvent?> AttemptAsync(FeedTurn turn, FeedRow row, CancellationToken cancel)
    {
        try
        {
            if (await EventOfAsync(row).ConfigureAwait(false) is not { } happened)
                return null;
            if (setup.Recipients is null)
                await CallAsync(turn, happened, "", cancel).ConfigureAwait(false);
            else
                await CallForEachAsync(turn, happened, cancel).ConfigureAwait(false);
            return null;
        }
        catch (Exception cause)
        {
            cancel.ThrowIfCancellationRequested();
            _receiver.Note(cause);
            var stuck = StuckEvent.After(turn.Stuck, row, cause, DateTimeOffset.UtcNow);
            if (_calls.IsTimeToReport())
                log.FeedFailed(
                    cause,
                    setup.Name,
                    stuck.Id,
                    OneLine.Of(stuck.Room),
                    stuck.Seq,
                    stuck.Attempts,
                    stuck.Since
                );
            return stuck;
        }
    }

    public void ReportSkipped(StuckEvent stuck) =>
        log.FeedSkipped(setup.Name, stuck.Id, OneLine.Of(stuck.Room), stuck.Seq, stuck.Attempts);

    private static ApplicationCalls CallsOf(FeedSetup setup, IServiceProvider services) =>
        new(services, setup.Options.Timeout, setup.Options.Concurrency + AbandonedCallsMax);

    /// <summary>Null if the handler does not want it.</summary>
    private async ValueTask<FeedEvent?> EventOfAsync(FeedRow row)
    {
        var room = row.Room!;
        var item = row.Item ?? throw new InvalidDataException($"The event cannot be read. {row.Fault}");
        if (
            setup.WaitsForStreams
            && item.Event is (SaidEvent { Stream: StreamState.Open } or SaidEvent { EndedBy: > 0 })
        )
            return null;
        if (item.Event is EditedEvent edit)
        {
            var message = await journal.FindAsync(room, edit.Of).ConfigureAwait(false);
            item =
                setup.WaitsForStreams && edit.EndsStream && message is not null
                    ? message.ToItem(edit.Of)
                    : item with
                    {
                        Event = edit.WithContentOf(message?.Event, item.Seq),
                    };
        }

        var happened = FeedEvent.Of(room, item);
        return setup.Wants?.Invoke(happened) == false ? null : happened;
    }

    /// <summary>Each recipient has a time limit of their own, and a retry goes on with the one that failed.</summary>
    private async Task CallForEachAsync(FeedTurn turn, FeedEvent happened, CancellationToken cancel)
    {
        var readAt = Stopwatch.GetTimestamp();
        foreach (var user in await setup.Recipients!(services, happened, cancel).ConfigureAwait(false))
        {
            if (turn.Served.Contains(user))
                continue;
            if (Stopwatch.GetElapsedTime(readAt) > FreshRows.FreshFor)
            {
                // It may have been deleted during the calls for other recipients.
                var seq = happened.Entry.Seq;
                if (await journal.FindAsync(happened.Room, seq).ConfigureAwait(false) is { } stored)
                    happened = FeedEvent.Of(happened.Room, stored.ToItem(seq));
                if (setup.Wants?.Invoke(happened) == false)
                    return;
                readAt = Stopwatch.GetTimestamp();
            }

            await CallAsync(turn, happened, user, cancel).ConfigureAwait(false);
            turn.Served.Add(user);
        }
    }

    private Task<bool> CallAsync(FeedTurn turn, FeedEvent happened, string recipient, CancellationToken cancel) =>
        (turn.Stuck is { IsLasting: true } ? _lateCalls : _calls).RunAsync(
            async (scope, limit) =>
            {
                await setup.Handle(scope, happened, recipient, limit).ConfigureAwait(false);
                return true;
            },
            cancel
        );
}

internal static partial class FeedLog
{
    [LoggerMessage(
        2310,
        LogLevel.Warning,
        "Feed handler {Name} failed at event {Event} ({Room}, seq {Seq}) in attempt {Attempts} since {Since:u}, "
            + "and gets it again. Further failures are logged every 10 s."
    )]
    public static partial void FeedFailed(
        this ILogger log,
        Exception cause,
        string name,
        Guid @event,
        string room,
        long seq,
        int attempts,
        DateTimeOffset since
    );

    [LoggerMessage(
        2340,
        LogLevel.Information,
        "Feed handler {Name} skips event {Event} ({Room}, seq {Seq}) after {Attempts} attempts, as an operator has asked."
    )]
    public static partial void FeedSkipped(
        this ILogger log,
        string name,
        Guid @event,
        string room,
        long seq,
        int attempts
    );
}
