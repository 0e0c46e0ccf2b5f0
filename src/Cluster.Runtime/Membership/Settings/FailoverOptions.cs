using System.Globalization;
using ActorCluster.Common;

namespace ActorCluster.Controller;

/// <summary>How controllers change their node. All nodes share it, and it can be changed while they run.</summary>
public sealed class FailoverOptions
{
    /// <summary>False: a controller whose node is lost or stops waits for that node, or for a switch. Rooms fail over all the same.</summary>
    public bool Enabled { get; set; } = true;

    /// <summary>False: it waits so where its node stops in good order.</summary>
    public bool AtShutdown { get; set; } = true;

    /// <summary>For controllers that name no hosts: nodes in order of preference, separated by commas. Others follow by age.</summary>
    public string Prefer { get; set; } = "";

    /// <summary>For controllers that name no hosts and no other mode than <see cref="SingletonMode.Sticky"/>.</summary>
    public SingletonMode Mode { get; set; } = SingletonMode.Sticky;

    /// <summary>When <see cref="SingletonMode.PreferFirst"/> gives a controller back, by the holder's local time: <c>22:00-05:00</c>. Empty: at any hour.</summary>
    public string Hours { get; set; } = "";

    private (TimeOnly From, TimeOnly To)? Window =>
        Hours.Split(['-', '–'], StringSplitOptions.TrimEntries) is [var first, var last] && Time(first) is { } from && Time(last) is { } to && from != to ? (from, to) : null;

    internal bool GivesBackAt(TimeOnly now) => Window is not var (from, to) || now.IsBetween(from, to);

    internal IEnumerable<string> Faults()
    {
        if (Hours.Length > 0 && Window is null) yield return $"Cluster:Failover:Hours is '{Hours}'; give two times of day, for example 22:00-05:00.";
        if (!CommaList.Split(Prefer).All(PlainName.Is)) yield return $"Cluster:Failover:Prefer is '{Prefer}'; give names of nodes, separated by commas.";
    }

    private static TimeOnly? Time(string text) =>
        text is "24" or "24:00" ? TimeOnly.MinValue
        : TimeOnly.TryParseExact(text, ["H:mm", "H.mm", "%H", "H:mm:ss"], CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time
        : null;
}
