using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>The answer to an <see cref="AssignmentRequest"/>.</summary>
/// <param name="Home">The conference's home server from now on; null if it has no server left.</param>
/// <param name="Servers">The server of each participant who has one.</param>
/// <param name="Rejections">The reason for each of the others.</param>
/// <param name="Parts">What the conference costs each server and link.</param>
internal sealed record Assignment(
    MediaNode? Home,
    IReadOnlyDictionary<string, MediaNode> Servers,
    IReadOnlyDictionary<string, string> Rejections,
    ImmutableArray<MediaPart> Parts
)
{
    /// <summary>Why a conference has another home server than the one that its placement chose.</summary>
    public const string NewHomeReason = "most of its participants use this server";

    /// <summary>Everybody is on one server in their own zone, so no change elsewhere in the cluster could improve it.</summary>
    public bool IsSettled => Rejections.Count == 0 && Parts is [] or [{ Traffic.Count: 0 }];
}
