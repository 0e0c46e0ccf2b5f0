namespace ActorCluster.Controller;

/// <summary>Where a controller runs while several of its hosts are up.</summary>
public enum SingletonMode
{
    /// <summary>Stays until its host is lost or stops; then the first of the hosts that is up.</summary>
    Sticky,

    /// <summary>Goes back to a host earlier in the list once that was up for 60 s.</summary>
    PreferFirst,

    /// <summary>Goes to whichever of its hosts came up last, at once.</summary>
    LastOnline,
}
