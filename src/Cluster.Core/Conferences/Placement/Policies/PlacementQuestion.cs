namespace ActorCluster.Placement;

/// <summary>
/// The input of an <see cref="IPlacementPolicy"/>: a conference that needs a node, and the nodes that can take it.
/// </summary>
public sealed record PlacementQuestion
{
    /// <summary>The conference's name.</summary>
    public required string Conference { get; init; }

    /// <summary>The expected number of participants, 1 or more.</summary>
    public required int People { get; init; }

    /// <summary>
    /// The expected load on the media server in units, of which a machine with two cores carries 1,650.
    /// </summary>
    public required double Units { get; init; }

    /// <summary>
    /// The nodes that can take the conference, in the order of <c>Cluster:Hosts</c> and then by age. There is at least
    /// one.
    /// </summary>
    public required IReadOnlyList<PlacementCandidate> Candidates { get; init; }

    /// <summary>Breaks ties in <see cref="Least"/>; null to take the first of the equal candidates.</summary>
    public Random? Random { get; init; }

    /// <summary>
    /// Returns the candidate for which the function <paramref name="figure"/> returns the lowest value.
    /// <see cref="Random"/> breaks ties.
    /// </summary>
    /// <exception cref="ArgumentException">The function returned NaN.</exception>
    public PlacementCandidate Least(Func<PlacementCandidate, double> figure)
    {
        ArgumentNullException.ThrowIfNull(figure);
        var figures = Candidates.Select(c => (Candidate: c, Figure: figure(c))).ToList();
        var least = figures.Min(f => f.Figure);
        var tied = figures.FindAll(f => f.Figure <= least + 1e-9);
        if (tied.Count == 0)
            throw new ArgumentException(
                $"The function returned NaN for {Candidates[0].Node} or another node.",
                nameof(figure)
            );
        return tied[Random?.Next(tied.Count) ?? 0].Candidate;
    }
}
