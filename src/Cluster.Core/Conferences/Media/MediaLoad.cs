namespace ActorCluster.Media;

/// <summary>
/// Estimates a media server's load in units, of which one is about 0.085 % of a core. The load grows with senders times
/// receivers, not with the number of participants.
/// </summary>
internal static class MediaLoad
{
    /// <summary>The capacity of one core, in units. At this load the core is 70 % busy.</summary>
    public const int PerCore = 825;

    private const int PerConnection = 10;

    /// <param name="connections">The number of peer connections, sending and receiving.</param>
    /// <param name="forwarded">The kind of each forwarded stream, once for each of its receivers.</param>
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
