namespace ActorCluster.Common;

/// <summary>Names of nodes, controllers, jobs and the like: they stand in keys, URLs and logs as they are.</summary>
internal static class PlainName
{
    public const string Mend = "give 1 to 64 letters, digits, '-', '_' or '.', the first a letter or digit";

    public static bool Is(string name) =>
        name.Length is >= 1 and <= 64
        && char.IsAsciiLetterOrDigit(name[0])
        && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.');
}
