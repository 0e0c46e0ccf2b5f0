namespace ActorCluster.Controller;

/// <summary>A controller as the application has registered it.</summary>
/// <param name="Plan">Where the controller runs.</param>
/// <param name="Create">Creates the controller from the service scope of one term.</param>
/// <param name="IsUnfit">
/// Returns true while this node cannot run the controller, and so leaves it to other nodes. If the function is null,
/// this node can always run it.
/// </param>
internal sealed record ControllerSetup(
    ControllerPlan Plan,
    Func<IServiceProvider, IController> Create,
    Func<bool>? IsUnfit = null
)
{
    /// <summary>
    /// Whether the work is safe beside that of a later term, so that the process need not end if it is slow to stop.
    /// This must hold for a controller that runs background tasks, because their steps are abandoned, not stopped.
    /// </summary>
    public bool MayOutliveTerm { get; init; }
}
