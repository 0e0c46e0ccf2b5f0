namespace ActorCluster.Media;

/// <summary>The time limits of an <see cref="IMediaServer"/>.</summary>
public static class MediaTimes
{
    /// <summary>The time within which every call returns or throws: 5 seconds.</summary>
    public static readonly TimeSpan CallMax = TimeSpan.FromSeconds(5);
}
