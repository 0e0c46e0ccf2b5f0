namespace ActorCluster.Controller;

/// <summary>
/// Where a controller (work that runs on one node at a time) runs while several of its hosts, the nodes that may run
/// it, are up.
/// </summary>
public enum SingletonMode
{
    /// <summary>
    /// The controller stays until its host is lost or stops. It then moves to the first of its hosts that is up.
    /// </summary>
    Sticky,

    /// <summary>The controller moves back to a host earlier in the list once that host has been up for 60 s.</summary>
    PreferFirst,

    /// <summary>The controller moves at once to whichever of its hosts came up last.</summary>
    LastOnline,
}
