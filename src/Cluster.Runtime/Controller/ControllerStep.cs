namespace ActorCluster.Controller;

/// <summary>
/// What a node does next about a controller, as <see cref="ControllerRule"/> decides it. A term is one run of the
/// controller on one node, and the controller's row in the database says which node holds it.
/// </summary>
internal enum ControllerStep
{
    /// <summary>Do nothing until the next poll.</summary>
    Wait,

    /// <summary>Try to take the controller's row, and start a new term if that succeeds.</summary>
    Take,

    /// <summary>Renew the term in the database.</summary>
    Renew,

    /// <summary>Ask the work to stop. The node keeps the row until the work has ended.</summary>
    Stop,

    /// <summary>End the term at once, because the row no longer names it.</summary>
    Lose,

    /// <summary>Release the row, because the work has ended.</summary>
    Release,

    /// <summary>Store a request to move the controller to a preferred host.</summary>
    Prefer,

    /// <summary>Clear a move request whose target cannot run the controller.</summary>
    Stay,
}
