namespace ActorCluster.Feed;

/// <summary>
/// How often a feed handler's steps run. A handler whose events are delayed anyway takes fewer and larger steps, because
/// each step reads the journal and may write the progress.
/// </summary>
/// <param name="Delay">How old an event must be before it is delivered.</param>
internal readonly record struct FeedPace(TimeSpan Delay)
{
    private static readonly TimeSpan s_idleAfter = TimeSpan.FromSeconds(4);

    /// <summary>The time from one step to the next while events arrive.</summary>
    public TimeSpan Period => TimeSpan.FromMilliseconds(Math.Clamp(Delay.TotalMilliseconds / 100, 40, 250));

    /// <summary>For how long in each step a handler that gives way to the rooms may begin deliveries.</summary>
    public TimeSpan Share => Period / 10;

    /// <summary>Returns the time from one step to the next, given the time since the last new event.</summary>
    public TimeSpan PeriodAfter(TimeSpan silence) =>
        silence > s_idleAfter ? TimeSpan.FromMilliseconds(Math.Max(200, Period.TotalMilliseconds)) : Period;
}
