using System.Collections.Immutable;
using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Conferences;

/// <summary>What a person asks of the media server of his conference (<see cref="IMediaServer"/>).</summary>
internal abstract record MediaRequest
{
    /// <summary>To send.</summary>
    public sealed record Publish(string Offer, IReadOnlyList<MediaKind> Kinds) : MediaRequest;

    /// <summary>To receive these streams, and no others.</summary>
    public sealed record Subscribe(IReadOnlyList<MediaStream> Streams) : MediaRequest
    {
        /// <summary>The users of whose cameras the small picture is enough.</summary>
        public IReadOnlyList<string> Small { get; init; } = [];
    }

    /// <summary>To the server's offer.</summary>
    public sealed record Answer(string Sdp) : MediaRequest;

    /// <summary>Ways to his browser.</summary>
    public sealed record Candidates(MediaWay Way, IReadOnlyList<string> Found) : MediaRequest;

    /// <summary>To send no more.</summary>
    public sealed record Stop : MediaRequest;
}

/// <summary>Goes to the keeper of the node over which the conference goes.</summary>
/// <param name="Conference">Its name.</param>
/// <param name="Person">Who asks.</param>
/// <param name="Joined">The sequence since which he is in it: who left it after that is out.</param>
/// <param name="Request">What he asks.</param>
internal sealed record MediaCall(string Conference, string Person, long Joined, MediaRequest Request)
    : IWire,
        IDeadLetterSuppression
{
    /// <summary>The conference's newest event when the call was checked. The room takes it in first.</summary>
    public long Head { get; init; }
}

/// <summary>The answer to it.</summary>
/// <param name="Sdp">An offer or answer; null for none.</param>
internal sealed record MediaReply(string? Sdp = null) : IWire, IDeadLetterSuppression
{
    /// <summary>The offer begins a connection.</summary>
    public bool IsNew { get; init; }

    /// <summary>What the connection's media sections carry.</summary>
    public ImmutableArray<MediaSection> Sections { get; init; } = [];

    /// <summary>Why it was not done; null where it was.</summary>
    public MediaFailure? Failure { get; init; }

    /// <summary>With a failure.</summary>
    public string Text { get; init; } = "";

    public static MediaReply NotOnStage { get; } = Failed(MediaFailure.Refused, Webinar.AudienceCannotSend);

    public static MediaReply Failed(MediaFailure failure, string text) => new() { Failure = failure, Text = text };
}

/// <summary>The media room of a conference is lost with its server, or should leave its node.</summary>
/// <param name="Key">Key of the conference.</param>
/// <param name="Life">Of the node that has the room.</param>
/// <param name="IsLost">It is gone already.</param>
internal sealed record MediaLeaves(string Key, long Life, bool IsLost) : IEntityMessage
{
    /// <summary>The node that an operator wants; empty: the policy chooses.</summary>
    public string To { get; init; } = "";
}
