using Akka.Actor;

namespace ActorCluster.Controller;

/// <summary>
/// A controller that runs one actor, as a child of the node's <see cref="SingletonProxy"/>. An actor that stops by
/// itself is started again in a new term.
/// </summary>
internal sealed class SingletonActorController(Task<IActorRef> proxy, Func<ControllerTerm, Props> props) : IController
{
    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        var parent = await proxy.WaitAsync(stop).ConfigureAwait(false);
        var run = new SingletonProxy.Run(term, props(term), new(TaskCreationOptions.RunContinuationsAsynchronously));
        parent.Tell(run);

        // The proxy is watched too. If the actor system stops the proxy before it has received the Run message,
        // run.Ended never completes.
        using var watching = new CancellationTokenSource();
        using var stopping = stop.Register(() => parent.Tell(new SingletonProxy.Terminate()));
        await Task.WhenAny(run.Ended.Task, parent.WatchAsync(watching.Token)).ConfigureAwait(false);
        await watching.CancelAsync().ConfigureAwait(false);
        if (run.Ended.Task.IsFaulted)
            await run.Ended.Task.ConfigureAwait(false);
    }
}
