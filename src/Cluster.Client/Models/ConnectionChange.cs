namespace ActorCluster.Client;

/// <summary>
/// A change of the connection's state. <see cref="ClusterClient.ConnectionChanged"/> reports the changes in order.
/// </summary>
public abstract record ConnectionChange
{
    private ConnectionChange() { }

    /// <summary>A node has accepted the client, which can now send commands.</summary>
    /// <param name="Node">The node's name.</param>
    /// <param name="Resumed">
    /// False on the first connection, and when the server has issued a new client id (see
    /// <see cref="ClientResetException"/>).
    /// </param>
    public sealed record Connected(string Node, bool Resumed) : ConnectionChange;

    /// <summary>
    /// The connection was lost. The client tries the next host, after a random delay if the server has requested one.
    /// </summary>
    /// <param name="Reason">A human-readable reason.</param>
    public sealed record Lost(string Reason) : ConnectionChange;

    /// <summary>A host could not be reached or did not accept the client. The client tries the next host.</summary>
    /// <param name="Host">The address that was tried.</param>
    /// <param name="Reason">A human-readable reason.</param>
    public sealed record AttemptFailed(Uri Host, string Reason) : ConnectionChange;

    /// <summary>The node asked its clients to go to the next host. <see cref="Lost"/> follows.</summary>
    /// <param name="Reason">A human-readable reason.</param>
    public sealed record GoAway(string Reason) : ConnectionChange;

    /// <summary>
    /// The server did not understand a frame from this client. This indicates a version mismatch, and is worth
    /// reporting.
    /// </summary>
    /// <param name="Code">The server's error code, usually <see cref="ErrorCodes.BadFrame"/>.</param>
    /// <param name="Message">The server's error message.</param>
    public sealed record FrameRefused(string Code, string Message) : ConnectionChange;

    /// <summary>
    /// The client has stopped permanently without being disposed, for example because the server rejects the user or an
    /// event handler threw. Create a new client.
    /// </summary>
    /// <param name="Code">One of <see cref="ErrorCodes"/>.</param>
    /// <param name="Reason">A human-readable reason.</param>
    public sealed record Ended(string Code, string Reason) : ConnectionChange;
}
