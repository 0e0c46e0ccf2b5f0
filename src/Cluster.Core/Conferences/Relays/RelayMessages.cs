using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Conferences;

/// <summary>A server tells another one all that it wants of it in a conference. It repeats that, or the relays end.</summary>
/// <param name="Conference">Its name.</param>
/// <param name="Receiver">The node incarnation that asks.</param>
/// <param name="Wanted">The streams whose sources it wants to know.</param>
/// <param name="Targets">Where to send those that it knows.</param>
/// <param name="KeyFrames">The sources of which it needs a key frame.</param>
internal sealed record RelayCall(
    string Conference,
    long Receiver,
    IReadOnlyList<MediaStream> Wanted,
    IReadOnlyList<RelayTarget> Targets,
    IReadOnlyList<string> KeyFrames
) : IWire, IDeadLetterSuppression;

/// <summary>The answer to a <see cref="RelayCall"/>.</summary>
/// <param name="Sources">Those of the wanted streams that are being sent.</param>
/// <param name="Failure">Why it was not done; null if it was.</param>
/// <param name="Text">With a failure: the cause.</param>
internal sealed record RelayReply(IReadOnlyList<RelaySource> Sources, MediaFailure? Failure = null, string Text = "")
    : IWire,
        IDeadLetterSuppression;

/// <summary>A participant of a conference with relays has begun to use audio or video, and needs a server.</summary>
internal sealed record ServerWanted(string Key, string User, string Zone) : IEntityMessage;

/// <summary>Relays between two servers of a conference do not work.</summary>
internal sealed record RelayFailed(string Key, long Origin, long Receiver) : IEntityMessage;
