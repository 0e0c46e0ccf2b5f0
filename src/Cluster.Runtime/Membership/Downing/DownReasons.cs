namespace ActorCluster.Membership;

/// <summary>
/// The texts that are stored in the column <c>ac_life.why</c> when an incarnation is downed. Nodes
/// parse them, so they never change.
/// </summary>
/// <remarks>
/// In these texts, "the store" is the database, "frozen" means paused, and "did not hear it" means that the node was
/// unreachable.
/// </remarks>
internal static class DownReasons
{
    public static string ToStoredText(DownReason reason) =>
        reason switch
        {
            DownReason.Crashed => "its process has ended",
            DownReason.Silent => "it was silent for too long",
            DownReason.Unresponsive => "it is frozen, or has lost both its links and the store",
            DownReason.DuplicateShard => "it ran a shard that another member ran too",
            _ => "other members did not hear it",
        };

    /// <summary>Whether the stored text says that the incarnation's process has ended.</summary>
    public static bool IsCrash(string text) =>
        text.StartsWith(ToStoredText(DownReason.Crashed), StringComparison.Ordinal);

    /// <summary>
    /// Whether the stored text says that the incarnation has crashed or is unresponsive. It then cannot read in its row
    /// that it is down, so <see cref="MemberDowner"/> need not give it a grace period to do so.
    /// </summary>
    public static bool SkipsGracePeriod(string text) =>
        IsCrash(text) || text.StartsWith(ToStoredText(DownReason.Unresponsive), StringComparison.Ordinal);
}
