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
/// The downing actor of <see cref="StoreDowningProvider"/>. It gives a member of a plain Akka.NET cluster an
/// incarnation in the membership table, and stops the member when that incarnation ends.
/// </summary>
internal sealed class StoreDowning(Cluster cluster, StandaloneOptions options, DowningRules rules) : UntypedActor
{
    private static readonly TimeSpan GuardInterval = TimeSpan.FromMilliseconds(250);

    private readonly CancellationTokenSource _stop = new();
    private readonly ExtendedActorSystem _system = (ExtendedActorSystem)Context.System;
    private readonly AkkaLogger _log = new(Context.GetLogger());
    private readonly NodeTimes _times = NodeTimes.FromOptions(options.Downing, options.Store.Postgres.Length > 0);
    private readonly Dictionary<UniqueAddress, long> _unregisteredSince = [];
    private readonly HashSet<string> _logged = [];
    private volatile MembershipAgent? _membership;

    protected override void PreStart()
    {
        Action<Address> suspect = address => _membership?.Suspect(address);
        Action<Address> quarantinedBy = by => _membership?.QuarantinedBy(by);
        Context.ActorOf(Props.Create(() => new ConnectionFailureListener(suspect, quarantinedBy)), "crash-evidence");
        _ = Task.Run(() => SuperviseAsync(RunAsync));
        _ = Task.Run(() => SuperviseAsync(GuardAsync));
    }

    protected override void PostStop() => _stop.Cancel();

    protected override void OnReceive(object message) => Unhandled(message);

    /// <summary>
    /// Runs one of the two loops, and stops this member if the loop fails. Otherwise nothing would stop the member
    /// after the others have downed it.
    /// </summary>
    private async Task SuperviseAsync(Func<Task> loop)
    {
        try
        {
            // This actor can start while the constructor of Cluster still runs, when its State would throw. Cluster.Get
            // waits for the constructor.
            Cluster.Get(_system);
            await loop().ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            _log.NodeLoopFailed(cause);
            NodeSetup.Find(_system)?.DowningProviderMembership.TrySetException(cause);
            Stop();
        }
    }

    private async Task RunAsync()
    {
        var store = StorePasswordSetup.Apply(_system, StoreLocation.Resolve(options.Store));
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
                            _log.StartWaiting(reason);
                    },
                    [identity],
                    _stop.Token
                )
                .ConfigureAwait(false);
            using var witnesses = new Witnesses(options.Downing.WitnessList, _log);
            var setup = NodeSetup.Find(_system);
            var table = MembershipTable.Create(store, _times);
            var self = setup?.Node.NewRow(cluster)
                ?? Incarnation.Create(cluster, $"{cluster.SelfAddress.Host}:{cluster.SelfAddress.Port}");
            var joiner = new StandaloneJoiner(cluster, table, self, rules.ToSharedSettings(options.Downing), _times);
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
            setup?.DowningProviderMembership.SetResult((membership, identity.Value));
            var first = await Task.WhenAny(membership.Ended, Task.Delay(Timeout.Infinite, _stop.Token))
                .ConfigureAwait(false);
            if (first == membership.Ended)
                Stop();
        }
        catch (ClusterStartException rejection)
        {
            _log.StartRejected(rejection.Message);
            NodeSetup.Find(_system)?.DowningProviderMembership.TrySetException(rejection);
            Stop();
        }
        catch (OperationCanceledException)
        {
            // The actor system has terminated before the database became available.
        }
    }

    /// <summary>
    /// Stops this member if it loses both the database and another member. It runs apart from the loop of
    /// <see cref="MembershipAgent"/>, which may hang in a call to the database.
    /// </summary>
    private async Task GuardAsync()
    {
        for (
            var started = Stopwatch.GetTimestamp();
            !_stop.IsCancellationRequested;
            await Task.Delay(GuardInterval).ConfigureAwait(false)
        )
        {
            var unreachable = cluster
                .State.Members.Where(m =>
                    m.Status is not (MemberStatus.Down or MemberStatus.Exiting)
                    && !cluster.FailureDetector.IsAvailable(m.Address)
                )
                .Select(m => m.UniqueAddress)
                .ToList();
            // The unreachable nodes may still reach the database, and down this member without its knowledge. In a
            // plain actor system, nothing would then keep its actors from running beside their replacements, so it
            // stops itself.
            if (
                unreachable.Count > 0
                && Stopwatch.GetElapsedTime(_membership?.ReadAt ?? started) >= _times.UnresponsiveAfter
            )
            {
                _log.IncarnationEnding(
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

    /// <summary>Logs each warning about the settings once, because a plain actor system runs no diagnostics.</summary>
    private void WarnOfSettings(List<Incarnation> members)
    {
        var warnings = SettingsChecks
            .CheckDowning(options.Downing, rules.Resolver, members)
            .Append(SettingsChecks.CheckMonitoring(cluster.Settings.MonitoredByNrOfMembers, members.Count));
        foreach (var warning in warnings)
            if (warning is not null && _logged.Add(warning))
                _log.FindingReported(LogLevel.Warning, warning);
    }

    /// <summary>
    /// Downs members that stay unreachable and have no row. A member that failed before it had a row cannot be downed
    /// in the table, and would keep all others from joining and leaving.
    /// </summary>
    private void DownUnregistered(List<UniqueAddress> unreachable)
    {
        foreach (var recovered in _unregisteredSince.Keys.Except(unreachable).ToList())
            _unregisteredSince.Remove(recovered);
        foreach (var member in unreachable)
            if (
                !_unregisteredSince.TryAdd(member, Stopwatch.GetTimestamp())
                && Stopwatch.GetElapsedTime(_unregisteredSince[member]) >= 2 * _times.SilentAfter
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
