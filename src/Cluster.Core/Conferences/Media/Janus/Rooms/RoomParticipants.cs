namespace ActorCluster.Media.Janus;

/// <summary>
/// The participants of a media room. A participant is added by their first request, and stays until removed.
/// Thread-safe.
/// </summary>
internal sealed class RoomParticipants(Func<string, JanusParticipant> create)
{
    public const int Max = 1_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, JanusParticipant> _participants = new(StringComparer.Ordinal);

    /// <summary>Gets a participant, who is added if they are not in the room yet.</summary>
    /// <exception cref="MediaException">The room is full.</exception>
    public JanusParticipant this[string name]
    {
        get
        {
            lock (_lock)
            {
                if (_participants.TryGetValue(name, out var participant))
                    return participant;
                if (_participants.Count >= Max)
                    throw new MediaException(
                        MediaFailure.Full,
                        $"{Max:N0} participants are in this media room. Remove those who have left."
                    );
                return _participants[name] = create(name);
            }
        }
    }

    public JanusParticipant? Find(string name)
    {
        lock (_lock)
            return _participants.GetValueOrDefault(name);
    }

    public JanusParticipant? Remove(string name)
    {
        lock (_lock)
            return _participants.Remove(name, out var participant) ? participant : null;
    }

    /// <summary>Returns whether a feed is the newest sending connection of a participant in this room.</summary>
    public bool IsCurrentFeed(string feed)
    {
        lock (_lock)
            return FeedName.TryRead(feed, out var name, out _)
                && _participants.TryGetValue(name, out var participant)
                && participant.Sender.Feed == feed;
    }

    /// <summary>Returns whether any participant has subscribed to a stream of a feed.</summary>
    public bool HasSubscribers(string feed) => Sections().Exists(section => section.Source.Feed == feed);

    /// <summary>Returns the kind of each forwarded stream, once for each of its receivers.</summary>
    public IReadOnlyList<MediaKind> ForwardedKinds() => Sections().ConvertAll(section => section.Stream.Kind);

    private List<ReceivedSection> Sections()
    {
        lock (_lock)
            return
            [
                .. _participants.Values.Where(p => p.Receiver.Handle is not null).SelectMany(p => p.Receiver.Sections),
            ];
    }
}
