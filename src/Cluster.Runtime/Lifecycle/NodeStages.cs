using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster;
using Akka.DependencyInjection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Lifecycle;

/// <summary>Starts and stops a node by running the stages of all its <see cref="NodeFeature"/> objects.</summary>
internal sealed class NodeStages
{
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(200);

    private readonly NodeState _node;
    private readonly MembershipFeature _membership;
    private readonly IReadOnlyList<NodeFeature> _features;
    private readonly IReadOnlyList<Migration> _migrations;
    private readonly Lazy<Task> _stoppedServing;
    private readonly Lazy<Task> _stopped;
    private NodeContext? _context;
    private IHostApplicationLifetime? _host;

    public NodeStages(
        NodeState node,
        MembershipFeature membership,
        IReadOnlyList<NodeFeature> features,
        IReadOnlyList<Migration> migrations
    )
    {
        _node = node;
        _membership = membership;
        _features = features;
        _migrations = migrations;
        _stoppedServing = new(() =>
            Task.WhenAll([
                .. features.Reverse().Select(f => f.StopServingAsync()),
                _context?.WhileServing.StopAsync() ?? Task.CompletedTask,
            ])
        );
        _stopped = new(StopFeaturesAsync);
    }

    public IEnumerable<Finding> Warnings => _context?.Warnings() ?? [];

    private bool IsApplicationStopping => _host?.ApplicationStopping.IsCancellationRequested == true;

    /// <summary>Runs the first stage, <see cref="NodeFeature.Configure"/>, which is synchronous.</summary>
    /// <exception cref="ClusterStartException">The node must not start.</exception>
    public void Configure(ActorSystem system)
    {
        var services = DependencyResolver.For(system).Resolver.GetService<IServiceProvider>();
        _host = services.GetService<IHostApplicationLifetime>();
        _node.System = system;
        _context = new NodeContext(
            _node,
            system,
            services,
            services.GetRequiredService<ILoggerFactory>().CreateLogger("ActorCluster.Hosting.ClusterNode")
        )
        {
            Stopping = _host?.ApplicationStopping ?? CancellationToken.None,
            Features = _features,
            Restart = Restart,
        };
        if (_node.Store.IsPostgres)
            _node.Store.Postgres.Login.CallbackFailed = _context.Log.PasswordCallbackFailed;
        ThreadPoolGuard.Start();
        foreach (var feature in _features)
            feature.Configure(_context);
    }

    /// <summary>
    /// Returns when the node is ready, or when its incarnation has ended and the host was told to stop.
    /// </summary>
    /// <remarks>
    /// A rejected start is logged and not thrown. The operator should see one line with the reason, and Akka.Hosting
    /// would surround an exception with text of its own.
    /// </remarks>
    /// <exception cref="ClusterStartException">The start is rejected in a <see cref="TestHost"/>.</exception>
    public async Task StartAsync(ActorSystem system)
    {
        try
        {
            if (_context is null)
                Configure(system);
            await RunAsync(_context!).ConfigureAwait(false);
        }
        catch (ClusterStartException rejection)
        {
            _context!.Log.StartRejected(rejection.Message);
            EndWith(new NodeEnd(rejection.ExitCode, rejection.Message, Restarts: false));
        }
        catch (OperationCanceledException) when (IsApplicationStopping)
        {
            // The application stopped while the node waited for the database, or for other nodes.
        }
        catch (Exception cause) when (!_node.OwnsCluster)
        {
            // In a cluster that the application runs, no caller awaits this start, so the error must stop the
            // application here. A member that stayed without its shard regions would block the shard coordinators for
            // all other members.
            if (IsApplicationStopping || _node.IsStopping)
                return;
            _context!.Log.NodeLoopFailed(cause);
            EndWith(new NodeEnd(ExitCodes.Invariant, cause.Message, Restarts: false));
        }
        if (_node.End is not { } end)
            return;
        if (_node.OwnsCluster && TestHost.IsTestHost(_context!.Services))
            throw new ClusterStartException(end.ExitCode, end.Reason);
        _host?.StopApplication();
    }

    /// <summary>Hands clients and controllers over to other nodes. From then on, this node accepts none.</summary>
    public Task StopServingAsync()
    {
        _node.IsStopping = true;
        _node.Membership?.BeginLeaving();
        return _stoppedServing.Value;
    }

