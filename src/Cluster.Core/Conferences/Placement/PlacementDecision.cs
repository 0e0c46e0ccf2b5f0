using System.Collections.Immutable;
using System.Globalization;
using System.Text;

namespace ActorCluster.Placement;

/// <summary>
/// The node whose media server a conference uses, and the loads on which that decision is based.
/// <see cref="ToString"/> has one line for each node.
/// </summary>
public sealed record PlacementDecision
{
    /// <summary>The conference's name.</summary>
    public required string Conference { get; init; }

    /// <summary>The chosen node's name; null if the conference was rejected because it fits on no node.</summary>
    public string? Node { get; init; }

    /// <summary>Why that node was chosen; for a rejection, the cause and the fix.</summary>
    public required string Reason { get; init; }

    /// <summary>The expected number of participants.</summary>
    public int People { get; init; }

    /// <summary>The expected load in units, of which a machine with two cores carries 1,650.</summary>
    public double Units { get; init; }

    /// <summary>All nodes in the order of <c>Cluster:Hosts</c>, then by age.</summary>
    public ImmutableArray<PlacementCandidate> Candidates { get; init; } = [];

    /// <summary>The incarnation of <see cref="Node"/> that now hosts the conference; 0 if there is none.</summary>
    internal long IncarnationId { get; init; }

    /// <summary>Whether participants may also be assigned to other servers, through media relays.</summary>
    internal bool HasRelays { get; init; }

    /// <summary>Whether the conference's creator gave the expected size, which is otherwise an estimate.</summary>
    internal bool IsAnnounced { get; init; }

    /// <summary>Whether the conference was rejected and no node has a media server at all.</summary>
    internal bool LacksServer { get; init; }

    /// <inheritdoc />
    public override string ToString()
    {
        var text = new StringBuilder(
            string.Create(CultureInfo.InvariantCulture, $"{Conference}: {Node ?? "rejected"}, {Reason}")
        );
        foreach (var node in Candidates)
        {
            var figures = node.Obstacle
                ?? string.Create(CultureInfo.InvariantCulture, $"would have load {node.LoadAfter:0.00}");
            var marker = node.Node == Node ? '*' : ' ';
            var noun = node.Conferences == 1 ? "conference" : "conferences";
            text.Append(
                CultureInfo.InvariantCulture,
                $"\n{marker} {node.Node}: load {node.Load:0.00}, {node.Conferences} {noun}; {figures}"
            );
        }
        return text.ToString();
    }
}
