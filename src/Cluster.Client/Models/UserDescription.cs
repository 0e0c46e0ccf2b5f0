namespace ActorCluster.Client;

/// <summary>How to show a user. Treat all values as text, never as HTML.</summary>
/// <param name="User">The user's id, as in items and commands.</param>
/// <param name="DisplayName">The name to show. It need not be unique.</param>
/// <param name="AvatarUrl">The URL of the user's picture; null for none.</param>
public sealed record UserDescription(string User, string DisplayName, string? AvatarUrl = null)
{
    /// <summary>Whether the user is currently unable to sign in.</summary>
    public bool IsLocked { get; init; }

    /// <summary>Whether another user's name looks the same. If so, show <see cref="User"/> too.</summary>
    public bool IsAmbiguous { get; init; }

    /// <summary>Whether the user is a program, such as an assistant.</summary>
    public bool IsBot { get; init; }
}
