using ActorCluster.Common;

namespace ActorCluster.Hooks;

/// <summary>The action that a node takes while a checker fails. Every action also reports the failure.</summary>
public enum CheckerDeed
{
    /// <summary>The node records an event, and the diagnostics show a warning.</summary>
    Tell,

    /// <summary>
    /// The node is drained, unless no other node can host rooms. The drain is cancelled when the checker passes.
    /// </summary>
    Drain,

    /// <summary>The node leaves gracefully, and its next incarnation joins when the checker passes.</summary>
    Leave,
}

/// <summary>
/// A periodic health check of a node. Set one of <see cref="Process"/>, <see cref="Disk"/>, <see cref="Store"/> and
/// <see cref="Run"/>.
/// </summary>
public sealed class CheckerOptions
{
    /// <summary>
    /// The name of a process that must be running on this machine. A checker has exactly one of <c>Process</c>,
    /// <c>Disk</c>, <c>Store</c> and <c>Run</c>.
    /// </summary>
    public string Process { get; set; } = "";

    /// <summary>A folder whose disk must have <c>FreeMegabytes</c> free.</summary>
    public string Disk { get; set; } = "";

    /// <summary>The free space that <c>Disk</c> requires, in megabytes.</summary>
    public long FreeMegabytes { get; set; } = 1_000;

    /// <summary>Whether to check that the database accepts a new connection and responds.</summary>
    public bool Store { get; set; }

    /// <summary>A program that must exit with code 0, as an array of its full path and its arguments.</summary>
    public IReadOnlyList<string> Run { get; set; } = [];

    /// <summary>The interval between checks, 100 ms to 1 day.</summary>
    public TimeSpan Every { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How many checks in a row must fail before the node acts, and how many must pass before it recovers: 1 to 100. At
    /// startup, a single check decides whether a <c>Drain</c> checker drains the node, and whether a <c>Leave</c>
    /// checker lets it join.
    /// </summary>
    public int Times { get; set; } = 3;

    /// <summary>
    /// What the node does while the checker fails. <c>Tell</c> raises a notification and a diagnostic warning.
    /// <c>Drain</c> also drains the node, unless no other node can host rooms. <c>Leave</c> also leaves the cluster,
    /// even as its last node.
    /// </summary>
    /// <remarks>
    /// With <c>Leave</c>, the node runs <c>NodeStop</c> and then <c>NodeStart</c>, and rejoins when the checker passes.
    /// A node that does not restart within its process exits with code 75 instead of rejoining.
    /// </remarks>
    public CheckerDeed Does { get; set; }

    internal IEnumerable<string> Validate(string name)
    {
        var key = $"Cluster:Checkers:{name}";
        if (!PlainName.IsValid(name))
            yield return $"{key} has an invalid name; {PlainName.FixHint}.";
        var targetCount = new[] { Process.Length > 0, Disk.Length > 0, Store, Run.Count > 0 }.Count(isSet => isSet);
        if (targetCount != 1)
            yield return $"{key} has {targetCount} of Process, Disk, Store and Run; give one.";
        if (ScriptRunner.Validate($"{key}:Run", Run) is { } error)
            yield return error;
        if (Every < TimeSpan.FromMilliseconds(100) || Every > TimeSpan.FromDays(1))
            yield return $"{key}:Every is {Every}; give 00:00:00.1 to 1.00:00:00.";
        if (Times is < 1 or > 100)
            yield return $"{key}:Times is {Times}; give 1 to 100.";
    }
}
