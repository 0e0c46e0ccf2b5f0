using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Storage;

namespace ActorCluster.Notifications;

/// <summary>
/// The controller (cluster singleton) that sends cluster events to operators. The database records which events were
/// sent. A message can still be duplicated, if its sender fails between sending and recording it, or retries an attempt
/// whose outcome was unknown.
/// </summary>
internal sealed class Notifier(NotifyOptions options, StoreConnection connection, TaskRunner tasks, TimeProvider time)
    : IController
{
    public const string Name = "notifications";

    private const int EventsPerMessageMax = 200;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_sendTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_eventAgeMax = TimeSpan.FromDays(7);

    private readonly ConcurrentDictionary<string, string> _failures = new();
    private readonly ConcurrentDictionary<IChannel, ReceiverPause> _pauses = new();
    private readonly List<IChannel> _channels =
    [
        .. options.Mail.To.Length > 0 ? [new MailChannel(options.Mail)] : Array.Empty<IChannel>(),
        .. options.Webhook.Url.Length > 0 ? [new WebhookChannel(options.Webhook, time)] : Array.Empty<IChannel>(),
    ];

    /// <summary>A warning for each failing channel, for the node's diagnostics.</summary>
    public IEnumerable<Finding> Warnings =>
        _failures.Select(f => Finding.Warning(Codes.NotifyFails, $"Cluster:Notify:{f.Key} fails: {f.Value}", f.Key));

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        using var clearOnStop = stop.Register(_failures.Clear);
        await Task.WhenAll(_channels.Select(channel => tasks.RunAsync(CreateSendTask(channel), stop)))
            .ConfigureAwait(false);
    }

    /// <summary>Sends an event that cannot be stored. It is retried until it has arrived or is outdated.</summary>
    public async Task SendDirectlyAsync(ClusterEvent unstored, CancellationToken outdated)
    {
        var channels = _channels.Where(channel => KindsOf(channel).Contains(unstored.Kind));
        await Task.WhenAll(channels.Select(channel => SendWithRetriesAsync(channel, [unstored], outdated)))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _failures.Clear();
    }

    private BackgroundTask CreateSendTask(IChannel channel)
    {
        // Events that were sent stay in this list until the database has recorded their delivery. If that write fails,
        // the next run repeats only the write, and does not send the events again.
        List<ClusterEvent> sent = [];
        return new(
            $"{TaskNames.NotifyPrefix}{channel.Name.ToLowerInvariant()}",
            "Notifications are not sent",
            s_pollInterval,
            SendPendingAsync
        )
        {
            FirstAfter = TimeSpan.Zero,
            // A run of this task keeps retrying for as long as the receiver is down. The failing channel already causes
            // a warning, so the task must not also be reported as hanging.
            StepMax = TimeSpan.MaxValue,
        };

        async Task<NextStep> SendPendingAsync(CancellationToken stop)
        {
            if (sent.Count == 0)
            {
                if ((await ReadUndeliveredAsync(channel, 1).ConfigureAwait(false)).Count == 0)
                    return NextStep.AfterPeriod;
                await Task.Delay(options.Gather, stop).ConfigureAwait(false);
                sent = await ReadUndeliveredAsync(channel, EventsPerMessageMax).ConfigureAwait(false);
                if (sent.Count > 0)
                    await SendWithRetriesAsync(channel, sent, stop).ConfigureAwait(false);
            }

            await connection
                .WriteAsync(db => new EventTable(connection.Store, db).MarkDeliveredAsync(channel.Bit, sent))
                .ConfigureAwait(false);
            sent = [];
            return NextStep.After(options.Pause + s_pollInterval);
        }
    }

    /// <summary>Sends the events, and retries until that succeeds or they are too old to be worth sending.</summary>
    private async Task SendWithRetriesAsync(IChannel channel, List<ClusterEvent> events, CancellationToken stop)
    {
        var id = Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', events.Select(e => e.Id)))),
            0,
            16
        );
        var receiverPause = _pauses.GetOrAdd(channel, _ => new ReceiverPause());
        for (
            ;
            time.GetUtcNow() - events[^1].At < s_eventAgeMax;
            await Task.Delay(options.Pause, stop).ConfigureAwait(false)
        )
        {
            await receiverPause.WaitAsync(stop).ConfigureAwait(false);
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
            timeout.CancelAfter(s_sendTimeout);
            try
            {
                if (await channel.SendAsync(id, events, timeout.Token).ConfigureAwait(false) is { } partialFailure)
                    _failures[channel.Name] = OneLine.Sanitize(partialFailure);
                else
                    _failures.TryRemove(channel.Name, out _);
                return;
            }
            catch (Exception cause) when (!stop.IsCancellationRequested)
            {
                receiverPause.RecordFailure(cause);
                _failures[channel.Name] = timeout.IsCancellationRequested
                    ? $"no response within {s_sendTimeout}"
                    : OneLine.Sanitize(cause.Message, 200);
            }
        }
    }

    private Task<List<ClusterEvent>> ReadUndeliveredAsync(IChannel channel, int maxCount) =>
        connection.ReadAsync(db =>
            new EventTable(connection.Store, db).ReadUndeliveredAsync(
                channel.Bit,
                KindsOf(channel),
                s_eventAgeMax,
                maxCount
            )
        );

    private static IEnumerable<string> KindsOf(IChannel channel) => CommaList.Split(channel.Events.ToLowerInvariant());
}
