using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR;

/// <summary>
/// The <see cref="HubLifetimeManager{THub}"/> that routes one hub's messages and group changes through the cluster's
/// <see cref="Backplane"/>.
/// </summary>
internal sealed class ClusterHubLifetimeManager<THub> : HubLifetimeManager<THub>
    where THub : Hub
{
    private readonly long _hub = HubKey<THub>.Value;

    // The connection whose hub method is running in the current asynchronous flow.
    private readonly AsyncLocal<Connection> _caller = new();
    private readonly Backplane _backplane;
    private readonly HubSerializer _serializer;
    private readonly ClientInvoker _invoker;

    public ClusterHubLifetimeManager(
        Backplane backplane,
        IHubProtocolResolver resolver,
        IOptions<HubOptions> allHubs,
        IOptions<HubOptions<THub>> thisHub
    )
    {
        var names = (thisHub.Value.SupportedProtocols ?? allHubs.Value.SupportedProtocols)?.ToList();
        IHubProtocol[] protocols =
        [
            .. resolver.AllProtocols.Where(protocol => resolver.GetProtocol(protocol.Name, names) is not null),
        ];
        _backplane = backplane;
        _serializer = new HubSerializer(protocols, backplane.Node.Options.MaxMessageBytes);
        _invoker = new ClientInvoker(backplane, _hub, _serializer);
    }

    private Lock Gate => _backplane.Node.Gate;

    private LocalClients Local => _backplane.Local;

    /// <summary>
    /// Registers a connection. The method must not be async, so that <c>_caller</c> stays set in the flow in which
    /// SignalR then runs the connection's hub methods.
    /// </summary>
    public override Task OnConnectedAsync(HubConnectionContext connection)
    {
        var queue = new ClientQueue(connection, _backplane.Node.Time);
        _caller.Value = new Connection(_hub, connection.ConnectionId, connection.UserIdentifier, queue);
        return AddAsync(_caller.Value, connection.ConnectionAborted);
    }

    public override Task OnDisconnectedAsync(HubConnectionContext connection)
    {
        if (FindLocal(connection.ConnectionId) is { } known)
            Remove(known);
        return Task.CompletedTask;
    }

    public override Task AddToGroupAsync(
        string connectionId,
        string groupName,
        CancellationToken cancellationToken = default
    ) => SetGroupAsync(connectionId, groupName, isMember: true, cancellationToken);

    public override Task RemoveFromGroupAsync(
        string connectionId,
        string groupName,
        CancellationToken cancellationToken = default
    ) => SetGroupAsync(connectionId, groupName, isMember: false, cancellationToken);

    public override Task SendAllAsync(
        string methodName,
        object?[] args,
        CancellationToken cancellationToken = default
    ) => SendAsync(new(_hub, TargetKind.All, []), methodName, args, cancellationToken);

    public override Task SendAllExceptAsync(
        string methodName,
        object?[] args,
        IReadOnlyList<string> excludedConnectionIds,
        CancellationToken cancellationToken = default
    ) =>
        SendAsync(
            new(_hub, TargetKind.All, []) { Except = ToSet(excludedConnectionIds) },
            methodName,
            args,
            cancellationToken
        );

    public override Task SendGroupAsync(
        string groupName,
        string methodName,
        object?[] args,
        CancellationToken cancellationToken = default
    ) => SendAsync(GroupTarget(groupName), methodName, args, cancellationToken);

    public override Task SendGroupExceptAsync(
        string groupName,
        string methodName,
        object?[] args,
        IReadOnlyList<string> excludedConnectionIds,
        CancellationToken cancellationToken = default
    ) =>
        SendAsync(
            GroupTarget(groupName) with
            {
                Except = ToSet(excludedConnectionIds),
            },
            methodName,
            args,
            cancellationToken
        );

    public override Task SendGroupsAsync(
        IReadOnlyList<string> groupNames,
        string methodName,
        object?[] args,
        CancellationToken cancellationToken = default
    ) => SendAsync(new(_hub, TargetKind.Groups, [.. groupNames.OfType<string>()]), methodName, args, cancellationToken);

    public override Task SendUserAsync(
        string userId,
        string methodName,
        object?[] args,
        CancellationToken cancellationToken = default
    ) => SendUsersAsync([userId], methodName, args, cancellationToken);

    public override Task SendUsersAsync(
        IReadOnlyList<string> userIds,
        string methodName,
        object?[] args,
        CancellationToken cancellationToken = default
    ) => SendAsync(new(_hub, TargetKind.Users, [.. ToSet(userIds)]), methodName, args, cancellationToken);

    public override Task SendConnectionsAsync(
        IReadOnlyList<string> connectionIds,
        string methodName,
        object?[] args,
        CancellationToken cancellationToken = default
    ) => SendAsync(new(_hub, TargetKind.Connections, [.. ToSet(connectionIds)]), methodName, args, cancellationToken);

    /// <summary>
    /// Sends to one connection. If it is on this node, the sender waits for the write, as it does without a backplane.
    /// Blazor Server sends all its output this way.
    /// </summary>
    public override Task SendConnectionAsync(
        string connectionId,
        string methodName,
        object?[] args,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(connectionId);
        if (cancellationToken.IsCancellationRequested || FindLocal(connectionId) is not { Queue: { } queue } connection)
            return SendAsync(Target.Connection(_hub, connectionId), methodName, args, cancellationToken);

        var payload = HubSerializer.Serialize(new InvocationMessage(methodName, args), queue.Protocol);
        lock (Gate)
            Local.Enqueue(connection, payload);
        return queue.FlushAsync().WaitAsync(cancellationToken);
    }

    public override async Task<T> InvokeConnectionAsync<T>(
        string connectionId,
        string methodName,
        object?[] args,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(connectionId);
        if (!_backplane.Readiness.IsReady)
            await _backplane.Readiness.WaitAsync(cancellationToken).ConfigureAwait(false);
        return await _invoker.InvokeAsync<T>(connectionId, methodName, args, cancellationToken).ConfigureAwait(false);
    }

    public override Task SetConnectionResultAsync(string connectionId, CompletionMessage result)
    {
        PendingResult? pending;
        lock (Gate)
        {
            if (
                Local.Results.Find(result.InvocationId!) is { Connection.Id: var invokedId }
                && invokedId != connectionId
            )
                throw new InvalidOperationException(
                    $"Connection ID '{connectionId}' is not valid for invocation ID '{result.InvocationId}'."
                );
            pending = Local.Results.Take(result.InvocationId!);
        }
        pending?.Complete(result);
        return Task.CompletedTask;
    }

    public override bool TryGetReturnType(string invocationId, [NotNullWhen(true)] out Type? type)
    {
        lock (Gate)
            type = Local.Results.Find(invocationId)?.Type;
        return type is not null;
    }

    /// <summary>
    /// Removes the calling connection if it was aborted. Normally a callback on <c>ConnectionAborted</c> removes it.
    /// But if two threads abort a connection, SignalR may run the hub's <c>OnDisconnectedAsync</c> before that callback
    /// has finished, and the hub would still find the connection in <see cref="IHubDirectory{THub}"/>.
    /// </summary>
    public void RemoveCallerIfAborted()
    {
        if (_caller.Value is { Queue.IsAborted: true } ended)
            Remove(ended);
    }

    private static HashSet<string> ToSet(IReadOnlyList<string> names) => [.. names.OfType<string>()];

    private Target GroupTarget(string groupName) =>
        new(_hub, TargetKind.Groups, [groupName ?? throw new ArgumentNullException(nameof(groupName))]);

    private Connection? FindLocal(string id)
    {
        lock (Gate)
            return Local.Table[_hub].Find(id);
    }

    private async Task AddAsync(Connection connection, CancellationToken aborted)
    {
        await _backplane.Readiness.WaitAsync(aborted).ConfigureAwait(false);
        Task published;
        lock (Gate)
            published = _backplane.IsLeaving
                ? throw new InvalidOperationException(Readiness.Stopped)
                : Local.AddAsync(connection);
        // Remove the connection as soon as it is aborted. SignalR aborts it before calling the hub's
        // OnDisconnectedAsync, so that method no longer finds the connection in IHubDirectory.
        aborted.UnsafeRegister(_ => Remove(connection), null);
        await published.ConfigureAwait(false);
    }

    private void Remove(Connection connection)
    {
        lock (Gate)
        {
            connection.IsClosing = true;
            _ = Local.RemoveAsync(connection);
        }
        connection.Queue!.Clear();
    }

    private async Task SendAsync(Target target, string method, object?[] args, CancellationToken cancel)
    {
        var message = new Notice.Send(target, _serializer.Serialize(new InvocationMessage(method, args)));
        await _backplane.Readiness.WaitAsync(cancel).ConfigureAwait(false);
        var localDelivery = new Delivery(_caller.Value?.Queue);
        Task? remoteSend;
        lock (Gate)
        {
            remoteSend = _backplane.Mesh.Send(message);
            Local.Deliver(message, localDelivery);
        }
        await localDelivery.CompleteAsync(isLocalOnly: remoteSend is null).ConfigureAwait(false);
        if (remoteSend is not null)
            await remoteSend.WaitAsync(cancel).ConfigureAwait(false);
    }

    private async Task SetGroupAsync(string connectionId, string groupName, bool isMember, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(connectionId);
        ArgumentNullException.ThrowIfNull(groupName);
        await _backplane.Readiness.WaitAsync(cancel).ConfigureAwait(false);
        Task done;
        lock (Gate)
        {
            done = Local.Table[_hub].Find(connectionId) is { } local
                ? Local.SetGroupAsync(local, groupName, isMember)
                : _backplane.Calls.CallOwnersAsync(Target.Connection(_hub, connectionId), call => new Notice.SetGroup(
                    call,
                    _hub,
                    connectionId,
                    groupName,
                    isMember
                ));
        }
        await done.WaitAsync(cancel).ConfigureAwait(false);
    }
}
