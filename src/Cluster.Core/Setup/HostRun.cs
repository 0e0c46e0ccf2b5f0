using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Hosting;

/// <summary>One host from its build to its end. It need not have a node: the SignalR backplane, for example, runs without one.</summary>
internal sealed class HostRun
{
    private ClusterNode? _node;
    private CoordinatedShutdown? _shutdown;
    private IHostApplicationLifetime? _lifetime;
    private bool _isTest;

    /// <summary>How the host ended by itself; null if it was told to stop.</summary>
    public NodeEnd? End =>
        _node is not null ? _node.State.End
        : _shutdown?.ShutdownReason is CoordinatedShutdown.ClusterDowningReason
            ? new NodeEnd(ExitCodes.Down, "it was downed", Restarts: true)
        : null;

    public bool MayRejoin => _node?.Get<OptionsFeature>().Options.OnDown != OnDown.Exit;

    /// <summary>Runs the host until it has stopped. Exceptions of the application pass through.</summary>
    /// <returns>Why the start was rejected before the node could log it; else null.</returns>
    public async Task<ClusterStartException?> RunAsync(Func<IHost> build, CancellationToken stop)
    {
        IHost? started = null;
        try
        {
            var host = build();
            Prepare(host.Services);
            started = host;
            await host.StartAsync(stop).ConfigureAwait(false);
            await host.WaitForShutdownAsync(stop).ConfigureAwait(false);
        }
        catch (ClusterStartException rejected) when (!_isTest)
        {
            return rejected;
        }
        catch (Exception cause)
            when (!_isTest && (End is not null || stop.IsCancellationRequested || IsOfTheStop(cause)))
        {
            // The end says more than what broke on the way to it.
        }
        catch (Exception cause) when (!_isTest && StartFailure.Describe(cause) is { } line)
        {
            return new ClusterStartException(line, cause);
        }
        finally
        {
            // After a failed start the node still runs, and needs the services to stop.
            await StopNodeAsync().ConfigureAwait(false);
            await DisposeAsync(started)
                .ConfigureAwait(End is null ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.SuppressThrowing);
        }
        return null;
    }

    /// <summary>Starts the host for a <c>WebApplicationFactory</c>, and waits until that has stopped it. All exceptions pass through.</summary>
    /// <remarks>With <c>RunAsync</c>, the factory and the application would both stop each hosted service and dispose the host, at once.</remarks>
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
            // The factory drops a host that has not started. It may still read the services, so they are not disposed.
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
        _isTest = TestHost.Runs(services);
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
        _node = CoreFeatures.Of(akka);
        var own = _node.State.Options.Node;
        var (key, address) = own.Bind.Length > 0 ? (nameof(own.Bind), own.Bind) : (nameof(own.Link), own.Link);
        if (_node.State.OwnsCluster && NodeLink.FaultOf(key, address) is { } taken)
            throw new ClusterStartException(taken);
    }

    private bool IsOfTheStop(Exception cause) =>
        cause is OperationCanceledException && _lifetime?.ApplicationStopping.IsCancellationRequested == true;

    private Task StopNodeAsync() => _node?.Stages.StopAsync() ?? Task.CompletedTask;
}
