using System.Runtime.ExceptionServices;
using ActorCluster.Common;
using ActorCluster.Events;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Hosting;

/// <summary>
/// Builds, runs and disposes one .NET host for <see cref="ClusterHost"/>. The host need not have a node: the SignalR
/// backplane, for example, runs without one.
/// </summary>
internal sealed class HostRun
{
    private ClusterNode? _node;
    private CoordinatedShutdown? _shutdown;
    private IHostApplicationLifetime? _lifetime;
    private bool _isTest;

    /// <summary>The reason why the host ended by itself; null if it was asked to stop.</summary>
    public NodeEnd? End
    {
        get
        {
            if (_node is not null)
                return _node.State.End;
            var wasDowned = _shutdown?.ShutdownReason is CoordinatedShutdown.ClusterDowningReason;
            return wasDowned ? new NodeEnd(ExitCodes.Down, "it was downed", Restarts: true) : null;
        }
    }

    /// <summary>True unless <c>Cluster:OnDown</c> asks the process to exit instead of rejoining.</summary>
    public bool MayRejoin => _node?.Get<OptionsFeature>().Options.OnDown != OnDown.Exit;

    /// <summary>Runs the host until it has stopped. Exceptions of the application pass through.</summary>
    /// <returns>The error if the start was rejected before the node could log it; otherwise null.</returns>
    public async Task<ClusterStartException?> RunAsync(Func<IHost> build, CancellationToken stop)
    {
        IHost? started = null;
        BackgroundFailure? background = null;
        ExceptionDispatchInfo? failure;
        try
        {
            var host = build();
            Prepare(host.Services);
            started = host;
            background = new BackgroundFailure(host.Services, _lifetime!.ApplicationStopping, ReportFailure);
            await host.StartAsync(stop).ConfigureAwait(false);
            await host.WaitForShutdownAsync(stop).ConfigureAwait(false);
        }
        catch (ClusterStartException rejected) when (!_isTest)
        {
            return rejected;
        }
        catch (Exception cause)
            when (!_isTest && (End is not null || stop.IsCancellationRequested || IsCausedByStop(cause)))
        {
            // The node has ended or the host is stopping, and this exception is only a side effect of that.
        }
        catch (Exception cause) when (!_isTest && StartFailure.Describe(cause) is { } message)
        {
            ReportFailure(cause);
            return new ClusterStartException(message, cause);
        }
        catch (Exception cause)
        {
            ReportFailure(cause);
            throw;
        }
        finally
        {
            failure = background is null ? null : await background.GetAsync().ConfigureAwait(false);

            // After a failed start the node is still running. Stop it before disposing the services that it needs.
            await StopNodeAsync().ConfigureAwait(false);
            await DisposeAsync(started)
                .ConfigureAwait(End is null ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.SuppressThrowing);
        }
        if (End is null)
            failure?.Throw(); // Otherwise the service may have failed only because its node had ended.
        return null;
    }

    /// <summary>
    /// Starts the host for a <c>WebApplicationFactory</c>, and waits until the factory has stopped it. All exceptions
    /// pass through.
    /// </summary>
    /// <remarks>
    /// With <see cref="RunAsync"/>, the factory and the application would both stop each hosted service and dispose the
    /// host, concurrently.
    /// </remarks>
    public async Task RunForFactoryAsync(Func<IHost> build, CancellationToken stop)
    {
        var host = build();
        Prepare(host.Services);
        var stopped = _lifetime!.ApplicationStopped;
        try
        {
            await host.StartAsync(stop).ConfigureAwait(false);
        }
        catch
        {
            // The factory does not stop a host that failed to start. It may still read the services, so they are not
            // disposed.
            await host.StopAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await StopNodeAsync().ConfigureAwait(false);
            throw;
        }
        await Task.Delay(Timeout.Infinite, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static async Task DisposeAsync(IHost? host)
    {
        if (host is IAsyncDisposable services)
            await services.DisposeAsync().ConfigureAwait(false);
        else
            host?.Dispose();
    }

    private void Prepare(IServiceProvider services)
    {
        _isTest = TestHost.IsTestHost(services);
        _lifetime = services.GetRequiredService<IHostApplicationLifetime>();
        if (services.GetService<AkkaConfigurationBuilder>() is not { } akka)
            return;
        if ((ClusterNode.Find(akka) ?? services.GetService<ClusterNode>()) is null)
        {
            _lifetime.ApplicationStarted.Register(() =>
                _shutdown = CoordinatedShutdown.Get(services.GetRequiredService<ActorSystem>())
            );
            return;
        }
        _node = NodeModules.Of(akka);
        var nodeOptions = _node.State.Options.Node;
        var (key, address) =
            nodeOptions.Bind.Length > 0
                ? (nameof(nodeOptions.Bind), nodeOptions.Bind)
                : (nodeOptions.LinkKey, nodeOptions.Link);
        if (_node.State.OwnsCluster && NodeLink.FindListenError(key, address) is { } addressError)
            throw new ClusterStartException(addressError);
    }

    /// <summary>
    /// Tells operators why the node is about to leave. The event has the id of the one for a graceful stop, and so
    /// replaces it. It names only the type, because the message may quote users' data.
    /// </summary>
    private void ReportFailure(Exception cause)
    {
        if (_node?.State is not { End: null, Membership: { Joined.IsCompletedSuccessfully: true } membership } node)
            return;
        var text =
            $"{node.Name} is down: its application has failed with {cause.GetType().Name}. The log has the details.";
        node.Events.Report(new($"out-{membership.Self.Id}", ClusterEvent.Left, node.Name, text));
    }

    private bool IsCausedByStop(Exception cause) =>
        cause is OperationCanceledException && _lifetime?.ApplicationStopping.IsCancellationRequested == true;

    private Task StopNodeAsync() => _node?.Stages.StopAsync() ?? Task.CompletedTask;
}
