namespace ActorCluster.Controller;

/// <summary>
/// The timing of controllers: how long a term (one run of a controller on one node) lasts, and when other nodes may
/// take over. Tests shorten these times.
/// </summary>
/// <remarks>
/// The protocol is safe without synchronized clocks. The holder counts <see cref="TermDuration"/> from before it
/// requested a renewal. Other nodes count <see cref="FreeAfter"/> from when they read the renewed row, which is later,
/// and take the row only if it is still unchanged. So <see cref="FreeAfter"/> must exceed the sum of
/// <see cref="TermDuration"/> and <see cref="StopTimeout"/> by the clock drift over that time. The defaults allow for
/// 25 %, while real clocks drift by about 0.1 %.
/// </remarks>
internal sealed record ControllerTimes
{
    public static readonly ControllerTimes Default = new();

    /// <summary>
    /// The timing on PostgreSQL. There, a running holder is mistaken for crashed if it loses its database session and
    /// its links to other nodes at the same time. So <see cref="RenewInterval"/> is shorter than
    /// <see cref="FreeAfterCrash"/>: a holder that was wrongly downed learns that from its next renewal, and ends its
    /// term before another node takes the row.
    /// </summary>
    public static readonly ControllerTimes Postgres = new()
    {
        RenewInterval = TimeSpan.FromSeconds(0.5),
        FreeAfterCrash = TimeSpan.FromSeconds(1.5),
    };

    /// <summary>
    /// The clock that measures these times. Tests of a single <see cref="ControllerRunner"/> replace it.
    /// </summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>The interval between two reads of the controllers' rows.</summary>
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromMilliseconds(200);

    public TimeSpan RenewInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A term ends if it is not renewed for this time.</summary>
    public TimeSpan TermDuration { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The time that work has to stop after its term has ended. After that, the process is terminated.
    /// </summary>
    public TimeSpan StopTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A row that has not changed for this time is free to be taken.</summary>
    public TimeSpan FreeAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The row of a crashed holder is free when it has not changed for this time.</summary>
    public TimeSpan FreeAfterCrash { get; init; }

    /// <summary>
    /// The head start of each host in the order of succession: the second waits this long before it takes a free row,
    /// and the third twice as long.
    /// </summary>
    public TimeSpan SuccessionDelay { get; init; } = TimeSpan.FromSeconds(0.5);

    /// <summary>
    /// The head start of the host that a move was requested to. It is long enough for a busy node, because a switch
    /// fails if another host takes the row.
    /// </summary>
    public TimeSpan RequestedHeadStart { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>A warning is logged when a row has been free for this time and no member may take it.</summary>
    public TimeSpan NoHostWarningAfter { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a new holder keeps the controller before it hands it to a host of a more preferred tier (see
    /// <see cref="ControllerPlan.TierOf"/>). By then the holder has read the current node modes, so it does not hand
    /// the controller back because of outdated ones.
    /// </summary>
    public TimeSpan MinHoldTime { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>How long a preferred host must have been up before the controller moves back to it.</summary>
    public TimeSpan SettledAfter { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>How long a switch, or a stopping node, waits for the work to end.</summary>
    public TimeSpan SwitchTimeout { get; init; } = TimeSpan.FromSeconds(10);
}
