namespace ActorCluster.Media.Janus;

/// <summary>A participant in a media room, with one connection for sending and one for receiving.</summary>
internal sealed class JanusParticipant
{
    public JanusParticipant(JanusRoom room, string name, bool allowsLoopback)
    {
        var candidates = new CandidateFilter(allowsLoopback);
        Sender = new(room, name, candidates);
        Receiver = new(room, name, candidates);
    }

    public JanusSender Sender { get; }

    public JanusReceiver Receiver { get; }

    public JanusPeer this[MediaWay way] => way == MediaWay.Sending ? Sender : Receiver;
}
