namespace ActorCluster.SignalR;

/// <summary>The meaning of the names in a <see cref="Target"/>. The numbers are part of the wire format.</summary>
internal enum TargetKind : byte
{
    All = 0,
    Groups = 1,
    Users = 2,
    Connections = 3,
}

/// <summary>Selects connections of a hub, on any node.</summary>
/// <param name="Hub">The hub's key.</param>
/// <param name="Kind">Whether the target is all connections, or the names are groups, users or connection ids.</param>
/// <param name="Names">
/// The names. A connection that matches several receives the message once for each, as in SignalR itself.
/// </param>
internal readonly record struct Target(long Hub, TargetKind Kind, string[] Names)
{
    /// <summary>Connection ids to leave out; null for none.</summary>
    public HashSet<string>? Except { get; init; }

    public static Target Connection(long hub, string id) => new(hub, TargetKind.Connections, [id]);
}
