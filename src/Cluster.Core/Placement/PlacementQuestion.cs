namespace ActorCluster.Placement;

/// <summary>A conference for which a node is wanted, and the nodes that could take it.</summary>
public sealed record PlacementQuestion
{
    /// <summary>Name of the conference.</summary>
    public required string Conference { get; init; }

    /// <summary>People expected, 1 or more.</summary>
    public required int People { get; init; }

    /// <summary>What they are expected to cost the media server; a machine of two cores carries 1,650.</summary>
    public required double Units { get; init; }

    /// <summary>At least one, in the order of <c>Cluster:Hosts</c>, then by age.</summary>
    public required IReadOnlyList<PlacementCandidate> Candidates { get; init; }

    /// <summary>Draws between equals; null: the first of them is taken.</summary>
    public Random? Random { get; init; }

    /// <summary>The candidate with the lowest figure; equal ones are drawn.</summary>
    public PlacementCandidate Least(Func<PlacementCandidate, double> figure)
    {
        ArgumentNullException.ThrowIfNull(figure);
        var figures = Candidates.Select(c => (Candidate: c, Figure: figure(c))).ToList();
        var least = figures.Min(f => f.Figure);
        var equals = figures.FindAll(f => f.Figure <= least + 1e-9);
        if (equals.Count == 0)
            throw new ArgumentException(
                $"The figure of {Candidates[0].Node} or another node is no number.",
                nameof(figure)
            );
        return equals[Random?.Next(equals.Count) ?? 0].Candidate;
    }
}
