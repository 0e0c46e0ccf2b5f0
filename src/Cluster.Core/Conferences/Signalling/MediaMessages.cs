using System.Collections.Immutable;
using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Conferences;

/// <summary>A participant's signalling request to their conference's <see cref="IMediaServer"/>.</summary>
internal abstract record MediaRequest
{
    /// <summary>Starts or changes what the participant sends, with an SDP offer.</summary>
    /// <param name="Offer">The browser's SDP offer.</param>
    /// <param name="Kinds">The kind of each media section of the offer, in order.</param>
    public sealed record Publish(string Offer, IReadOnlyList<MediaKind> Kinds) : MediaRequest;

    /// <summary>Sets the complete list of streams that the participant receives.</summary>
    public sealed record Subscribe(IReadOnlyList<MediaStream> Streams) : MediaRequest
    {
        /// <summary>The users whose cameras are wanted only in their low simulcast resolution.</summary>
        public IReadOnlyList<string> Small { get; init; } = [];
    }

    /// <summary>Answers the server's SDP offer.</summary>
    public sealed record Answer(string Sdp) : MediaRequest;

    /// <summary>Adds the browser's ICE candidates to one of the participant's two connections.</summary>
    public sealed record Candidates(MediaWay Way, IReadOnlyList<string> Found) : MediaRequest;

    /// <summary>Stops the participant's sending.</summary>
    public sealed record Stop : MediaRequest;
}

/// <summary>
/// Carries a <see cref="MediaRequest"/> to the <see cref="MediaKeeper"/> of the participant's media server.
/// </summary>
/// <param name="Conference">The conference's name.</param>
/// <param name="User">The requesting user.</param>
/// <param name="JoinedSeq">
/// The sequence number of the user's join. The media room applies that event before it executes the request.
/// </param>
/// <param name="Request">The request.</param>
internal sealed record MediaCall(string Conference, string User, long JoinedSeq, MediaRequest Request)
    : IWire,
        IDeadLetterSuppression
{
    /// <summary>
    /// The sequence number of the conference's newest event when the calling node checked the request. The media room
    /// applies all events up to this one before it executes the request.
    /// </summary>
    public long Head { get; init; }
}

/// <summary>The reply to a <see cref="MediaCall"/>.</summary>
/// <param name="Sdp">An SDP offer or answer; null for none.</param>
internal sealed record MediaReply(string? Sdp = null) : IWire, IDeadLetterSuppression
{
    /// <summary>Whether the offer begins a new connection.</summary>
    public bool IsNew { get; init; }

    /// <summary>The streams in the connection's media sections.</summary>
    public ImmutableArray<MediaSection> Sections { get; init; } = [];

    /// <summary>The kind of failure; null on success.</summary>
    public MediaFailure? Failure { get; init; }

    /// <summary>The failure's message; otherwise empty.</summary>
    public string Text { get; init; } = "";

    public static MediaReply NotOnStage { get; } = Failed(MediaFailure.Refused, Webinar.AudienceCannotSend);

    public static MediaReply Failed(MediaFailure failure, string text) => new() { Failure = failure, Text = text };
}

/// <summary>
/// Notifies a conference that its media room was lost with its server, or should move to another node.
/// </summary>
/// <param name="Key">The conference's key.</param>
/// <param name="IncarnationId">The incarnation of the node that has the room.</param>
/// <param name="IsLost">True if the room is already gone; false if it should move.</param>
internal sealed record MediaRoomEvicted(string Key, long IncarnationId, bool IsLost) : IEntityMessage
{
    /// <summary>The node to which an operator moves the room; empty if the placement policy chooses.</summary>
    public string To { get; init; } = "";
}
