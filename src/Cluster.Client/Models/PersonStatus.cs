namespace ActorCluster.Client;

/// <summary>The presence of a watched user.</summary>
/// <param name="User">The user's id, not the display name.</param>
/// <param name="IsOnline">Whether the user is connected to a node and not invisible.</param>
public sealed record PersonStatus(string User, bool IsOnline)
{
    /// <summary>
    /// The availability that the user has set: <c>available</c>, <c>away</c>, <c>busy</c> or <c>doNotDisturb</c>.
    /// </summary>
    public string Show { get; init; } = "available";

    /// <summary>The user's status text; empty if there is none.</summary>
    public string Text { get; init; } = "";

    /// <summary>When the user's last connection closed; null while they are online, or if it is unknown.</summary>
    public DateTimeOffset? LastSeen { get; init; }
}
