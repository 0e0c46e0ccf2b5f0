namespace ActorCluster.Events;

/// <summary>Something that happened to the cluster, and that operators want to know.</summary>
/// <param name="Id">The same for whoever tells of it, so it is kept once.</param>
/// <param name="Kind">One of <see cref="Kinds"/>.</param>
/// <param name="Node">Whom it is about.</param>
/// <param name="Text">One line for people.</param>
internal sealed record ClusterEvent(string Id, string Kind, string Node, string Text)
{
    public const string In = "in",
        Out = "out",
        Lost = "lost",
        Link = "link",
        Failover = "failover",
        Store = "store",
        Checker = "checker",
        Schedule = "schedule";

    public const string Task = "task";

    /// <summary>Those that are sent by default. A released receiver may not expect any other.</summary>
    public static readonly string[] SentKinds = [In, Out, Lost, Link, Failover, Store, Checker, Schedule];

    public static readonly string[] Kinds = [.. SentKinds, Task];

    /// <summary>By the store's clock, once it is kept there.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>From what it was decided; empty where nothing was.</summary>
    public string Inputs { get; init; } = "";

    /// <summary>Of which only one node can tell.</summary>
    public static ClusterEvent New(string kind, string node, string text) =>
        new($"{kind}-{Guid.NewGuid():n}", kind, node, text);
}
