namespace ActorCluster.Diagnosis;

/// <summary>A problem that the diagnostics found and that nothing else would report.</summary>
/// <param name="Kind">
/// <c>no-coordinator</c>, <c>alive-twice</c>, <c>no-unique-key</c>, <c>two-writers</c>, <c>lost-events</c>,
/// <c>writes-fail</c>, <c>damaged</c>, <c>one-copy</c>, <c>files</c>, <c>task-fails</c> or <c>settings</c>.
/// </param>
/// <param name="IsFault">True if a guarantee is violated; false for a warning that one may be.</param>
/// <param name="Text">A readable description of the problem and its fix.</param>
public sealed record Finding(string Kind, bool IsFault, string Text)
{
    internal const string NoCoordinator = "no-coordinator";
    internal const string AliveTwice = "alive-twice";
    internal const string NoUniqueKey = "no-unique-key";
    internal const string TwoWriters = "two-writers";
    internal const string LostEvents = "lost-events";
    internal const string WritesFail = "writes-fail";
    internal const string Damaged = "damaged";
    internal const string OneCopy = "one-copy";
    internal const string Files = "files";
    internal const string TaskFails = "task-fails";

    /// <summary>The maximum number of reported problems of one kind.</summary>
    internal const int ReportedMax = 20;

    internal static Finding ForSettings(string text) => new("settings", IsFault: false, text);

    internal static Finding ForDamage(string damage) =>
        new(Damaged, IsFault: true, $"The database is damaged: {damage}. Restore a backup.");
}
