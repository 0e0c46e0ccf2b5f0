using ActorCluster.Controller;

namespace ActorCluster.Controllers;

/// <summary>A controller as the application has registered it.</summary>
/// <param name="Plan">Where the controller runs.</param>
/// <param name="Create">Creates the controller from the service scope of one term.</param>
/// <param name="IsUnfit">
/// Returns true while this node cannot run the controller and leaves it to other nodes. Null means that it always can.
/// </param>
internal sealed record ControllerSetup(
    ControllerPlan Plan,
    Func<IServiceProvider, IController> Create,
    Func<bool>? IsUnfit = null
);
