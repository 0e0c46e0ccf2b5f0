using System.Diagnostics;
using System.Globalization;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Membership;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Notifications;

/// <summary>
/// Notifies operators directly of an outage of the database, and records its end as an event. It runs on every node,
/// because without the database there is no controller and no event table.
/// </summary>
/// <param name="node">The node's state.</param>
/// <param name="notifier">Sends the notification.</param>
/// <param name="options">The settings for notifications.</param>
/// <param name="file">Holds the start of a reported outage, so that its end is reported after a restart too.</param>
/// <param name="log">Receives a failure to use that file.</param>
internal sealed partial class OutageWatch(
    NodeState node,
    Notifier notifier,
    NotifyOptions options,
    string file,
    ILogger log
)
{
    /// <summary>A process that was paused has an old heartbeat too, but only until it has tried another.</summary>
    private const int PollsMin = 3;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <param name="membership">This node's membership agent.</param>
    /// <param name="isOldestReachableHost">
    /// Returns true if this is the oldest reachable node that can send notifications.
    /// </param>
    /// <param name="stop">Stops the watch.</param>
    public async Task RunAsync(MembershipAgent membership, Func<bool> isOldestReachableHost, CancellationToken stop)
    {
        UseFile(() =>
        {
            if (File.Exists(file) && long.TryParse(File.ReadAllText(file), CultureInfo.InvariantCulture, out var began))
                ReportRecovery(DateTimeOffset.FromUnixTimeMilliseconds(began));
        });
        var polls = 0;
        for (var since = Stopwatch.GetTimestamp(); ; await Task.Delay(s_pollInterval, stop).ConfigureAwait(false))
        {
            if (DescribeProblem() is not { } problem)
            {
                since = Stopwatch.GetTimestamp();
                polls = 0;
                continue;
            }

            // An outage is dated from the last successful heartbeat.
            var isOutage = membership.StoreError is not null;
            var lasted = Stopwatch.GetElapsedTime(isOutage ? since = Math.Min(since, membership.ReadAt) : since);
            if (++polls < PollsMin || lasted < options.Gather || (isOutage && !isOldestReachableHost()))
                continue;
            await ReportUntilRecoveredAsync(problem, TimeProvider.System.GetUtcNow() - lasted, stop)
                .ConfigureAwait(false);
            await Task.Delay(options.Pause, stop).ConfigureAwait(false);
            since = Stopwatch.GetTimestamp();
            polls = 0;
        }
    }

    private async Task ReportUntilRecoveredAsync(string problem, DateTimeOffset began, CancellationToken stop)
    {
        UseFile(() =>
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, began.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture));
        });
        var outage = ClusterEvent.New(ClusterEvent.Store, node.Name, problem) with
        {
            At = TimeProvider.System.GetUtcNow(),
        };
        using var recovered = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var sending = notifier.SendDirectlyAsync(outage, recovered.Token);
        while (DescribeProblem() is not null)
            await Task.Delay(s_pollInterval, stop).ConfigureAwait(false);
        await recovered.CancelAsync().ConfigureAwait(false);
        await sending.ConfigureAwait(false);
        ReportRecovery(began);
    }

    /// <summary>The file is deleted only after the commit, and the event's id makes a repeat harmless.</summary>
    private void ReportRecovery(DateTimeOffset began)
    {
        var seconds = (TimeProvider.System.GetUtcNow() - began).TotalSeconds;
        var id = $"{ClusterEvent.Store}-{node.Name}-{began.ToUnixTimeMilliseconds()}";
        var text = $"The database is available to {node.Name} again, after {seconds:0} s";
        node.Events.Report(new(id, ClusterEvent.Store, node.Name, text));
        node.Events.Enqueue(_ =>
        {
            UseFile(() => File.Delete(file));
            return Task.CompletedTask;
        });
    }

    /// <summary>
    /// Failed writes and corruption are visible only to the nodes that meet them, so each reports its own.
    /// </summary>
    private string? DescribeProblem() =>
        node.StoreError is { } error
            ? $"The database is unavailable to {node.Name}: {OneLine.Sanitize(error)}"
            : node
                .Store.Health.Findings()
                .Select(finding => $"{node.Name}: {OneLine.Sanitize(finding.Text)}")
                .FirstOrDefault();

    private void UseFile(Action use)
    {
        try
        {
            use();
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            LogNotRemembered(log, cause.Message);
        }
    }

    [LoggerMessage(
        1680,
        LogLevel.Information,
        "If this node restarts now, it cannot report the end of the database's outage: {Reason}"
    )]
    private static partial void LogNotRemembered(ILogger log, string reason);
}
