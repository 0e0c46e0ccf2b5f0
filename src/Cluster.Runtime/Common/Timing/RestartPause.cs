namespace ActorCluster.Common;

/// <summary>
/// Exponential backoff for restarting something that has ended by itself. The pause doubles each time, and is reset by
/// a long run.
/// </summary>
/// <param name="first">The first pause.</param>
internal sealed class RestartPause(TimeSpan first)
{
    public static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    /// <summary>A run that lasts this long counts as healthy, and resets the pause.</summary>
    public static readonly TimeSpan Well = TimeSpan.FromMinutes(1);

    private TimeSpan _next;

    /// <summary>Returns the pause before the next restart.</summary>
    /// <param name="ranFor">The duration of the run that has just ended.</param>
    public TimeSpan After(TimeSpan ranFor)
    {
        var pause = ranFor < Well && _next > first ? _next : first;
        _next = pause * 2 < Longest ? pause * 2 : Longest;
        return pause;
    }
}
