using System.Collections.Immutable;

namespace ActorCluster.Controller;

/// <summary>
/// Everything that this node observes about a controller at one moment. It is the input of
/// <see cref="ControllerRule"/>.
/// </summary>
internal sealed record ControllerObservation
{
    public required ControllerRow Row { get; init; }

    /// <summary>
    /// Whether the database has failed over since a term last began or was renewed in the row. The promoted standby may
    /// have missed the last writes, so some node may be running a term that the row does not show.
    /// </summary>
    public bool MayBeStale { get; init; }

    /// <summary>The id of this node's incarnation.</summary>
    public required long Self { get; init; }

    /// <summary>
    /// Whether this node may run the controller: it is a member, is not leaving, and is fit to run it.
    /// </summary>
    public required bool MayHost { get; init; }

    /// <summary>How long this node has seen the row free; null while some node may be running the controller.</summary>
    public TimeSpan? FreeFor { get; init; }

    /// <inheritdoc cref="ControllerPlan.WaitsForItsNode" />
    public bool WaitsForItsNode { get; init; }

    /// <summary>
    /// Whether the time of day is within the hours in which the controller moves back to a preferred host.
    /// </summary>
    public bool IsFailbackAllowed { get; init; } = true;

    /// <summary>The term that runs, or ran last, on this node; null if there is none.</summary>
    public OwnTerm? Own { get; init; }

    /// <summary>The members that may run the controller, the preferred one first.</summary>
    public ImmutableArray<CandidateHost> Succession { get; init; } = [];
}

/// <summary>The state of a term, which is one run of the controller, on this node.</summary>
/// <param name="Token">The term's fencing token.</param>
/// <param name="HasEnded">Whether the work has ended.</param>
/// <param name="IsStopRequested">Whether the work was asked to stop.</param>
/// <param name="MayRestart">False during the pause before work that ended by itself is restarted.</param>
/// <param name="SinceRenewal">
/// The time since the term was last renewed, counted from just before the database call.
/// </param>
/// <param name="HeldFor">The time since this node took the controller over.</param>
internal sealed record OwnTerm(
    long Token,
    bool HasEnded,
    bool IsStopRequested,
    bool MayRestart,
    TimeSpan SinceRenewal,
    TimeSpan HeldFor
);

/// <summary>A member that may run the controller.</summary>
/// <param name="Name">The name of its node.</param>
/// <param name="IncarnationId">The id of its incarnation.</param>
/// <param name="UpFor">How long this node has seen it ready to run the controller.</param>
/// <param name="Tier">Its priority; see <see cref="ControllerPlan.TierOf"/>.</param>
internal sealed record CandidateHost(string Name, long IncarnationId, TimeSpan UpFor, int Tier = 0);
