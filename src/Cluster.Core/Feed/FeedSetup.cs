namespace ActorCluster.Feed;

/// <summary>A feed handler as the application or the settings have given it.</summary>
/// <param name="Name">The key of its cursor.</param>
/// <param name="Options">Without faults.</param>
/// <param name="Handle">Calls the handler with an event and one of its recipients, in the services of that call.</param>
internal sealed record FeedSetup(
    string Name,
    FeedOptions Options,
    Func<IServiceProvider, FeedEvent, string, CancellationToken, Task> Handle
)
{
    /// <summary>The users for each of whom the handler is called; null calls it once, with the empty text.</summary>
    public Func<IServiceProvider, FeedEvent, CancellationToken, Task<List<string>>>? Recipients { get; init; }

    /// <summary>Events for which it returns false are passed over; null takes all.</summary>
    public Func<FeedEvent, bool>? Wants { get; init; }

    /// <summary>A streamed message is delivered once, in place of the event that ends it.</summary>
    public bool WaitsForStreams { get; init; }

    /// <summary>How old an event must be before it is delivered.</summary>
    public TimeSpan Delay { get; init; }
}
