using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hooks;

/// <summary>Gives a node its proxy of the <see cref="NodeController"/>, also if it cannot run that itself.</summary>
internal sealed partial class NodeControllerProxy(NodeState node, ControllerRegistry controllers, ILogger log)
{
    private static readonly TimeSpan s_readEvery = TimeSpan.FromSeconds(1);

    private Task _reading = Task.CompletedTask;
    private long _readAt;
    private volatile ControllerRow? _lastRead;

    public IActorRef Start(ActorSystem system)
    {
        var options = new SingletonActorOptions { TerminationMessage = NodeControllerActor.Finish };
        Func<SingletonProxy.Holder?> findHolder = () => SingletonProxy.Holder.Of(FindRow(), node);
        var proxy = system.ActorOf(
            Props.Create(() => new SingletonProxy(options, findHolder, true)),
            $"actorcluster-{ControllerRegistry.NodeController}"
        );
        ActorRegistry.For(system).Register<NodeController>(proxy);
        return proxy;
    }

    /// <summary>A node without controllers does not follow their rows, so it reads this one once somebody asks.</summary>
    private ControllerRow? FindRow()
    {
        if (controllers.Host is not null)
            return controllers.RowOf(ControllerRegistry.NodeController);
        if (node.State == HostState.Serving && _reading.IsCompleted && Stopwatch.GetElapsedTime(_readAt) > s_readEvery)
        {
            _readAt = Stopwatch.GetTimestamp();
            _reading = Task.Run(ReadAsync);
        }

        return _lastRead;
    }

    private async Task ReadAsync()
    {
        try
        {
            _lastRead = await node
                .AdminConnection.ReadAsync(db =>
                    ControllerStore.ReadTermAsync(db, node.Store, ControllerRegistry.NodeController)
                )
                .ConfigureAwait(false);
        }
        catch (StoreUnavailableException cause)
        {
            NotFound(log, cause.Message);
        }
    }

    [LoggerMessage(1810, LogLevel.Debug, "The node controller cannot be looked up now: {Reason}")]
    private static partial void NotFound(ILogger log, string reason);
}