    /// <summary>
    /// Stops the node, and waits until nothing of this incarnation is running, so that the next one can replace it.
    /// </summary>
    public async Task StopAsync()
    {
        if (_node.System is { WhenTerminated.IsCompleted: false } system)
            await CoordinatedShutdown.Get(system).Run(CoordinatedShutdown.ClrExitReason.Instance).ConfigureAwait(false);
        await _stopped.Value.ConfigureAwait(false);
    }

    private async Task RunAsync(NodeContext context)
    {
        context.Log.NodeStarting(
            _node.Name,
            StoreLocation.Describe(_node.Store),
            Cluster.Get(context.System).SelfAddress.ToString()
        );
        StopWithTheActorSystem(context.System);
        await RunStageAsync(feature => feature.BeforeDatabaseAsync(context)).ConfigureAwait(false);

        await StorePreparation
            .RunAsync(
                _node.Store,
                _migrations,
                context.ReportDatabaseWait,
                [.. _features.Select(feature => feature.SchemaStep(context)).OfType<IPreparationStep>()],
                context.Stopping
            )
            .ConfigureAwait(false);

        if (_node.Store.IsPostgres)
            await ConnectionReserve.TakeIfScarceAsync(_node.Store, context).ConfigureAwait(false);
        await RunStageAsync(feature => feature.BeforeJoiningAsync(context)).ConfigureAwait(false);
        _node.WaitsFor = null;
        if (await JoinAsync(context).ConfigureAwait(false) is not { } membership)
            return;

        await RunStageAsync(feature => feature.JoinedAsync(context, membership)).ConfigureAwait(false);
        await Task.WhenAll(context.WarmUps).ConfigureAwait(false);
        await RunStageAsync(feature => feature.StartRegionsAsync(context)).ConfigureAwait(false);
        await RunStageAsync(feature => feature.RegionsStartedAsync(context, membership)).ConfigureAwait(false);

        // In a cluster that the application runs, the readiness probe may wait a long time for other members.
        // Controllers and jobs need no rooms, so they start before the probe.
        if (!_node.OwnsCluster)
            ServeOnceStarted(context, membership);
        if (!await ProbeAsync(context, membership).ConfigureAwait(false))
            return;
        _node.WaitsFor = null;
        _node.IsReady = true;
        if (_node.OwnsCluster)
            ServeOnceStarted(context, membership);
    }

    /// <returns>Null if the incarnation ended before it was a member.</returns>
    private async Task<MembershipAgent?> JoinAsync(NodeContext context)
    {
        var membership = await _membership.CreateAsync(context).ConfigureAwait(false);
        foreach (var feature in _features)
            feature.Joining(context, membership);
        _node.Membership = membership;
        membership.Start();
        _ = EndWithTheIncarnationAsync(context.System, membership);

        await Task.WhenAny(membership.Joined, membership.Ended).WaitAsync(context.Stopping).ConfigureAwait(false);
        if (membership.Joined.IsCompleted)
            return membership;
        EndWith(membership.Ended.Result);
        return null;
    }

    /// <summary>
    /// Runs the readiness probes. Clients are admitted only after every shard region has replied to a probe. The first
    /// call to a region is the slowest, and it gets no reply at all while the region has no shard coordinator.
    /// </summary>
    /// <returns>False if the probe has timed out, so that this node must restart.</returns>
    private async Task<bool> ProbeAsync(NodeContext context, MembershipAgent membership)
    {
        var failingSince = Stopwatch.GetTimestamp();
        foreach (var feature in _features)
        {
            while (
                !membership.Ended.IsCompleted
                && !_node.IsStopping
                && !IsApplicationStopping
                && await feature.ProbeAsync().ConfigureAwait(false) is { } failure
            )
            {
                if (failure.IsCausedByDatabase || membership.StoreError is not null)
                    failingSince = Stopwatch.GetTimestamp();
                if (!_node.OwnsCluster)
                    context.ReportWait(failure.Reason); // Only the application may restart its own node.
                else if (failure.IsCausedByDatabase)
                    context.ReportDatabaseWait(failure.Reason);
                _node.WaitsFor = failure.Reason;
                if (_node.OwnsCluster && Stopwatch.GetElapsedTime(failingSince) > ProbeTimeout)
                {
                    var end = new NodeEnd(
                        ExitCodes.Invariant,
                        $"{failure.Reason} (the node has not become ready within {ProbeTimeout.TotalSeconds} s)",
                        Restarts: true
                    );
                    context.Log.IncarnationEnding(end.Reason);
                    EndWith(end);
                    return false;
                }
                await Task.Delay(ProbeInterval).ConfigureAwait(false);
            }
        }
        return true;
    }

