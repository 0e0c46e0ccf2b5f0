using System.Collections.Immutable;

namespace ActorCluster.Media;

/// <summary>
/// The result of a subscription: the streams that the server offers to send to a participant from now on.
/// </summary>
/// <param name="Sdp">The SDP offer to answer; null if nothing changes, or nothing is left to receive.</param>
/// <param name="IsNew">
/// Whether the offer begins a new connection. If so, answer it with a new <c>RTCPeerConnection</c> and close the
/// previous one.
/// </param>
/// <param name="Sections">The connection's media sections that carry a stream.</param>
public sealed record MediaOffer(string? Sdp, bool IsNew, ImmutableArray<MediaSection> Sections);

/// <summary>A media section that carries a stream.</summary>
/// <param name="Mid">The section's id, as in <c>RTCRtpTransceiver.mid</c>.</param>
/// <param name="Stream">The stream that the section carries.</param>
public readonly record struct MediaSection(string Mid, MediaStream Stream);
