namespace ActorCluster.Membership;

/// <summary>The texts of the reasons in <c>ac_life.why</c>. They are a stored format, and never change.</summary>
internal static class DownReasons
{
    public static string Text(DownReason reason) =>
        reason switch
        {
            DownReason.Crashed => "its process has ended",
            DownReason.Silent => "it was silent for too long",
            DownReason.Unresponsive => "it is frozen, or has lost both its links and the store",
            DownReason.DuplicateShard => "it ran a shard that another member ran too",
            _ => "other members did not hear it",
        };

    /// <summary>Whether the stored text says that the incarnation's process has ended.</summary>
    public static bool IsCrash(string text) => text.StartsWith(Text(DownReason.Crashed), StringComparison.Ordinal);

    /// <summary>
    /// Whether the stored text says that the incarnation cannot read its row, so that it needs no grace period.
    /// </summary>
    public static bool SkipsGracePeriod(string text) =>
        IsCrash(text) || text.StartsWith(Text(DownReason.Unresponsive), StringComparison.Ordinal);
}
