namespace ActorCluster.Media.Janus;

/// <summary>A participant in a media room, with one connection for sending and one for receiving.</summary>
internal sealed class JanusPerson
{
    public JanusPerson(JanusRoom room, string name, bool takesLoopback)
    {
        var candidates = new Candidates(takesLoopback);
        Sender = new(room, name, candidates);
        Receiver = new(room, name, candidates);
    }

    public JanusSender Sender { get; }

    public JanusReceiver Receiver { get; }

    public JanusEnd this[MediaWay way] => way == MediaWay.Sending ? Sender : Receiver;
}
