namespace ActorCluster.Conferences;

/// <summary>When each participant, or their connection, was last heard of. It knows no clock, and is not thread-safe.</summary>
internal sealed class Attendance
{
    /// <summary>As long as a client may take to come back by another node.</summary>
    public static readonly TimeSpan LostAfter = TimeSpan.FromSeconds(20);

    /// <summary>Participants who have had a connection, each with the sequence number of their join.</summary>
    private readonly Dictionary<string, long> _connected = new(StringComparer.Ordinal);
    private Dictionary<string, TimeSpan> _heard = new(StringComparer.Ordinal);

    public void Heard(string user, TimeSpan now) => _heard[user] = now;

    /// <summary>A participant has a connection, so this stay depends on one, however it began.</summary>
    /// <remarks>It is not stored: nodes name their connections every 2 s, also to a conference that has moved.</remarks>
    public void Connected(string user, long joinedSeq)
    {
        if (joinedSeq > 0)
            _connected[user] = joinedSeq;
    }

    /// <summary>Those who were <see cref="Connected"/> during their present stay. Earlier stays are forgotten.</summary>
    public IEnumerable<string> StillConnected(Func<string, long> joinedSeqOf)
    {
        foreach (var (user, joinedSeq) in _connected)
        {
            if (joinedSeqOf(user) != joinedSeq)
                _connected.Remove(user);
        }

        return _connected.Keys;
    }

    /// <summary>Those of whom nothing was heard for too long. A user who is named for the first time counts as heard now.</summary>
    public IReadOnlyList<string> Lost(IEnumerable<string> attended, TimeSpan now)
    {
        _heard = attended.ToDictionary(
            user => user,
            user => _heard.GetValueOrDefault(user, now),
            StringComparer.Ordinal
        );
        return [.. _heard.Where(h => now - h.Value > LostAfter).Select(h => h.Key).Order(StringComparer.Ordinal)];
    }
}
