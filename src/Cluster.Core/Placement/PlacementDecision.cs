using System.Collections.Immutable;
using System.Globalization;
using System.Text;

namespace ActorCluster.Placement;

/// <summary>
/// Which node a conference's audio and video go over, and the figures by which that was decided. <see cref="ToString"/> has one
/// line for each node.
/// </summary>
public sealed record PlacementDecision
{
    /// <summary>Name of the conference.</summary>
    public required string Conference { get; init; }

    /// <summary>Name of the node; null where it is refused, because it fits none.</summary>
    public string? Node { get; init; }

    /// <summary>Why that node was chosen; for a rejection, the cause and the fix.</summary>
    public required string Reason { get; init; }

    /// <summary>People expected.</summary>
    public int People { get; init; }

    /// <summary>What they are expected to cost; a machine of two cores carries 1,650.</summary>
    public double Units { get; init; }

    /// <summary>All nodes in the order of <c>Cluster:Hosts</c>, then by age.</summary>
    public ImmutableArray<PlacementCandidate> Candidates { get; init; } = [];

    /// <summary>The incarnation of <see cref="Node"/> that now hosts the conference; 0 if there is none.</summary>
    internal long IncarnationId { get; init; }

    /// <summary>Its participants may be assigned to other servers too.</summary>
    internal bool HasRelays { get; init; }

    /// <summary>Whoever made the conference said how many will come.</summary>
    internal bool IsAnnounced { get; init; }

    /// <summary>It is refused, and no node has a media server at all.</summary>
    internal bool LacksServer { get; init; }

    /// <inheritdoc />
    public override string ToString()
    {
        var text = new StringBuilder(
            string.Create(CultureInfo.InvariantCulture, $"{Conference}: {Node ?? "refused"}, {Reason}")
        );
        foreach (var node in Candidates)
        {
            var figures = node.Obstacle
                ?? string.Create(CultureInfo.InvariantCulture, $"would have load {node.LoadAfter:0.00}");
            text.Append(
                CultureInfo.InvariantCulture,
                $"\n{(node.Node == Node ? '*' : ' ')} {node.Node}: load {node.Load:0.00}, {node.Conferences} conference{(node.Conferences == 1 ? "" : "s")}; {figures}"
            );
        }
        return text.ToString();
    }
}
