namespace ActorCluster.Sample.SignIn;

/// <summary>
/// The claim or header, with its value, by which an OpenID provider or a proxy marks a user as an admin.
/// </summary>
internal sealed record AdminRule(string Name, string Value)
{
    /// <summary>Parses <c>NAME=VALUE</c>. Returns null if the text has another format.</summary>
    public static AdminRule? Parse(string text) =>
        text.Split('=', 2, StringSplitOptions.TrimEntries) is [{ Length: > 0 } name, { Length: > 0 } value]
            ? new AdminRule(name, value)
            : null;
}
