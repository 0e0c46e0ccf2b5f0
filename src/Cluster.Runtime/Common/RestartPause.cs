namespace ActorCluster.Common;

/// <summary>How long to wait before something that ended by itself begins again: longer each time, unless it ran for a while.</summary>
/// <param name="first">The first pause.</param>
internal sealed class RestartPause(TimeSpan first)
{
    public static readonly TimeSpan Longest = TimeSpan.FromSeconds(30),
        Well = TimeSpan.FromMinutes(1);

    private TimeSpan _next;

    /// <param name="ranFor">How long it ran; the pauses begin anew from <see cref="Well"/> on.</param>
    public TimeSpan After(TimeSpan ranFor)
    {
        var pause = ranFor < Well && _next > first ? _next : first;
        _next = pause * 2 < Longest ? pause * 2 : Longest;
        return pause;
    }
}
