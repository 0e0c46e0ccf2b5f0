using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>A result that a client of this node owes.</summary>
/// <param name="Connection">The client.</param>
/// <param name="Type">What SignalR must parse the result as.</param>
/// <param name="Caller">Null for a caller on this node.</param>
/// <param name="Complete">Gets the client's answer, or null when its connection ends.</param>
internal sealed record PendingResult(
    Connection Connection,
    Type Type,
    Peer? Caller,
    Action<CompletionMessage?> Complete
);

/// <summary>The invocations that this node's clients have not answered yet. Callers hold the gate.</summary>
internal sealed class ClientResults
{
    private readonly Dictionary<string, PendingResult> _byId = [];
    private readonly Dictionary<Connection, HashSet<string>> _byConnection = [];

    public PendingResult? Find(string id) => _byId.GetValueOrDefault(id);

    public void Add(string id, PendingResult pending)
    {
        _byId.Add(id, pending);
        if (!_byConnection.TryGetValue(pending.Connection, out var ids))
            _byConnection[pending.Connection] = ids = [];
        ids.Add(id);
    }

    public PendingResult? Take(string id)
    {
        if (!_byId.Remove(id, out var pending))
            return null;
        var ids = _byConnection[pending.Connection];
        ids.Remove(id);
        if (ids.Count == 0)
            _byConnection.Remove(pending.Connection);
        return pending;
    }

    public void Disconnected(Connection connection)
    {
        if (!_byConnection.TryGetValue(connection, out var ids))
            return;
        foreach (var id in ids.ToList())
            Take(id)!.Complete(null);
    }

    /// <summary>Forgets the invocations of a node that no longer waits for them.</summary>
    public void Abandon(Peer caller)
    {
        foreach (var (id, _) in _byId.Where(pending => pending.Value.Caller?.Uid == caller.Uid).ToList())
            Take(id);
    }
}
