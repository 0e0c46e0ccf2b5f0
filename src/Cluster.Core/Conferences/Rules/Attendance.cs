namespace ActorCluster.Conferences;

/// <summary>
/// Detects participants who have lost their connections, by tracking when each was last seen. It uses no clock, and is
/// not thread-safe.
/// </summary>
internal sealed class Attendance
{
    /// <summary>How long a client may take to reconnect through another node.</summary>
    public static readonly TimeSpan LostAfter = TimeSpan.FromSeconds(20);

    /// <summary>Participants who have had a connection, each with the sequence number of their join.</summary>
    private readonly Dictionary<string, long> _connected = new(StringComparer.Ordinal);
    private Dictionary<string, TimeSpan> _lastSeenAt = new(StringComparer.Ordinal);

    public void RecordSeen(string user, TimeSpan now) => _lastSeenAt[user] = now;

    /// <summary>
    /// Records that a participant has a connection. From then on, they leave the conference when their last connection
    /// is gone, even if they did not join over a connection.
    /// </summary>
    /// <remarks>
    /// This is kept only in memory. Nodes report their connections every 2 s, so a conference's actor that has moved
    /// soon learns it again. If the connection closes during the move, the actor never learns of it, and a participant
    /// who joined without a connection stays in the conference.
    /// </remarks>
    public void RecordConnected(string user, long joinedSeq)
    {
        if (joinedSeq > 0)
            _connected[user] = joinedSeq;
    }

    /// <summary>
    /// Returns the participants for whom <see cref="RecordConnected"/> was called since their current join. Forgets
    /// those who have left or rejoined since that call.
    /// </summary>
    public IEnumerable<string> StillConnected(Func<string, long> joinedSeqOf)
    {
        foreach (var (user, joinedSeq) in _connected)
        {
            if (joinedSeqOf(user) != joinedSeq)
                _connected.Remove(user);
        }

        return _connected.Keys;
    }

    /// <summary>
    /// Returns the given users who were not seen for <see cref="LostAfter"/>, and forgets all users who are not given.
    /// A user who is given for the first time counts as seen now.
    /// </summary>
    public IReadOnlyList<string> FindLost(IEnumerable<string> users, TimeSpan now)
    {
        _lastSeenAt = users.ToDictionary(
            user => user,
            user => _lastSeenAt.GetValueOrDefault(user, now),
            StringComparer.Ordinal
        );
        return
        [
            .. _lastSeenAt
                .Where(seen => now - seen.Value > LostAfter)
                .Select(seen => seen.Key)
                .Order(StringComparer.Ordinal),
        ];
    }
}
