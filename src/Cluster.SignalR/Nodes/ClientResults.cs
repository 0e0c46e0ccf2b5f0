using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>An invocation that is waiting for the result from a client of this node.</summary>
/// <param name="Connection">The client's connection.</param>
/// <param name="Type">The type as which SignalR must parse the result.</param>
/// <param name="Caller">The node that made the invocation, or null for this node.</param>
/// <param name="Complete">Called with the client's result, or with null when the connection ends.</param>
internal sealed record PendingResult(
    Connection Connection,
    Type Type,
    Peer? Caller,
    Action<CompletionMessage?> Complete
);

/// <summary>
/// Tracks the invocations for which this node's clients have not returned a result yet. Callers must hold
/// <see cref="NodeContext.Gate"/>.
/// </summary>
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

    public void OnDisconnected(Connection connection)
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
