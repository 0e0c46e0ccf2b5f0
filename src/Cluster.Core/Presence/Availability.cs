namespace ActorCluster.Presence;

/// <summary>The availability that a user has set.</summary>
public enum Availability
{
    /// <summary>The user is available.</summary>
    Available,

    /// <summary>The user is away.</summary>
    Away,

    /// <summary>The user is busy, but can be contacted if necessary.</summary>
    Busy,

    /// <summary>The user does not want to be disturbed; clients show no notifications.</summary>
    DoNotDisturb,

    /// <summary>Others see the user as offline.</summary>
    Invisible,
}
