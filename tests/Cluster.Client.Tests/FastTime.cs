namespace ActorCluster.Client.Tests;

/// <summary>
/// A clock whose timers fire twenty times as soon, and which counts the seconds that a client has looked at.
/// </summary>
internal sealed class FastTime : TimeProvider
{
    private readonly SemaphoreSlim _seconds = new(0);

    /// <summary>Blocks until so many more seconds have passed.</summary>
    public void Await(int seconds)
    {
        while (_seconds.Wait(0))
            continue;
        for (var i = 0; i < seconds; i++)
            Assert.True(_seconds.Wait(TimeSpan.FromSeconds(5)), $"Second {i + 1} of {seconds} did not come.");
    }

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        base.CreateTimer(
            given =>
            {
                callback(given);
                if (period == TimeSpan.FromSeconds(1))
                    _seconds.Release();
            },
            state,
            Soon(dueTime),
            Soon(period)
        );

    private static TimeSpan Soon(TimeSpan span) => span > TimeSpan.Zero ? span / 20 : span;
}
