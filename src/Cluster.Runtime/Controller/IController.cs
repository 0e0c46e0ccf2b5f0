namespace ActorCluster.Controller;

/// <summary>
/// Work that must run on one node of the cluster at a time. One run on one node is called a term. An instance is
/// created for each term, in its own service scope and with constructor injection.
/// </summary>
public interface IController
{
    /// <summary>
    /// Runs the work. If it returns or throws, it is restarted after a pause. So a controller that has nothing to do
    /// should wait for <paramref name="stop"/> instead of returning.
    /// </summary>
    /// <param name="term">
    /// The current term. Check <see cref="ControllerTerm.IsOver"/> right before each side effect, and pass the fencing
    /// token <see cref="ControllerTerm.Token"/> to external systems that can reject an older token.
    /// </param>
    /// <param name="stop">
    /// Cancelled when the work must stop. No other node starts the controller before the work has stopped here. If the
    /// work continues although its term could not be renewed, the process is terminated.
    /// </param>
    Task RunAsync(ControllerTerm term, CancellationToken stop);
}
