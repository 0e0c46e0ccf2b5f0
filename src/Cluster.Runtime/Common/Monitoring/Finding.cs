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
    internal const string WritesFail = "writes-fail";

    /// <summary>The database has reported corrupt data.</summary>
    internal const string Damaged = "damaged";

    /// <summary>No PostgreSQL standby confirms commits, although one is expected.</summary>
    internal const string OneCopy = "one-copy";

    /// <summary>A file store has a problem, such as a lost file.</summary>
    internal const string Files = "files";

    /// <summary>A background task keeps failing, or hangs.</summary>
    internal const string TaskFails = "task-fails";

    /// <summary>The maximum number of reported problems of one kind.</summary>
    internal const int ReportedMax = 20;

    internal static Finding ForSettings(string text) => new("settings", IsFault: false, text);

    internal static Finding ForDamage(string damage) =>
        new(Damaged, IsFault: true, $"The database is damaged: {damage}. Restore a backup.");
}
