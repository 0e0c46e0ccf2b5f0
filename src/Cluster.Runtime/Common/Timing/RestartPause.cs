namespace ActorCluster.Common;

/// <summary>
/// Exponential backoff for restarting something that has ended by itself. The pause doubles each time, and is reset by
/// a long run.
/// </summary>
/// <param name="firstPause">The first pause.</param>
internal sealed class RestartPause(TimeSpan firstPause)
{
    public static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    /// <summary>A run that lasts this long counts as healthy, and resets the pause.</summary>
    public static readonly TimeSpan HealthyRunTime = TimeSpan.FromMinutes(1);

    private int _shortRuns;

    /// <summary>Returns the pause before the next restart.</summary>
    /// <param name="ranFor">The duration of the run that has just ended.</param>
    public TimeSpan After(TimeSpan ranFor)
    {
        if (ranFor >= HealthyRunTime)
            _shortRuns = 0;
        return new Backoff(firstPause, Longest).After(_shortRuns++);
    }
}
