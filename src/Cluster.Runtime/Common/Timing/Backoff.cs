namespace ActorCluster.Common;

/// <summary>Pauses between attempts, which grow with each failure up to a limit.</summary>
/// <param name="First">The pause after the first failure.</param>
/// <param name="Longest">No pause is longer.</param>
/// <param name="Factor">How many times longer each pause is than the one before.</param>
internal readonly record struct Backoff(TimeSpan First, TimeSpan Longest, int Factor = 2)
{
    /// <summary>Returns the pause after a failure that follows this many others in a row.</summary>
    public TimeSpan After(int earlierFailures) =>
        TimeSpan.FromTicks(
            (long)Math.Min(First.Ticks * Math.Pow(Factor, Math.Min(earlierFailures, 64)), Longest.Ticks)
        );
}
