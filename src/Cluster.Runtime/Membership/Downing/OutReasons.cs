namespace ActorCluster.Membership;

/// <summary>Reasons as people read them.</summary>
internal static class OutReasons
{
    public static string Words(OutReason reason) => reason switch
    {
        OutReason.Dead => "its process has ended",
        OutReason.Silent => "it was silent for too long",
        OutReason.Lost => "it is frozen, or has lost both its links and the store",
        OutReason.Twin => "it ran a shard that another member ran too",
        _ => "other members did not hear it",
    };

    /// <summary>Whether a life that is out was found to have no process any more, by the words of its row.</summary>
    public static bool HasEnded(string why) => why.StartsWith(Words(OutReason.Dead), StringComparison.Ordinal);

    /// <summary>Whether a life that is out for this reason needs no time to read its row, by the words of the row.</summary>
    public static bool ReadsNothing(string why) => HasEnded(why) || why.StartsWith(Words(OutReason.Lost), StringComparison.Ordinal);
}
