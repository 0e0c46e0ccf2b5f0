namespace ActorCluster.SignalR;

/// <summary>What the names of a <see cref="Target"/> are. The numbers are part of the wire format.</summary>
internal enum TargetKind : byte
{
    All = 0,
    Groups = 1,
    Users = 2,
    Connections = 3,
}

/// <summary>Some connections of a hub, wherever they are.</summary>
/// <param name="Hub">The hub's key.</param>
/// <param name="Kind">What the names are.</param>
/// <param name="Names">A connection that several of them match is a recipient once for each, as in SignalR itself.</param>
internal readonly record struct Target(long Hub, TargetKind Kind, string[] Names)
{
    /// <summary>Connection ids to leave out; null for none.</summary>
    public HashSet<string>? Except { get; init; }

    public static Target Connection(long hub, string id) => new(hub, TargetKind.Connections, [id]);
}
