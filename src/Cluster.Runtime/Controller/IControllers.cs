using ActorCluster.Hosting;

namespace ActorCluster.Controller;

/// <summary>
/// Provides access to this application's controllers (work that runs on one node at a time), on whichever node they
/// run. Thread-safe.
/// </summary>
public interface IControllers
{
    /// <summary>
    /// Which node runs each controller, as this node last read it. Before the node is a member, only the names are set.
    /// </summary>
    IReadOnlyList<SingletonStatus> Status { get; }

    /// <summary>
    /// Moves a controller to another node, and waits for the outcome. This takes a few tenths of a second. If the
    /// controller's work does not stop, the call reports a failure after 12 s, but the move still happens once the work
    /// has stopped.
    /// </summary>
    /// <param name="name">The controller's name, as in <see cref="Status"/>.</param>
    /// <param name="to">The name of the node that should run the controller.</param>
    /// <param name="term">
    /// The fencing token of the controller's current term (one run on one node), as in <see cref="Status"/>. A retry
    /// with the same value has no effect and reports the outcome of the first call.
    /// </param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The outcome and its reason. The state of the cluster never causes an exception.</returns>
    /// <exception cref="ArgumentException">This program has no such controller.</exception>
    Task<SwitchResult> SwitchAsync(string name, string to, long term, CancellationToken cancel = default);
}
