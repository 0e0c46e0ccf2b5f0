namespace ActorCluster.SignalR;

/// <summary>
/// A client's connection to a hub, on this node or another one. It is an entry of a <see cref="HubTable"/>.
/// </summary>
internal sealed class Connection(long hub, string id, string? user, ClientQueue? queue = null)
{
    /// <summary>The hub's key; see <see cref="HubKey{THub}"/>.</summary>
    public long Hub { get; } = hub;

    public string Id { get; } = id;

    public string? User { get; } = user;

    /// <summary>The outgoing message queue; null for a connection of another node.</summary>
    public ClientQueue? Queue { get; } = queue;

    /// <summary>The connection's groups; null until it joins one.</summary>
    public HashSet<ConnectionSet>? Groups { get; set; }

    /// <summary>Whether the connection is closing, and accepts no more messages.</summary>
    public bool IsClosing { get; set; }

    public HubClient Describe() => new(Id, User);
}

/// <summary>The connections of a group or of a user on one node.</summary>
internal sealed class ConnectionSet(string name) : HashSet<Connection>
{
    public string Name { get; } = name;
}
