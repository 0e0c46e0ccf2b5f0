namespace ActorCluster.Controllers;

/// <summary>What a host does next about a controller.</summary>
internal enum ControllerStep
{
    /// <summary>Looks again in a moment.</summary>
    Wait,

    /// <summary>Takes the row, and begins a new term if it gets it.</summary>
    Take,

    /// <summary>Says that it still holds the row.</summary>
    Renew,

    /// <summary>Tells its work to end. The row stays until that has.</summary>
    Stop,

    /// <summary>Its work has no row any more, and ends at once.</summary>
    Lose,

    /// <summary>Gives the row back: its work has ended.</summary>
    Release,

    /// <summary>Writes down that the controller is to go to a better host.</summary>
    Prefer,

    /// <summary>Strikes out a wish that cannot be met.</summary>
    Stay,
}
