using System.Diagnostics;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Notifications;
using ActorCluster.Rooms;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>Gives one event to a handler, again and again until that succeeds. Thread-safe.</summary>
internal sealed class FeedDelivery(FeedSetup setup, RoomJournal journal, IServiceProvider services, ILogger log)
{
    private const int AbandonedCallsMax = 100;
    private const int FailuresBeforeWarning = 3;

    /// <summary>A message that has waited longer in memory is read again, because it may have been deleted since.</summary>
    private static readonly TimeSpan s_freshFor = TimeSpan.FromSeconds(1);

    private readonly ApplicationCalls _calls = new(services, setup.Options.Timeout, setup.Options.Concurrency + AbandonedCallsMax);
    private readonly ReceiverPause _receiver = new();

    public string? Warning { get; set; }

    /// <param name="row">The event.</param>
    /// <param name="readAt">When it was read, as a timestamp.</param>
    /// <param name="term">Nothing is delivered once it is over.</param>
    /// <param name="cancel">The only way in which it ends without success.</param>
    public async Task DeliverAsync(FeedRow row, long readAt, ControllerTerm term, CancellationToken cancel)
    {
        RestartPause? pauses = null;
        var served = setup.Recipients is null ? null : new HashSet<string>(StringComparer.Ordinal);
        for (var failures = 1; ; failures++)
        {
            cancel.ThrowIfCancellationRequested();
            await _receiver.WaitAsync(cancel).ConfigureAwait(false);
            if (term.IsOver) await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(false);
            try
            {
                if (await CurrentAsync(row, readAt, cancel).ConfigureAwait(false) is not { } happened) return;
                await (served is null ? CallAsync(happened, "", cancel) : CallForEachAsync(happened, served, cancel)).ConfigureAwait(false);
                return;
            }
            catch (Exception cause) when (!cancel.IsCancellationRequested)
            {
                _receiver.Note(cause);
                Report(cause, isLasting: failures >= FailuresBeforeWarning || _receiver.Left > RestartPause.Longest);
                pauses ??= new RestartPause(TimeSpan.FromMilliseconds(250));
                await Task.Delay(pauses.After(TimeSpan.Zero), cancel).ConfigureAwait(false);
            }
        }
    }

    public void Report(Exception cause, bool isLasting)
    {
        if (_calls.IsTimeToReport()) log.FeedFailed(cause, setup.Name);
        if (isLasting) Warning = $"Feed handler {setup.Name} keeps failing, and later events wait for it. The log has the cause.";
    }

    /// <summary>The event as it reads now, once it is due; null if the handler does not want it.</summary>
    private async ValueTask<FeedEvent?> CurrentAsync(FeedRow row, long readAt, CancellationToken cancel)
    {
        var (room, item) = (row.Room!, row.Item!);
        var happened = FeedEvent.Of(room, item);
        if (setup.Wants?.Invoke(happened) == false) return null;
        if (setup.Delay > TimeSpan.Zero && happened.Entry.At + setup.Delay - DateTimeOffset.UtcNow is { Ticks: > 0 } early)
            await Task.Delay(early < setup.Delay ? early : setup.Delay, cancel).ConfigureAwait(false); // The room's node may have a fast clock.
        var current = item.Event switch
        {
            EditedEvent edit => edit.WithContentOf((await journal.FindAsync(room, edit.Of).ConfigureAwait(false))?.Event, item.Seq),
            SaidEvent when Stopwatch.GetElapsedTime(readAt) > s_freshFor => (await journal.FindAsync(room, item.Seq).ConfigureAwait(false))?.Event,
            _ => null,
        };
        if (current is not null) happened = FeedEvent.Of(room, item with { Event = current });
        return setup.Wants?.Invoke(happened) == false ? null : happened;
    }

    /// <summary>Each recipient has a time limit of their own, and a retry goes on with the one that failed.</summary>
    private async Task CallForEachAsync(FeedEvent happened, HashSet<string> served, CancellationToken cancel)
    {
        foreach (var user in await setup.Recipients!(services, happened, cancel).ConfigureAwait(false))
        {
            if (!served.Contains(user)) await CallAsync(happened, user, cancel).ConfigureAwait(false);
            served.Add(user);
        }
    }

    private Task<bool> CallAsync(FeedEvent happened, string recipient, CancellationToken cancel) => _calls.RunAsync(
        async (scope, limit) =>
        {
            await setup.Handle(scope, happened, recipient, limit).ConfigureAwait(false);
            return true;
        },
        cancel);
}

internal static partial class FeedLog
{
    [LoggerMessage(2310, LogLevel.Warning, "Feed handler {Name} failed, and gets the same event again. Further failures are logged every 10 s.")]
    public static partial void FeedFailed(this ILogger log, Exception cause, string name);
}
