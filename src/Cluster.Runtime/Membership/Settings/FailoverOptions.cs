using System.Globalization;
using ActorCluster.Common;

namespace ActorCluster.Controller;

/// <summary>
/// How controllers (work that runs on one node at a time) fail over. All nodes share these settings, and operators can
/// change them at run time.
/// </summary>
public sealed class FailoverOptions
{
    /// <summary>
    /// If false, a controller whose node is lost or stops waits until that node returns, or until an operator runs
    /// <c>actorcluster switch CONTROLLER --to NODE</c>. Rooms, and the controllers of notifications and feed handlers,
    /// still fail over.
    /// </summary>
    public bool Enabled { get; set; } = true;

    /// <summary>
    /// If false, a controller whose node stops gracefully waits for that node or for a manual switch.
    /// </summary>
    public bool AtShutdown { get; set; } = true;

    /// <summary>
    /// For controllers without their own list of hosts: node names in order of preference, separated by commas. Nodes
    /// that are not listed follow, the oldest first.
    /// </summary>
    /// <value>The oldest node first</value>
    public string Prefer { get; set; } = "";

    /// <summary>
    /// When a running controller changes its node: <c>Sticky</c> (failback is manual), <c>PreferFirst</c> or
    /// <c>LastOnline</c>. A controller ignores it if it has its own <c>Hosts</c>, or if its code or
    /// <c>Controllers:NAME:Mode</c> sets a value other than <c>Sticky</c>.
    /// </summary>
    public SingletonMode Mode { get; set; } = SingletonMode.Sticky;

    /// <summary>
    /// The hours in which <c>PreferFirst</c> moves a controller back to a preferred node, such as <c>22:00-05:00</c>,
    /// in the local time of the node that runs the controller.
    /// </summary>
    /// <value>Any time</value>
    public string Hours { get; set; } = "";

    private (TimeOnly From, TimeOnly To)? Window =>
        Hours.Split(['-', '–'], StringSplitOptions.TrimEntries) is [var first, var last]
        && ParseTime(first) is { } from
        && ParseTime(last) is { } to
        && from != to
            ? (from, to)
            : null;

    /// <summary>Whether the time of day is within <see cref="Hours"/>, or no hours are set.</summary>
    internal bool AllowsFailbackAt(TimeOnly now) => Window is not var (from, to) || now.IsBetween(from, to);

    internal IEnumerable<string> Validate()
    {
        if (Hours.Length > 0 && Window is null)
            yield return $"Cluster:Failover:Hours is '{Hours}'; give two times of day, for example 22:00-05:00.";
        if (!CommaList.Split(Prefer).All(PlainName.IsValid))
            yield return $"Cluster:Failover:Prefer is '{Prefer}'; give names of nodes, separated by commas.";
    }

    private static TimeOnly? ParseTime(string text)
    {
        if (text is "24" or "24:00")
            return TimeOnly.MinValue;
        string[] formats = ["H:mm", "H.mm", "%H", "H:mm:ss"];
        return TimeOnly.TryParseExact(text, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? time
            : null;
    }
}
