using System.Collections.Immutable;

namespace ActorCluster.Placement;

/// <summary>The result of an <see cref="AssignmentRequest"/>.</summary>
/// <param name="Home">
/// The conference's home server from now on, which is the server on which the conference as a whole is placed; null if
/// it has no server left.
/// </param>
/// <param name="Servers">The server of each participant who has one.</param>
/// <param name="Rejections">For each participant without a server, the reason.</param>
/// <param name="Parts">The conference's load on each server and on the links between zones.</param>
internal sealed record Assignment(
    MediaNode? Home,
    IReadOnlyDictionary<string, MediaNode> Servers,
    IReadOnlyDictionary<string, string> Rejections,
    ImmutableArray<MediaPart> Parts
)
{
    /// <summary>
    /// The reason that is shown when a conference's home server is no longer the one that placement chose.
    /// </summary>
    public const string NewHomeReason = "most of its participants use this server";

    /// <summary>
    /// Whether all participants are on one server in their own zone, so that no change elsewhere in the cluster could
    /// improve the assignment.
    /// </summary>
    public bool IsSettled => Rejections.Count == 0 && Parts is [] or [{ Traffic.Count: 0 }];
}
