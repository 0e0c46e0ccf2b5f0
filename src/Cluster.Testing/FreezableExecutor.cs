using Akka.Configuration;
using Akka.Dispatch;

namespace ActorCluster.Testing;

/// <summary>
/// An Akka executor that runs actors on the thread pool, but postpones their work while a test has frozen their node
/// with <see cref="NodeFaultSwitches"/>. The HOCON in <see cref="Settings"/> makes it the default dispatcher's
/// executor.
/// </summary>
internal sealed class FreezableExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public static readonly string Settings =
        $"akka.actor.default-dispatcher.executor = \"{typeof(FreezableExecutor).AssemblyQualifiedName}\"";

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
