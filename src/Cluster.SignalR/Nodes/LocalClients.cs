namespace ActorCluster.SignalR;

/// <summary>
/// Manages this node's connections and delivers messages to them. A method that changes a connection or its groups
/// returns a task, which completes when the other nodes' routing reflects the change. Callers must hold
/// <see cref="NodeContext.Gate"/>.
/// </summary>
internal sealed class LocalClients(NodeContext node, Mesh mesh, Watchers watchers)
{
    private readonly List<Connection> _selected = [];
    private readonly BatchDelay _delay = new(node.Options.MaxBatchDelay);

    public Flusher Flusher => field ??= new(() => _delay.Current);

    public NodeTable Table { get; } = new(watchers);

    public ClientResults Results { get; } = new();

    public Task AddAsync(Connection connection)
    {
        Table[connection.Hub].Add(connection);
        return mesh.PublishAsync(new Notice.Connected(connection.Hub, connection.Id, connection.User));
    }

    public Task RemoveAsync(Connection connection)
    {
        if (!Table[connection.Hub].Remove(connection))
            return Task.CompletedTask;
        Results.OnDisconnected(connection);
        return mesh.PublishAsync(new Notice.Disconnected(connection.Hub, connection.Id));
    }

    /// <summary>
    /// Adds a connection to a group or removes it. The change is published even if the local table already has it. An
    /// earlier call may have made the same change and may still be waiting for the other nodes, and this call must not
    /// complete sooner.
    /// </summary>
    public Task SetGroupAsync(Connection connection, string group, bool isMember)
    {
        Table[connection.Hub].SetGroup(connection, group, isMember);
        return mesh.PublishAsync(new Notice.GroupChanged(connection.Hub, connection.Id, group, isMember));
    }

    /// <summary>Queues a message for its recipients on this node.</summary>
    /// <param name="message">The message and its target.</param>
    /// <param name="sender">
    /// Collects the flushes that a local sender performs itself; null for a message from another node.
    /// </param>
    public void Deliver(Notice.Send message, Delivery? sender = null)
    {
        if (!Table[message.Target.Hub].Select(message.Target, _selected))
            return;
        _delay.CountMessage(node.Now);
        var isQuiet = _delay.Current == TimeSpan.Zero;
        foreach (var connection in _selected)
        {
            if (Payload.Find(connection.Queue!.ProtocolName, message.Payloads) is not { } payload)
            {
                CloseForProtocol(connection, connection.Queue.ProtocolName);
                continue;
            }
            var mustFlush = Enqueue(connection, payload);
            var senderFlushes = sender?.ClaimFlush(connection.Queue, isQuiet) == true;
            if (mustFlush && !senderFlushes)
                Flusher.Add(connection.Queue);
        }
        _selected.Clear();
    }

    /// <summary>Queues a message, or closes a client that is too far behind.</summary>
    /// <returns>True if the caller must have the queue flushed.</returns>
    public bool Enqueue(Connection connection, Payload payload)
    {
        if (connection.IsClosing)
            return false;
        if (connection.Queue!.Backlog <= node.Options.MaxClientBacklogBytes)
            return connection.Queue.Add(payload);
        CloseAsSlow(connection);
        return false;
    }

    /// <summary>Closes connections permanently: their clients do not reconnect automatically.</summary>
    public Task CloseAsync(in Target target, string? reason)
    {
        List<Connection> found = [];
        Table[target.Hub].Select(target, found);
        return Task.WhenAll(found.ConvertAll(connection => CloseAsync(connection, reason, allowReconnect: false)));
    }

    /// <summary>Makes all clients reconnect. Completes when the close messages have been sent.</summary>
    public Task ResetAllAsync(string reason) =>
        Task.WhenAll(
            Table.All.ToList().ConvertAll(connection => Close(connection, reason, allowReconnect: true).Notified)
        );

    private void CloseAsSlow(Connection connection)
    {
        connection.Queue!.Clear();
        node.LogLater(log => log.SlowClient(connection.Id));
        _ = CloseAsync(connection, "The client does not read its messages fast enough.", allowReconnect: true);
    }

    private void CloseForProtocol(Connection connection, string protocol)
    {
        node.LogLater(log => log.ProtocolMissing(connection.Id, protocol));
        _ = CloseAsync(
            connection,
            $"A server cannot send messages in the protocol '{protocol}'.",
            allowReconnect: true
        );
    }

    private Task CloseAsync(Connection connection, string? reason, bool allowReconnect) =>
        Close(connection, reason, allowReconnect).Removed;

    /// <summary>
    /// Closes a connection. <c>Removed</c> completes when no node routes to it any more, and <c>Notified</c> when its
    /// close message has been sent or has timed out.
    /// </summary>
    private (Task Removed, Task Notified) Close(Connection connection, string? reason, bool allowReconnect)
    {
        if (connection.IsClosing)
            return (Task.CompletedTask, Task.CompletedTask);
        connection.IsClosing = true;
        return (RemoveAsync(connection), connection.Queue!.CloseAsync(reason, allowReconnect));
    }
}
