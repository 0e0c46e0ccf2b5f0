namespace ActorCluster.Controller;

/// <summary>Work that must run once in the cluster. Made anew for each term, in a scope of its own, with the services that its constructor asks for.</summary>
public interface IController
{
    /// <summary>The work. It begins again after a pause when it ends or throws: one that has nothing to do waits.</summary>
    /// <param name="term">This term. Ask <see cref="ControllerTerm.IsOver"/> right before each effect, and hand its number to others that can refuse an older one.</param>
    /// <param name="stop">Cancelled when the work is to end. Nobody else begins before it has; a process whose work goes on although its term could not be kept is ended.</param>
    Task RunAsync(ControllerTerm term, CancellationToken stop);
}
