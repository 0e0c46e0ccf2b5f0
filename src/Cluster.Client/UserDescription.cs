namespace ActorCluster.Client;

/// <summary>How to show a user. Treat all values as text, never as HTML.</summary>
/// <param name="User">The user's id, as in items and commands.</param>
/// <param name="DisplayName">The name to show. It need not be unique.</param>
/// <param name="AvatarUrl">The URL of the user's picture; null for none.</param>
public sealed record UserDescription(string User, string DisplayName, string? AvatarUrl = null)
{
    /// <summary>The user cannot sign in at present.</summary>
    public bool IsLocked { get; init; }

    /// <summary>Another user's name looks the same, so show <see cref="User"/> too.</summary>
    public bool IsAmbiguous { get; init; }
}
