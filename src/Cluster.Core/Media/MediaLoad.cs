namespace ActorCluster.Media;

/// <summary>What conferences cost a media server. It grows with senders times receivers, not with people.</summary>
internal static class MediaLoad
{
    /// <summary>Units that a core carries at 70 %.</summary>
    public const int PerCore = 825;

    private const int PerConnection = 10;

    /// <param name="connections">Connections of people, each way.</param>
    /// <param name="forwarded">What is sent on, once for each who receives it.</param>
    public static int Of(int connections, IEnumerable<MediaKind> forwarded) =>
        (PerConnection * connections) + forwarded.Sum(Of);

    private static int Of(MediaKind kind) =>
        kind switch
        {
            MediaKind.Audio => 1,
            MediaKind.Camera => 2,
            _ => 3,
        };
}
