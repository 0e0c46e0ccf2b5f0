namespace ActorCluster.SignalR;

/// <summary>
/// One entry in the stream from one node to another. In the derived records, <c>Hub</c> is a hub's key,
/// <c>Connection</c> a connection id, and <c>Call</c> the id that matches a request with its <see cref="Reply"/>.
/// </summary>
internal abstract record Notice
{
    /// <summary>
    /// The sender was serving clients before it discovered the receiver. If that is true of both nodes, each has sent
    /// messages that the other's clients never got, so both make their clients reconnect.
    /// </summary>
    public sealed record Serving : Notice;

    /// <summary>The sender has a new connection.</summary>
    public sealed record Connected(long Hub, string Connection, string? User) : Notice;

    /// <summary>A connection of the sender has ended, and has left its groups.</summary>
    public sealed record Disconnected(long Hub, string Connection) : Notice;

    /// <summary>A connection of the sender has joined or left a group.</summary>
    public sealed record GroupChanged(long Hub, string Connection, string Group, bool IsMember) : Notice;

    /// <summary>A message for the receiver's clients, serialized in each hub protocol.</summary>
    public sealed record Send(Target Target, Payload[] Payloads) : Notice;

    /// <summary>
    /// Asks the receiver to change the groups of one of its connections. It replies when the other nodes have applied
    /// the change.
    /// </summary>
    public sealed record SetGroup(string Call, long Hub, string Connection, string Group, bool IsMember) : Notice;

    /// <summary>
    /// Asks the receiver to close its connections. It replies when the other nodes have applied the change.
    /// </summary>
    public sealed record Close(string Call, Target Target, string? Reason) : Notice;

    /// <summary>Asks the receiver's client for a result. The call's id is the invocation id in the message.</summary>
    public sealed record Invoke(string Call, long Hub, string Connection, Payload[] Payloads) : Notice;

    /// <summary>The caller of an <see cref="Invoke"/> has stopped waiting.</summary>
    public sealed record Cancel(string Call) : Notice;

    /// <summary>
    /// The reply to a call. For an <see cref="Invoke"/> it has the client's completion message or a failure. If it has
    /// neither, the client has disconnected.
    /// </summary>
    public sealed record Reply(string Call, Payload? Completion = null, string? Failure = null) : Notice;
}
