namespace ActorCluster.Common;

/// <summary>
/// The setting keys of the classic engine, ActorCluster's earlier implementation, that have no effect in the current
/// one. They are still accepted, because existing applications and service files contain them.
/// </summary>
internal static class ClassicSettings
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

    /// <param name="key">A key relative to the section <c>Cluster</c>, such as <c>Node:ControlLink</c>.</param>
    public static bool Contains(string key) => s_keys.Contains(key, StringComparer.OrdinalIgnoreCase);
}
