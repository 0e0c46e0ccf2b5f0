using System.Collections.Immutable;

namespace ActorCluster.Controllers;

/// <summary>All that a host sees of a controller at one moment.</summary>
internal sealed record ControllerSight
{
    public required ControllerRow Row { get; init; }

    /// <summary>The database is another one than when the last term began, and may lack terms that somebody still has.</summary>
    public bool MayBeOld { get; init; }

    /// <summary>The id of this host's incarnation.</summary>
    public required long Self { get; init; }

    /// <summary>This host is a member, and does not leave.</summary>
    public required bool MayHost { get; init; }

    /// <summary>For how long this host has seen that nobody can run it; null while somebody may.</summary>
    public TimeSpan? FreeFor { get; init; }

    /// <inheritdoc cref="ControllerPlan.WaitsForItsNode" />
    public bool WaitsForItsNode { get; init; }

    /// <summary>It is an hour at which a preferred host gets it back.</summary>
    public bool GivesBack { get; init; } = true;

    /// <summary>What runs here, or did last; null for nothing.</summary>
    public OwnTerm? Own { get; init; }

    /// <summary>Who may run it, the one that should first.</summary>
    public ImmutableArray<HostSight> Succession { get; init; } = [];
}

/// <summary>A term of this host.</summary>
/// <param name="Token">Its number.</param>
/// <param name="HasEnded">Nothing runs any more.</param>
/// <param name="IsToldToStop">It was asked to end.</param>
/// <param name="MayBeginAgain">The pause after work that ended by itself is over.</param>
/// <param name="RenewedFor">Since the last renewal was asked for.</param>
/// <param name="HeldFor">Since this host took over from another one.</param>
internal sealed record OwnTerm(
    long Token,
    bool HasEnded,
    bool IsToldToStop,
    bool MayBeginAgain,
    TimeSpan RenewedFor,
    TimeSpan HeldFor
);

/// <summary>A member that may run it.</summary>
/// <param name="Name">Of the node.</param>
/// <param name="IncarnationId">The id of its incarnation.</param>
/// <param name="UpFor">For how long this host has seen that it is ready.</param>
/// <param name="Tier"><see cref="ControllerPlan.TierOf"/>.</param>
internal sealed record HostSight(string Name, long IncarnationId, TimeSpan UpFor, int Tier = 0);
