namespace ActorCluster.Common;

/// <summary>Keys that the former engine took and that mean nothing here. They stay allowed, since programs and service files have them.</summary>
internal static class FormerSettings
{
    private static readonly string[] s_keys =
    [
        "AllowPlaintext",
        "Times",
        "Node:ControlLink",
        "Node:ExitWithin",
        "Limits:Mailbox",
        "Limits:FrameBytes",
        "Retention:Logs",
        "Retention:DownMembers",
        "Downing:Unstable",
        "Downing:BrokenEdges",
        "Downing:Failsafe",
    ];

    /// <param name="key">Below the section, as <c>Node:ControlLink</c>.</param>
    public static bool Has(string key) => s_keys.Contains(key, StringComparer.OrdinalIgnoreCase);
}
