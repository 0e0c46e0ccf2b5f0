using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;
using LogLevel = Microsoft.Extensions.Logging.LogLevel;

namespace ActorCluster.Standalone;

/// <summary>
/// Gives a member of a plain Akka.NET cluster an incarnation in the membership table, and stops the member when that
/// ends.
/// </summary>
internal sealed class StoreDowning(Cluster cluster, StandaloneOptions options, DowningRules rules) : UntypedActor
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);

    private readonly CancellationTokenSource _stop = new();
    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;
    private readonly AkkaLogger _log = new(Context.GetLogger());
    private readonly NodeTimes _times = NodeTimes.Of(options.Downing, options.Store.Postgres.Length > 0);
    private readonly Dictionary<UniqueAddress, long> _unregistered = [];
    private readonly HashSet<string> _logged = [];
    private volatile MembershipAgent? _membership;

    protected override void PreStart()
    {
        Action<Address> suspect = address => _membership?.Suspect(address),
            quarantinedBy = by => _membership?.QuarantinedBy(by);
        Context.ActorOf(Props.Create(() => new ConnectionFailureListener(suspect, quarantinedBy)), "crash-evidence");
        _ = Task.Run(() => SuperviseAsync(RunAsync));
        _ = Task.Run(() => SuperviseAsync(GuardAsync));
    }

    protected override void PostStop() => _stop.Cancel();

    protected override void OnReceive(object message) => Unhandled(message);

    /// <summary>Without either loop, nothing would stop this member after the others have downed it.</summary>
    private async Task SuperviseAsync(Func<Task> loop)
    {
        try
        {
            // This actor can start while the cluster's constructor still runs, and its State throws. Get waits for that.
            Cluster.Get(_system);
            await loop().ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            _log.Failed(cause);
            NodeSetup.Of(_system)?.OfDowningProvider.TrySetException(cause);
            Stop();
        }
    }

    private async Task RunAsync()
    {
        var store = StorePasswordSetup.Apply(_system, StoreLocation.Of(options.Store));
        try
        {
            var reasons = new DistinctReasons();
            var identity = new DatabaseIdentity(store);
            await StorePreparation
                .RunAsync(
                    store,
                    [NodeSchema.First],
                    reason =>
                    {
                        if (reasons.IsNew(reason))
                            _log.Waits(reason);
                    },
                    [identity],
                    _stop.Token
                )
                .ConfigureAwait(false);
            using var witnesses = new Witnesses(options.Downing.WitnessList, _log);
            var setup = NodeSetup.Of(_system);
            var table = MembershipTable.At(store, _times);
            var self = setup?.Node.NewRow(cluster)
                ?? Incarnation.Of(cluster, $"{cluster.SelfAddress.Host}:{cluster.SelfAddress.Port}");
            var joiner = new StandaloneJoiner(cluster, table, self, rules.Shared(options.Downing), _times);
            await using var membership = _membership = new MembershipAgent(
                _system,
                table,
                self,
                joiner,
                rules with
                {
                    WitnessesSeen = witnesses.SeenWithin,
                },
                _times,
                _log
            );
            membership.Start();
            setup?.OfDowningProvider.SetResult((membership, identity.Value));
            if (
                await Task.WhenAny(membership.Ended, Task.Delay(Timeout.Infinite, _stop.Token)).ConfigureAwait(false)
                == membership.Ended
            )
                Stop();
        }
        catch (ClusterStartException rejection)
        {
            _log.Refused(rejection.Message);
            NodeSetup.Of(_system)?.OfDowningProvider.TrySetException(rejection);
            Stop();
        }
        catch (OperationCanceledException)
        {
            // The actor system has terminated before the database answered.
        }
    }

    /// <summary>Runs beside the agent's loop, which may hang in a call to the database.</summary>
    private async Task GuardAsync()
    {
        for (
            var started = Stopwatch.GetTimestamp();
            !_stop.IsCancellationRequested;
            await Task.Delay(Tick).ConfigureAwait(false)
        )
        {
            var unreachable = cluster
                .State.Members.Where(m =>
                    m.Status is not (MemberStatus.Down or MemberStatus.Exiting)
                    && !cluster.FailureDetector.IsAvailable(m.Address)
                )
                .Select(m => m.UniqueAddress)
                .ToList();
            // Nothing fences the actors of a plain system, and the unreachable nodes may still reach the database.
            if (
                unreachable.Count > 0
                && Stopwatch.GetElapsedTime(_membership?.ReadAt ?? started) >= _times.UnresponsiveAfter
            )
            {
                _log.Ends(
                    $"it can reach neither the database nor {unreachable[0].Address}, so others may continue without it"
                );
                Stop();
                return;
            }
            if (_membership is not { Joined.IsCompleted: true, Ended.IsCompleted: false } membership)
                continue;
            DownUnregistered(unreachable.FindAll(m => !membership.Snapshot.Incarnations.Any(row => row.Is(m))));
            WarnOfSettings([.. membership.Snapshot.Members.UnionBy([membership.Self], row => row.Id)]);
        }
    }

    /// <summary>A plain system runs no diagnostics.</summary>
    private void WarnOfSettings(List<Incarnation> members)
    {
        foreach (
            var danger in SettingsChecks
                .OfDowning(options.Downing, rules.Resolver, members)
                .Append(SettingsChecks.OfWatching(cluster.Settings.MonitoredByNrOfMembers, members.Count))
        )
            if (danger is not null && _logged.Add(danger))
                _log.Found(LogLevel.Warning, danger);
    }

    /// <summary>
    /// A member that failed before it had a row cannot be downed in the table, and would keep all others from joining
    /// and leaving.
    /// </summary>
    private void DownUnregistered(List<UniqueAddress> unreachable)
    {
        foreach (var back in _unregistered.Keys.Except(unreachable).ToList())
            _unregistered.Remove(back);
        foreach (var member in unreachable)
            if (
                !_unregistered.TryAdd(member, Stopwatch.GetTimestamp())
                && Stopwatch.GetElapsedTime(_unregistered[member]) >= 2 * _times.SilentAfter
            )
                cluster.Down(member.Address);
    }

    private void Stop()
    {
        if (cluster.IsTerminated)
            return;
        cluster.Down(cluster.SelfAddress);
        if (cluster.Settings.RunCoordinatedShutdownWhenDown)
            _ = CoordinatedShutdown.Get(_system).Run(CoordinatedShutdown.ClusterDowningReason.Instance);
    }

    private sealed class DatabaseIdentity(StoreAddress store) : IPreparationStep
    {
        public string Value { get; private set; } = "";

        public async Task BeforeMigrationsAsync(StoreSession db) =>
            Value = await store.Engine.IdentityAsync(db, store).ConfigureAwait(false);
    }
}
