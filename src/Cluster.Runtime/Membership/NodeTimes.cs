using ActorCluster.Hosting;

namespace ActorCluster.Membership;

/// <summary>How long a node waits before it takes others for gone. Tests shorten what they would wait for.</summary>
internal sealed record NodeTimes
{
    public static readonly NodeTimes Default = Of(new DowningOptions(), isPostgres: false);

    /// <summary>After a restart of PostgreSQL everybody gets his lock back within that time; nobody is proved dead before.</summary>
    public TimeSpan LocksRetakenWithin { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>A pulse that stands still for so long makes it worth asking whether the process has ended. On PostgreSQL whoever only lost his session must get his lock back first.</summary>
    public TimeSpan CrashCheckAfter { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Whoever only starts asks whether a life that does not answer has ended once its pulse has stood still for so long. On PostgreSQL one that lives may be without its lock for a moment.</summary>
    public TimeSpan SuspectCheckAfter { get; init; }

    /// <summary>A pulse that stands still for so long is that of a life which has lost the store, or is frozen.</summary>
    public required TimeSpan SilentAfter { get; init; }

    /// <summary>From a cut until the failure detector says so.</summary>
    public required TimeSpan UnreachableAfter { get; init; }

    /// <summary>From then until the first side acts.</summary>
    public required TimeSpan StableAfter { get; init; }

    /// <summary>Whoever is not heard and has not raised its pulse for so long is no rival, so no side need wait for the other.</summary>
    public required TimeSpan UnresponsiveAfter { get; init; }

    /// <summary>How long the store may be missed before the life ends; zero for ever.</summary>
    public TimeSpan StoreOutageMax { get; init; }

    /// <summary>Between two rounds of the doctor.</summary>
    public TimeSpan DiagnosticsInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A cluster is made in less.</summary>
    public TimeSpan BootstrapMax { get; init; } = TimeSpan.FromSeconds(15);

    public static NodeTimes Of(DowningOptions options, bool isPostgres)
    {
        var times = new NodeTimes
        {
            SilentAfter = options.SilentAfter,
            UnreachableAfter = options.Heartbeat + options.HeartbeatPause,
            StableAfter = options.StableAfter,
            UnresponsiveAfter = options.HeartbeatPause + TimeSpan.FromSeconds(2),
        };
        return isPostgres ? times with { CrashCheckAfter = times.LocksRetakenWithin, SuspectCheckAfter = TimeSpan.FromSeconds(2) } : times;
    }
}
