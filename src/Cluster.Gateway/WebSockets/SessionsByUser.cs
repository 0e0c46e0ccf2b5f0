namespace ActorCluster.Gateway;

/// <summary>An index of this node's WebSocket sessions by user id. Thread-safe.</summary>
internal sealed class SessionsByUser
{
    private readonly Dictionary<string, GatewaySession[]> _sessions = new(StringComparer.Ordinal);

    public GatewaySession[] Find(string user)
    {
        lock (_sessions)
            return _sessions.GetValueOrDefault(user, []);
    }

    public void Add(GatewaySession session)
    {
        lock (_sessions)
            _sessions[session.User] = [.. Find(session.User), session];
    }

    public void Remove(GatewaySession session)
    {
        lock (_sessions)
        {
            if (Array.FindAll(Find(session.User), other => other != session) is { Length: > 0 } rest)
                _sessions[session.User] = rest;
            else
                _sessions.Remove(session.User);
        }
    }
}
