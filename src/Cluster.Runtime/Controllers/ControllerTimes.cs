namespace ActorCluster.Controllers;

/// <summary>How long a term lasts, and when others may take its place. Tests shorten them.</summary>
/// <remarks>
/// Safe without comparing clocks. A holder counts <see cref="LastsFor"/> from before it asked for the renewal. Others count <see cref="TakenAfter"/> from when they had read what came of it, which is later, and take the row
/// only if it still is as they read it. So <see cref="TakenAfter"/> must exceed <see cref="LastsFor"/> and <see cref="StopWithin"/> by what two clocks may differ over that time: a quarter, where real ones differ by a thousandth.
/// </remarks>
internal sealed record ControllerTimes
{
    public static readonly ControllerTimes Default = new();

    /// <summary>There a process counts as ended that has lost its session and its links at once. One that lives finds out by its next renewal, before others take its row.</summary>
    public static readonly ControllerTimes Postgres = new()
    {
        RenewEvery = TimeSpan.FromSeconds(0.5),
        DeadAfter = TimeSpan.FromSeconds(1.5),
    };

    /// <summary>Counts all of these times. A test of a single seat replaces it.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Between two looks at the store.</summary>
    public TimeSpan LookEvery { get; init; } = TimeSpan.FromMilliseconds(200);

    public TimeSpan RenewEvery { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A term that is not renewed is over.</summary>
    public TimeSpan LastsFor { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Work that has not ended by then, although its term is over, is ended with its process.</summary>
    public TimeSpan StopWithin { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A row that stands still for so long is free.</summary>
    public TimeSpan TakenAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The row of a process that has ended is free when it stood still for so long.</summary>
    public TimeSpan DeadAfter { get; init; }

    /// <summary>The second in the order of succession waits so long for the first, the third for both.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(0.5);

    /// <summary>A row that is free for so long, and that no member may take, is worth a warning.</summary>
    public TimeSpan MissedAfter { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A new holder has read by then why it got the controller, and does not hand it back by old modes.</summary>
    public TimeSpan KnownAfter { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>A host that is preferred must have been up for so long.</summary>
    public TimeSpan SettledAfter { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>How long somebody waits for work to end, who switches or stops its node.</summary>
    public TimeSpan SwitchWithin { get; init; } = TimeSpan.FromSeconds(10);
}