    /// <summary>
    /// Runs the stage <see cref="NodeFeature.Serve"/> once the application has started. An application whose start
    /// fails, for example because its port is in use, must not have taken controllers and jobs.
    /// </summary>
    private void ServeOnceStarted(NodeContext context, MembershipAgent membership) =>
        (_host?.ApplicationStarted ?? new CancellationToken(canceled: true)).Register(() =>
        {
            if (_node.IsStopping)
                return;
            foreach (var feature in _features)
                feature.Serve(context, membership);
        });

    private void Restart(string reason)
    {
        _context!.Log.IncarnationEnding(reason);
        EndWith(new NodeEnd(ExitCodes.Down, reason, Restarts: true), isRequestedRestart: true);
        _ = Task.Run(() => _host?.StopApplication()); // On another thread, because the stop waits for the caller.
    }

    private void StopWithTheActorSystem(ActorSystem system)
    {
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "actorcluster-stop-serving", async () =>
        {
            // Akka.Cluster's gossip may tell this node that it is down before the node has read that in the membership
            // table.
            if (_node.End is null && shutdown.ShutdownReason is CoordinatedShutdown.ClusterDowningReason)
                EndWith(new NodeEnd(ExitCodes.Down, "other members downed it while it was running", Restarts: true));
            await StopServingAsync().ConfigureAwait(false);
            return Akka.Done.Instance;
        });

        // The incarnation ends in the last phase, so that until then the other nodes see that this process is running.
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate, "actorcluster-stop", async () =>
        {
            foreach (var feature in _features.Reverse())
                await feature.LeftAsync().ConfigureAwait(false);
            if (_node.Membership is { } membership)
                await membership.DisposeAsync().ConfigureAwait(false);
            await _stopped.Value.ConfigureAwait(false);
            return Akka.Done.Instance;
        });
    }

    private async Task StopFeaturesAsync()
    {
        if (_context is not null)
            await Task.WhenAll(_context.WhileServing.StopAsync(), _context.WhileAlive.StopAsync())
                .ConfigureAwait(false);
        foreach (var feature in _features.Reverse())
            await feature.StoppedAsync().ConfigureAwait(false);
    }

    /// <summary>Records how the incarnation ended, and arranges the exit code of the process.</summary>
    private void EndWith(NodeEnd end, bool isRequestedRestart = false)
    {
        if (IsApplicationStopping)
            return; // The application is stopping anyway, so no new incarnation should start.
        _node.End = end;
        if (!_node.OwnsCluster && !isRequestedRestart && end.ExitCode == ExitCodes.Down)
            return; // The application decides on the exit code of a node that its own cluster has downed.
        // The exit code is set while the application stops, to overwrite the one that Akka.Hosting has set by then.
        _host?.ApplicationStopping.Register(() => Environment.ExitCode = end.ExitCode);
    }

    /// <summary>
    /// Stops the node when its incarnation ends. A downed node stops at once, without a graceful hand-over, because the
    /// other nodes already take over its rooms.
    /// </summary>
    private async Task EndWithTheIncarnationAsync(ActorSystem system, MembershipAgent membership)
    {
        var end = await membership.Ended.ConfigureAwait(false);
        if (end.ExitCode == ExitCodes.Left || !membership.Joined.IsCompleted)
            return; // StartAsync handles a failed start.
        EndWith(end);
        if (!_node.OwnsCluster)
        {
            // Akka.Cluster or the downing provider stops a downed member, as the application has configured it.
            if (end.ExitCode == ExitCodes.Down)
                await StopServingAsync().ConfigureAwait(false);
            else
                _host?.StopApplication();
            return;
        }
        var cluster = Cluster.Get(system);
        cluster.Down(cluster.SelfAddress);
        await Task.WhenAny(system.WhenTerminated, Task.Delay(TimeSpan.FromSeconds(2))).ConfigureAwait(false);
        await CoordinatedShutdown
            .Get(system)
            .Run(CoordinatedShutdown.ClusterDowningReason.Instance)
            .ConfigureAwait(false);
    }

    private async Task RunStageAsync(Func<NodeFeature, Task> stage)
    {
        foreach (var feature in _features)
            await stage(feature).ConfigureAwait(false);
    }
}
