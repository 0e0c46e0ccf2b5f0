using ActorCluster.Hosting;

namespace ActorCluster.Membership;

/// <summary>
/// How long a node waits before it considers other nodes failed, and the intervals of its periodic checks. Tests
/// shorten these times.
/// </summary>
/// <remarks>
/// A heartbeat here is the database heartbeat, which each node writes once a second. Each node also holds a lock while
/// it runs, so a free lock proves a crash.
/// </remarks>
internal sealed record NodeTimes
{
    /// <summary>The times for the default options on SQLite.</summary>
    public static readonly NodeTimes Default = FromOptions(new DowningOptions(), isPostgres: false);

    /// <summary>
    /// After a restart of PostgreSQL, all running nodes retake their locks within this time. Until then, a free lock
    /// does not prove a crash.
    /// </summary>
    public TimeSpan LocksRetakenWithin { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// After this time without a heartbeat, a node's lock is checked for a crash. On PostgreSQL, a node that has only
    /// lost its session needs time to retake its lock.
    /// </summary>
    public TimeSpan CrashCheckAfter { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// After this time without a heartbeat, a starting node checks the lock of a node that does not reply. On
    /// PostgreSQL, a running node may be without its lock for a moment.
    /// </summary>
    public TimeSpan SuspectCheckAfter { get; init; }

    /// <summary>A node without a heartbeat for this time has lost the database, or is paused.</summary>
    public required TimeSpan SilentAfter { get; init; }

    /// <summary>The time that the failure detector needs to detect a network partition.</summary>
    public required TimeSpan UnreachableAfter { get; init; }

    /// <summary>The time from the detection of a network partition until the first side may down the others.</summary>
    public required TimeSpan StableAfter { get; init; }

    /// <summary>
    /// A node that is unreachable and has had no heartbeat for this time is downed without the split-brain resolver's
    /// wait. It has evidently lost the database, so it cannot down the other side itself.
    /// </summary>
    public required TimeSpan UnresponsiveAfter { get; init; }

    /// <summary>How long the database may be unavailable before the incarnation ends; zero for no limit.</summary>
    public TimeSpan StoreOutageMax { get; init; }

    /// <summary>How long an effect's message waits for the application to create its room.</summary>
    public TimeSpan RoomAwaitedMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The time between two runs of the diagnostics.</summary>
    public TimeSpan DiagnosticsInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// A region that has had no coordinator for this time is reported. It does not follow a shorter
    /// <see cref="DiagnosticsInterval"/>, because a coordinator takes seconds to start on a busy machine.
    /// </summary>
    public TimeSpan NoCoordinatorAfter { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>
    /// How often a node checks its file stores, and checks again the files that it has found missing.
    /// </summary>
    public TimeSpan FileStoreInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>A background task that has been failing for this time is reported by the diagnostics.</summary>
    public TimeSpan TaskFailureReportedAfter { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>A node that takes longer to bootstrap a cluster is downed.</summary>
    public TimeSpan BootstrapMax { get; init; } = TimeSpan.FromSeconds(15);

    public static NodeTimes FromOptions(DowningOptions options, bool isPostgres)
    {
        var times = new NodeTimes
        {
            SilentAfter = options.SilentAfter,
            UnreachableAfter = options.Heartbeat + options.HeartbeatPause,
            StableAfter = options.StableAfter,
            UnresponsiveAfter = options.HeartbeatPause + TimeSpan.FromSeconds(2),
        };
        return isPostgres
            ? times with
            {
                CrashCheckAfter = times.LocksRetakenWithin,
                SuspectCheckAfter = TimeSpan.FromSeconds(2),
            }
            : times;
    }
}
