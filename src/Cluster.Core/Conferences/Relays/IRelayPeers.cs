namespace ActorCluster.Conferences;

/// <summary>Lets this node's media relays call the other nodes' media servers and report failures.</summary>
internal interface IRelayPeers
{
    /// <summary>The id of this node's incarnation.</summary>
    long Self { get; }

    /// <summary>
    /// Sends a request to the node incarnation from which streams originate. Never throws: a timeout is returned as
    /// <see cref="Media.MediaFailure.Unavailable"/>.
    /// </summary>
    Task<RelayReply> AskAsync(long origin, RelayCall call);

    /// <summary>
    /// Logs that media relays from the origin to this server do not work, and notifies the conference.
    /// </summary>
    void ReportFailure(string conference, long origin, string reason);
}
