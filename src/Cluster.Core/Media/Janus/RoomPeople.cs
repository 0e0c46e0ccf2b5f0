namespace ActorCluster.Media.Janus;

/// <summary>Everybody who sends or receives in a room, until he is removed.</summary>
internal sealed class RoomPeople(Func<string, JanusPerson> make)
{
    public const int Max = 1_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, JanusPerson> _people = new(StringComparer.Ordinal);

    /// <summary>The person, who is let in where he is not there yet.</summary>
    /// <exception cref="MediaException">There are too many.</exception>
    public JanusPerson this[string name]
    {
        get
        {
            lock (_lock)
            {
                if (_people.TryGetValue(name, out var known))
                    return known;
                if (_people.Count >= Max)
                    throw new MediaException(
                        MediaFailure.Full,
                        $"{Max:N0} people are in this media room. Remove those who left."
                    );
                return _people[name] = make(name);
            }
        }
    }

    public JanusPerson? Find(string name)
    {
        lock (_lock)
            return _people.GetValueOrDefault(name);
    }

    public JanusPerson? Remove(string name)
    {
        lock (_lock)
            return _people.Remove(name, out var known) ? known : null;
    }

    /// <summary>Whether Janus has this name of a connection from us.</summary>
    public bool Has(string feed)
    {
        lock (_lock)
            return FeedName.TryRead(feed, out var name, out _)
                && _people.TryGetValue(name, out var known)
                && known.Sender.Feed == feed;
    }

    /// <summary>Whether somebody has subscribed to a stream of that feed.</summary>
    public bool Receive(string feed) => Sections().Exists(section => section.Source.Feed == feed);

    /// <summary>What is sent on, once for each who receives it.</summary>
    public IReadOnlyList<MediaKind> Forwarded() => Sections().ConvertAll(section => section.Stream.Kind);

    private List<ReceivedSection> Sections()
    {
        lock (_lock)
            return [.. _people.Values.Where(p => p.Receiver.Handle is not null).SelectMany(p => p.Receiver.Sections)];
    }
}
