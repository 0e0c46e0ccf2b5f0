using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Conferences;

/// <summary>
/// A media server's complete request to another server for the relays of one conference. It must be repeated, or the
/// relays expire.
/// </summary>
/// <param name="Conference">The conference's name.</param>
/// <param name="Receiver">The requesting node's incarnation.</param>
/// <param name="Wanted">The streams whose sources the reply should describe.</param>
/// <param name="Targets">The address to which to send each source that an earlier reply has described.</param>
/// <param name="KeyFrames">The sources for which the receiver needs a key frame.</param>
internal sealed record RelayCall(
    string Conference,
    long Receiver,
    IReadOnlyList<MediaStream> Wanted,
    IReadOnlyList<RelayTarget> Targets,
    IReadOnlyList<string> KeyFrames
) : IWire, IDeadLetterSuppression;

/// <summary>The reply to a <see cref="RelayCall"/>.</summary>
/// <param name="Sources">The wanted streams that are being sent.</param>
/// <param name="Failure">The kind of failure; null on success.</param>
/// <param name="Text">The failure's message; otherwise empty.</param>
internal sealed record RelayReply(IReadOnlyList<RelaySource> Sources, MediaFailure? Failure = null, string Text = "")
    : IWire,
        IDeadLetterSuppression;

/// <summary>
/// Notifies a conference with media relays that a participant has begun to use audio or video, and needs a server.
/// </summary>
internal sealed record ServerWanted(string Key, string User, string Zone) : IEntityMessage;

/// <summary>
/// Notifies a conference that media relays between two of its servers, given as node incarnations, do not work.
/// </summary>
internal sealed record RelayFailed(string Key, long Origin, long Receiver) : IEntityMessage;
