namespace ActorCluster.Feed;

/// <summary>Configures how a feed handler runs.</summary>
public sealed class FeedOptions
{
    /// <summary>How many events of different rooms are handled at once, 1 to 256; 4 by default.</summary>
    public int Concurrency { get; set; } = 4;

    /// <summary>The timeout of one call, 10 ms to 1 hour; 30 s by default.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Whether a handler with a new name begins with the oldest stored event. By default it begins with the next event.
    /// It applies only the first time that a name is used.
    /// </summary>
    public bool FromBeginning { get; set; }

    /// <summary>Whether the handler also gets entries of the kind <c>RoomDeleted</c>; true by default.</summary>
    public bool WithRoomDeletions { get; set; } = true;

    internal IEnumerable<string> Validate()
    {
        if (Concurrency is < 1 or > 256)
            yield return $"Concurrency is {Concurrency}; give 1 to 256.";
        if (Timeout < TimeSpan.FromMilliseconds(10) || Timeout > TimeSpan.FromHours(1))
            yield return $"Timeout is {Timeout}; give 10 ms to 1 hour.";
    }
}
