using Akka.Configuration;
using Akka.Dispatch;

namespace ActorCluster.Testing;

/// <summary>
/// An Akka executor that runs actors on the thread pool, but holds them while the <see cref="NodeFaultSwitches"/> has
/// frozen their node. Akka creates it from <see cref="Settings"/>.
/// </summary>
internal sealed class PluggedExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public static readonly string Settings =
        $"akka.actor.default-dispatcher.executor = \"{typeof(PluggedExecutor).AssemblyQualifiedName}\"";

    public override ExecutorService Produce(string id) =>
        new Service(id, Prerequisites.Settings.Setup.Get<NodeFaultSwitches>().Value);

    private sealed class Service(string id, NodeFaultSwitches faults) : ExecutorService(id)
    {
        public override void Execute(IRunnable run)
        {
            if (faults.Thawed is { IsCompleted: false } thawed)
                thawed.ConfigureAwait(false).GetAwaiter().UnsafeOnCompleted(run.Run);
            else
                ThreadPool.UnsafeQueueUserWorkItem(static work => work.Run(), run, preferLocal: false);
        }

        public override void Shutdown() { }
    }
}
