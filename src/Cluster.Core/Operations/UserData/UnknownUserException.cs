namespace ActorCluster.Users;

/// <summary>Nothing is stored about the user id that was to be exported or erased.</summary>
/// <remarks>
/// Finding that out reads the whole journal, for which the control centre and the sample's page wait only 30 s. For
/// an unknown id, the control centre returns 400 with the code <c>UnknownUser</c>, and the tool exits with 64. A user
/// who has used only entities that they do not own counts as unknown.
/// </remarks>
public sealed class UnknownUserException : ArgumentException
{
    internal const string Code = "UnknownUser";

    /// <summary>Creates the error for an id.</summary>
    /// <param name="user">The id.</param>
    public UnknownUserException(string user)
        : this(user, remains: []) { }

    /// <param name="user">The id.</param>
    /// <param name="remains">
    /// Descriptions of places that may still hold files whose owner the database does not know.
    /// </param>
    internal UnknownUserException(string user, IEnumerable<string> remains)
        : base(
            string.Join(
                " ",
                remains.Prepend(
                    $"No data is stored for the user '{user}'. Give the exact, case-sensitive id, not a display name."
                        + (
                            $"{user}" is [' ', ..] or [.., ' ']
                                ? " The spaces around it count as a part of the id."
                                : ""
                        )
                )
            )
        ) => User = user;

    /// <summary>The id.</summary>
    public string User { get; }
}
