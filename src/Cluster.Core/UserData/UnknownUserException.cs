namespace ActorCluster.Users;

/// <summary>Nothing is stored of the id that was to be exported or erased.</summary>
/// <param name="user">The id.</param>
public sealed class UnknownUserException(string user)
    : ArgumentException($"Nothing is stored of a user '{user}'. Give the exact id, not a display name; capitals count.")
{
    internal const string Code = "UnknownUser";

    /// <summary>The id.</summary>
    public string User { get; } = user;
}
