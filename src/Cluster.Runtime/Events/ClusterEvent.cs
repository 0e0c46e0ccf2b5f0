namespace ActorCluster.Events;

/// <summary>
/// An entry of the cluster's event log for operators, such as a node joining or a controller failing over.
/// </summary>
/// <param name="Id">
/// The deduplication key. All nodes that report the same event use the same id, so it is stored once.
/// </param>
/// <param name="Kind">One of <see cref="Kinds"/>.</param>
/// <param name="Node">The name of the node that the event is about.</param>
/// <param name="Text">A one-line description for operators.</param>
internal sealed record ClusterEvent(string Id, string Kind, string Node, string Text)
{
    /// <summary>A node has joined.</summary>
    public const string Joined = "in";

    /// <summary>A node has marked itself as down, as in a graceful stop.</summary>
    public const string Left = "out";

    /// <summary>A member was downed by another node.</summary>
    public const string Lost = "lost";

    /// <summary>The link between two members is relayed through an intermediate node.</summary>
    public const string Link = "link";

    /// <summary>A controller has moved to another node.</summary>
    public const string Failover = "failover";

    /// <summary>The database is unavailable, or available again.</summary>
    public const string Store = "store";

    /// <summary>A checker, which is a configured health check of a node, reports a change.</summary>
    public const string Checker = "checker";

    /// <summary>A scheduled run was missed.</summary>
    public const string Schedule = "schedule";

    /// <summary>A background task has begun to fail, or works again.</summary>
    public const string Task = "task";

    /// <summary>A condition has opened or closed; see <see cref="Change"/>.</summary>
    public const string Condition = "condition";

    /// <summary>
    /// The kinds that are sent to operators' notification channels by default. Conditions cover the others, which a
    /// channel gets only if it names them.
    /// </summary>
    public static readonly string[] SentKinds = [Joined, Left, Lost, Failover, Store, Schedule, Condition];

    public static readonly string[] Kinds = [.. SentKinds, Link, Checker, Task];

    /// <summary>The kinds from least to most urgent. A condition is as urgent as its severity.</summary>
    private static readonly string[] s_byUrgency =
    [
        Joined,
        Store,
        Left,
        Failover,
        Schedule,
        Link,
        Task,
        Checker,
        "warning",
        Lost,
        "fault",
    ];

    /// <summary>When the event was stored, by the database's clock.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>The observations on which a decision was based, or the stored <see cref="Change"/>, or empty.</summary>
    public string Inputs { get; init; } = "";

    /// <summary>What has happened to a condition; null for the other kinds.</summary>
    public ConditionChange? Change =>
        Kind == Condition && Inputs.Split(' ') is [var code, var severity, var state]
            ? new(code, severity, state)
            : null;

    /// <summary>
    /// Is higher for worse news. A stored event of the kind <see cref="Store"/> is always a recovery.
    /// </summary>
    public int Urgency =>
        Change is { State: ConditionChange.Closed } ? 1 : Array.IndexOf(s_byUrgency, Change?.Severity ?? Kind);

    /// <summary>Creates an event with a random id. Use it for events that only one node can report.</summary>
    public static ClusterEvent New(string kind, string node, string text) =>
        new($"{kind}-{Guid.NewGuid():n}", kind, node, text);
}

/// <summary>A condition's code, severity and new state, in the words that operators see.</summary>
internal sealed record ConditionChange(string Code, string Severity, string State)
{
    public const string Open = "open";
    public const string Closed = "closed";

    public string Stored => $"{Code} {Severity} {State}";
}
