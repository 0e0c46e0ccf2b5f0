namespace ActorCluster.Presence;

/// <summary>The presence of a user as others may see it.</summary>
/// <param name="User">The user's id, not the display name.</param>
/// <param name="IsOnline">Whether the user is connected to a node and not invisible.</param>
public sealed record PersonPresence(string User, bool IsOnline)
{
    /// <summary>
    /// The availability that the user has set; <see cref="Availability.Available"/> while they are offline.
    /// </summary>
    public Availability Show { get; init; }

    /// <summary>The user's status text; empty if there is none, and while they are offline.</summary>
    public string Text { get; init; } = "";

    /// <summary>
    /// When the user's last connection closed, or when they became invisible; null while they are online, or if it is
    /// unknown.
    /// </summary>
    public DateTimeOffset? LastSeen { get; init; }
}
