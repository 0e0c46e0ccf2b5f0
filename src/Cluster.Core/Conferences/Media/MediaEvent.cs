using System.Collections.Immutable;

namespace ActorCluster.Media;

/// <summary>An event that an <see cref="IMediaServer"/> reports to a room's listener.</summary>
/// <param name="Room">The room.</param>
public abstract record MediaEvent(string Room);

/// <summary>The streams that are sent in a room have changed.</summary>
/// <param name="Room">The room.</param>
/// <param name="Streams">All streams that are sent now, sorted by participant and kind.</param>
public sealed record MediaSending(string Room, ImmutableArray<MediaStream> Streams) : MediaEvent(Room);

/// <summary>A participant started or stopped speaking.</summary>
/// <param name="Room">The room.</param>
/// <param name="Person">The participant's name.</param>
/// <param name="IsSpeaking">Whether the participant is speaking now.</param>
public sealed record MediaSpeaking(string Room, string Person, bool IsSpeaking) : MediaEvent(Room);

/// <summary>
/// A participant's connection ended unexpectedly: their network failed, or they closed the page. They may open a new
/// one.
/// </summary>
/// <param name="Room">The room.</param>
/// <param name="Person">The participant's name.</param>
/// <param name="Way">Which of the participant's two connections has ended.</param>
/// <param name="Reason">The reason, as the server reports it.</param>
public sealed record MediaDropped(string Room, string Person, MediaWay Way, string Reason) : MediaEvent(Room);

/// <summary>
/// The room was lost with its server. Reopen it here or elsewhere, and have everyone publish and subscribe again.
/// </summary>
/// <param name="Room">The room.</param>
/// <param name="Reason">The reason why the room was lost.</param>
public sealed record MediaRoomLost(string Room, string Reason) : MediaEvent(Room);
