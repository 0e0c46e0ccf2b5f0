namespace ActorCluster.Common;

/// <summary>
/// Validates the names of nodes, controllers, jobs and the like, which appear unescaped in keys, URLs and logs.
/// </summary>
internal static class PlainName
{
    /// <summary>The end of an error message about an invalid name.</summary>
    public const string FixHint = "give 1 to 64 letters, digits, '-', '_' or '.', the first a letter or digit";

    /// <summary>Whether the name follows <see cref="FixHint"/>. Only ASCII letters and digits are allowed.</summary>
    public static bool IsValid(string name) =>
        name.Length is >= 1 and <= 64
        && char.IsAsciiLetterOrDigit(name[0])
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.');
}
