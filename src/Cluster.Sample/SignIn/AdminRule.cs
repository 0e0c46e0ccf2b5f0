namespace ActorCluster.Sample.SignIn;

/// <summary>By what a foreign sign-in tells of an admin: a claim or header, and its value.</summary>
internal sealed record AdminRule(string Name, string Value)
{
    /// <summary><c>NAME=VALUE</c>; null where the text is none.</summary>
    public static AdminRule? Parse(string text) =>
        text.Split('=', 2, StringSplitOptions.TrimEntries) is [{ Length: > 0 } name, { Length: > 0 } value]
            ? new AdminRule(name, value)
            : null;
}
