namespace ActorCluster.Conferences;

/// <summary>The rest of the cluster, as the relays of this node's media server see it.</summary>
internal interface IRelayPeers
{
    /// <summary>This node's incarnation.</summary>
    long Self { get; }

    /// <summary>Never throws; a node that does not answer is <see cref="Media.MediaFailure.Unavailable"/>.</summary>
    Task<RelayReply> AskAsync(long origin, RelayCall call);

    /// <summary>Tells the conference and the operator that relays from that server to this one do not work.</summary>
    void ReportFailure(string conference, long origin, string reason);
}
