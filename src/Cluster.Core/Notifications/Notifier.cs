using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Notifications;

/// <summary>Tells operators of events. The store knows what was told, so a message is repeated only where its sender died before it could say so.</summary>
internal sealed class Notifier(NotifyOptions options, StoreLine line, TaskRunner tasks, TimeProvider time) : IController
{
    public const string Name = "notifications";

    private const int MessageMax = 200;

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SentWithin = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan WorthTellingFor = TimeSpan.FromDays(7);

    private readonly ConcurrentDictionary<string, string> _failures = new();
    private readonly ConcurrentDictionary<IChannel, ReceiverPause> _pauses = new();
    private readonly List<IChannel> _channels =
    [
        .. options.Mail.To.Length > 0 ? [new MailChannel(options.Mail)] : Array.Empty<IChannel>(),
        .. options.Webhook.Url.Length > 0 ? [new WebhookChannel(options.Webhook, time)] : Array.Empty<IChannel>(),
    ];

    /// <summary>For the doctor.</summary>
    public IEnumerable<string> Warnings => _failures.Select(f => $"Cluster:Notify:{f.Key} fails: {f.Value}");

    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        using var over = stop.Register(_failures.Clear);
        await Task.WhenAll(_channels.Select(channel => tasks.RunAsync(TaskOf(channel), stop))).ConfigureAwait(false);
    }

    /// <summary>Runs on every node: without the store there is no controller, and no place for the event.</summary>
    /// <param name="membership">Of this node.</param>
    /// <param name="isFirst">No node that could tell, and that this one hears, is older.</param>
    /// <param name="chronicle">Told when the store is back.</param>
    /// <param name="stop">Ends it.</param>
    public async Task WatchStoreAsync(
        MembershipAgent membership,
        Func<bool> isFirst,
        EventWriter chronicle,
        CancellationToken stop
    )
    {
        var node = membership.Self.Name;
        for (var since = Stopwatch.GetTimestamp(); ; await Task.Delay(LookEvery, stop).ConfigureAwait(false))
        {
            if (Trouble() is not { } trouble)
            {
                since = Stopwatch.GetTimestamp();
                continue;
            }

            if (membership.StoreFault is not null)
                since = Math.Min(since, membership.ReadAt);
            if (Stopwatch.GetElapsedTime(since) < options.Gather || (membership.StoreFault is not null && !isFirst()))
                continue;
            var away = ClusterEvent.New(ClusterEvent.Store, node, trouble) with { At = time.GetUtcNow() };
            using var back = CancellationTokenSource.CreateLinkedTokenSource(stop);
            var telling = Task.WhenAll(
                _channels
                    .Where(c => KindsOf(c).Contains(ClusterEvent.Store))
                    .Select(c => InsistAsync(c, [away], back.Token))
            );
            while (Trouble() is not null)
                await Task.Delay(LookEvery, stop).ConfigureAwait(false);
            await back.CancelAsync().ConfigureAwait(false);
            await telling.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _failures.Clear();
            chronicle.Tell(
                ClusterEvent.New(
                    ClusterEvent.Store,
                    node,
                    $"The database is available to {node} again, after {Stopwatch.GetElapsedTime(since).TotalSeconds:0} s"
                )
            );
            await Task.Delay(options.Pause, stop).ConfigureAwait(false);
            since = Stopwatch.GetTimestamp();
        }

        // Failed writes and damage are seen only by the nodes that meet them, so each of those tells.
        string? Trouble() =>
            membership.StoreFault is { } fault
                ? $"The database is unavailable to {node}: {OneLine.Of(fault)}"
                : line
                    .Store.Health.Findings()
                    .Select(finding => $"{node}: {OneLine.Of(finding.Text)}")
                    .FirstOrDefault();
    }

    private BackgroundTask TaskOf(IChannel channel)
    {
        List<ClusterEvent> sent = []; // They stay until the database has noted them, so that a failure there sends nothing twice.
        return new($"notify-{channel.Name.ToLowerInvariant()}", "Notifications are not sent", LookEvery, TellAsync)
        {
            FirstAfter = TimeSpan.Zero,
            StepMax = TimeSpan.MaxValue, // A step lasts while the receiver is down, and that has a warning of its own.
        };

        async Task<NextStep> TellAsync(CancellationToken stop)
        {
            if (sent.Count == 0)
            {
                if ((await UntoldAsync(channel, 1).ConfigureAwait(false)).Count == 0)
                    return NextStep.AfterPeriod;
                await Task.Delay(options.Gather, stop).ConfigureAwait(false);
                sent = await UntoldAsync(channel, MessageMax).ConfigureAwait(false);
                if (sent.Count > 0)
                    await InsistAsync(channel, sent, stop).ConfigureAwait(false);
            }

            await line.WriteAsync(db => new EventTable(line.Store, db).ToldAsync(channel.Bit, sent))
                .ConfigureAwait(false);
            sent = [];
            return NextStep.After(options.Pause + LookEvery);
        }
    }

    private async Task InsistAsync(IChannel channel, List<ClusterEvent> events, CancellationToken stop)
    {
        var id = Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', events.Select(e => e.Id)))),
            0,
            16
        );
        var receiver = _pauses.GetOrAdd(channel, _ => new ReceiverPause());
        for (
            ;
            time.GetUtcNow() - events[^1].At < WorthTellingFor;
            await Task.Delay(options.Pause, stop).ConfigureAwait(false)
        )
        {
            await receiver.WaitAsync(stop).ConfigureAwait(false);
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
            limit.CancelAfter(SentWithin);
            try
            {
                if (await channel.SendAsync(id, events, limit.Token).ConfigureAwait(false) is { } partly)
                    _failures[channel.Name] = OneLine.Of(partly);
                else
                    _failures.TryRemove(channel.Name, out _);
                return;
            }
            catch (Exception cause) when (!stop.IsCancellationRequested)
            {
                receiver.Note(cause);
                _failures[channel.Name] = limit.IsCancellationRequested
                    ? $"no answer within {SentWithin}"
                    : OneLine.Of(cause.Message, 200);
            }
        }
    }

    private Task<List<ClusterEvent>> UntoldAsync(IChannel channel, int most) =>
        line.ReadAsync(db =>
            new EventTable(line.Store, db).UntoldAsync(channel.Bit, KindsOf(channel), WorthTellingFor, most)
        );

    private static IEnumerable<string> KindsOf(IChannel channel) => CommaList.Split(channel.Events.ToLowerInvariant());
}
