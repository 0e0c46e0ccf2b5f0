namespace ActorCluster.Membership;

/// <summary>Reasons as people read them.</summary>
internal static class DownReasons
{
    public static string Text(DownReason reason) => reason switch
    {
        DownReason.Crashed => "its process has ended",
        DownReason.Silent => "it was silent for too long",
        DownReason.Unresponsive => "it is frozen, or has lost both its links and the store",
        DownReason.DuplicateShard => "it ran a shard that another member ran too",
        _ => "other members did not hear it",
    };

    /// <summary>Whether a life that is out was found to have no process any more, by the words of its row.</summary>
    public static bool IsCrash(string text) => text.StartsWith(Text(DownReason.Crashed), StringComparison.Ordinal);

    /// <summary>Whether a life that is out for this reason needs no time to read its row, by the words of the row.</summary>
    public static bool SkipsGracePeriod(string text) => IsCrash(text) || text.StartsWith(Text(DownReason.Unresponsive), StringComparison.Ordinal);
}
