using Akka.Configuration;
using Akka.Dispatch;

namespace ActorCluster.Testing;

/// <summary>Runs actors on the thread pool, as Akka does, but not while their node is frozen. Made by Akka.</summary>
internal sealed class PluggedExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public static readonly string Settings =
        $"akka.actor.default-dispatcher.executor = \"{typeof(PluggedExecutor).AssemblyQualifiedName}\"";

    public override ExecutorService Produce(string id) =>
        new Service(id, Prerequisites.Settings.Setup.Get<Plug>().Value);

    private sealed class Service(string id, Plug plug) : ExecutorService(id)
    {
        public override void Execute(IRunnable run)
        {
            if (plug.Thawed is { IsCompleted: false } thawed)
                thawed.ConfigureAwait(false).GetAwaiter().UnsafeOnCompleted(run.Run);
            else
                ThreadPool.UnsafeQueueUserWorkItem(static work => work.Run(), run, preferLocal: false);
        }

        public override void Shutdown() { }
    }
}
