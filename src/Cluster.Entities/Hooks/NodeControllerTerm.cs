using ActorCluster.Controller;
using Akka.Actor;

namespace ActorCluster.Hooks;

/// <summary>One term of the <see cref="NodeController"/>: its singleton actor, and the work that this actor runs.</summary>
/// <param name="proxy">The node's proxy, which becomes the actor's parent.</param>
/// <param name="work">Runs the hooks and the schedules until it is cancelled.</param>
/// <param name="describe">Returns the actor's answer.</param>
internal sealed class NodeControllerTerm(
    IActorRef proxy,
    Func<ControllerTerm, CancellationToken, Task> work,
    Func<ControllerTerm, NodeController.Status> describe
) : IController
{
    public async Task RunAsync(ControllerTerm term, CancellationToken stop)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var cancel = ended.Token;
        var running = new Lazy<Task>(() => Task.Run(() => work(term, cancel), cancel));
        var status = describe(term);
        var singleton = new SingletonActorController(Task.FromResult(proxy), _ =>
            Props.Create(() => new NodeControllerActor(status, running))
        );
        await singleton.RunAsync(term, stop).ConfigureAwait(false);

        // The actor may have been stopped by force. The term lasts until its work has ended too.
        await ended.CancelAsync().ConfigureAwait(false);
        await running.Value.ConfigureAwait(false);
    }
}

/// <summary>Starts the node controller's work, answers questions, and stops when that work has ended.</summary>
internal sealed class NodeControllerActor(NodeController.Status status, Lazy<Task> work) : UntypedActor
{
    /// <summary>The termination message. The work is cancelled directly, so the actor only has to wait for it.</summary>
    public static readonly object Finish = new();

    protected override void PreStart() =>
        work.Value.PipeTo(Self, success: () => PoisonPill.Instance, failure: _ => PoisonPill.Instance);

    protected override void OnReceive(object message)
    {
        if (message is NodeController.GetStatus)
            Sender.Tell(status);
        else if (message != Finish)
            Unhandled(message);
    }
}
