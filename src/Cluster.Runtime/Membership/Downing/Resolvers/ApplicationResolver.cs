using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// Wraps the application's own split-brain resolver. If that resolver throws or returns an invalid wait, this class
/// falls back to <see cref="KeepMajority"/> with an additional delay.
/// </summary>
internal sealed class ApplicationResolver(ISplitBrainResolver inner) : ISplitBrainResolver
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(1);

    public string Name { get; } = $"own:{inner.Name}";

    /// <summary>The resolver's first failure; null if there was none.</summary>
    public string? FirstError { get; private set; }

    public TimeSpan? Wait(Side side)
    {
        try
        {
            var wait = inner.Wait(side);
            if (wait is null || (wait >= TimeSpan.Zero && wait <= WaitMax))
                return wait;
            FirstError ??= $"The resolver {Name} returned a wait of {wait}; return 0 to {WaitMax}, or null.";
        }
        catch (Exception cause)
        {
            FirstError ??= $"The resolver {Name} threw {cause.GetType().Name}: {cause.Message}";
        }
        return 2 * Side.Last + new KeepMajority().Wait(side);
    }
}
