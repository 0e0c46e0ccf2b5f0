namespace ActorCluster.Diagnosis;

/// <summary>A problem that the diagnostics, the periodic self-checks of a node, have found.</summary>
/// <param name="Kind">
/// <c>no-coordinator</c>, <c>alive-twice</c>, <c>no-unique-key</c>, <c>two-writers</c>, <c>lost-events</c>,
/// <c>writes-fail</c>, <c>damaged</c>, <c>one-copy</c>, <c>files</c>, <c>task-fails</c> or <c>settings</c>.
/// </param>
/// <param name="IsFault">True if one of ActorCluster's guarantees is violated; false for a warning.</param>
/// <param name="Text">A readable description of the problem and its fix.</param>
public sealed record Finding(string Kind, bool IsFault, string Text)
{
    /// <summary>A shard region gets no reply from its shard coordinator.</summary>
    /// <remarks>
    /// It is reported after two rounds without a reply within 4 s, while all members are up and reachable. For the
    /// application's own regions it is only a warning. If the fault lasts, the node restarts, or exits with 70 if it
    /// cannot restart within its process.
    /// </remarks>
    internal const string NoCoordinator = "no-coordinator";

    /// <summary>The same entity runs on two nodes.</summary>
    internal const string AliveTwice = "alive-twice";

    /// <summary>A table has lost its unique key.</summary>
    internal const string NoUniqueKey = "no-unique-key";

    /// <summary>The journal contains a duplicate sequence number.</summary>
    internal const string TwoWriters = "two-writers";

    /// <summary>Events are missing from the history of a room or an entity.</summary>
    internal const string LostEvents = "lost-events";

    /// <summary>Writes to the database fail or do not complete.</summary>
    /// <remarks>
    /// It is reported at once when a write and then a test write of 128 KB have failed, or no commit has completed for
    /// 10 s. If it lasts, the node also raises the notification <c>store</c>.
    /// </remarks>
    internal const string WritesFail = "writes-fail";

    /// <summary>The database has reported corrupt data.</summary>
    /// <remarks>
    /// It lasts until the node restarts, and calls that need the data fail permanently. <c>actorcluster check</c> also
    /// reports it for an entity's event that it cannot parse.
    /// </remarks>
    internal const string Damaged = "damaged";

    /// <summary>No PostgreSQL standby confirms commits, although one is expected.</summary>
    internal const string OneCopy = "one-copy";

    /// <summary>A file store has a problem, such as a lost file.</summary>
    internal const string Files = "files";

    /// <summary>A background task keeps failing, or hangs.</summary>
    internal const string TaskFails = "task-fails";

    /// <summary>The maximum number of reported problems of one kind.</summary>
    internal const int ReportedMax = 20;

    /// <summary>Creates the warning <c>settings</c>, whose text says which problem has occurred.</summary>
    /// <remarks>
    /// It covers Akka.NET (another downing provider, the replay filter, frames below 1 MiB), a missing quorum or
    /// referee, the database (<c>fsync</c> or <c>synchronous_commit</c> off, few free connections, a copy, an encoding
    /// other than UTF8), probable mistakes in the configuration, and work that fails or is stuck: backups, file stores,
    /// emails, checkers, jobs, feed events, effects, and entities' timers, keys and stored events.
    /// </remarks>
    internal static Finding ForSettings(string text) => new("settings", IsFault: false, text);

    internal static Finding ForDamage(string damage) =>
        new(Damaged, IsFault: true, $"The database is damaged: {damage}. Restore a backup.");
}
