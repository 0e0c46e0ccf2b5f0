namespace ActorCluster.Gateway.Tests.Access;

/// <summary>Who may read what of one room, as docs/client-protocol.md says it. It shares no code with the product.</summary>
/// <param name="kind">The field that names the room: room, private, or conference (with a lobby).</param>
internal sealed class AccessModel(string kind)
{
    private readonly List<Stay> _stays = [];
    private readonly HashSet<string> _banned = [];
    private readonly Dictionary<string, long> _letInAt = [];

    public List<(long Seq, string User)> Messages { get; } = [];

    /// <summary>The present membership; null for a user who has none.</summary>
    public Stay? StayOf(string user) => _stays.Find(stay => stay.User == user && stay.To == long.MaxValue);

    public bool MayJoin(string user) => !_banned.Contains(user) && (kind == "room" || _letInAt.ContainsKey(user));

    public bool MayRead(string user, long seq) => _stays.Exists(stay => stay.User == user && stay.From <= seq && seq <= stay.To);

    public void Made(string owner, long joinedAt)
    {
        _letInAt[owner] = 1;
        _stays.Add(new Stay(owner, joinedAt, 1));
    }

    public void Joined(string user, long seq)
    {
        if (StayOf(user) is null) _stays.Add(new Stay(user, seq, kind switch { "room" => 1, "private" => seq, _ => _letInAt.GetValueOrDefault(user, seq) }));
    }

    public void Left(string user, long seq) => StayOf(user)?.To = seq;

    /// <summary>An act of the owner took effect.</summary>
    public void Did(string act, string whom, long seq)
    {
        if (act is "invite" or "admit") _letInAt[whom] = seq;
        if (act is "invite" or "forgive") _banned.Remove(whom);
        if (act is "ban") _banned.Add(whom);
        if (act is not ("ban" or "remove")) return;
        _letInAt.Remove(whom);
        Left(whom, seq);
    }

    internal sealed record Stay(string User, long Since, long From)
    {
        public long To { get; set; } = long.MaxValue;
    }
}
