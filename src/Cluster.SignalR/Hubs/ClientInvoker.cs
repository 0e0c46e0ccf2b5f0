using System.Buffers;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>
/// Invokes a method on a client of any node and waits for its result. It throws the same exceptions as SignalR's own
/// lifetime managers, because applications rely on them.
/// </summary>
/// <remarks>
/// It throws <c>HubException</c> if the client throws or returns a wrong type, if the call is cancelled, or if a client
/// on another node disconnects. It throws <c>IOException</c> if a client on this node disconnects, if the connection is
/// unknown, or if the client's node is removed or stays silent for the timeout.
/// </remarks>
internal sealed class ClientInvoker(Backplane backplane, long hub, HubSerializer serializer)
{
    public async Task<T> InvokeAsync<T>(string connectionId, string method, object?[] args, CancellationToken cancel)
    {
        var call = new InvocationMessage(RemoteCalls.NewId(), method, args);
        Connection? local;
        lock (backplane.Node.Gate)
            local = backplane.Local.Table[hub].Find(connectionId);
        try
        {
            var pending = local is null
                ? InvokeRemoteAsync(connectionId, call, typeof(T))
                : InvokeLocalAsync(local, call, typeof(T));
            var completion = await pending.WaitAsync(cancel).ConfigureAwait(false);
            return completion.HasResult ? (T)completion.Result! : throw new HubException(completion.Error);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            lock (backplane.Node.Gate)
            {
                backplane.Local.Results.Take(call.InvocationId!);
                backplane.Calls.Cancel(call.InvocationId!);
            }
            throw new HubException("Invocation canceled by the server.");
        }
    }

    private async Task<CompletionMessage> InvokeLocalAsync(Connection connection, InvocationMessage call, Type type)
    {
        var payload = HubSerializer.Serialize(call, connection.Queue!.Protocol);
        var result = new TaskCompletionSource<CompletionMessage?>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (backplane.Node.Gate)
        {
            if (backplane.Local.Table[hub].Find(connection.Id) is null)
            {
                result.SetResult(null);
            }
            else
            {
                backplane.Local.Results.Add(
                    call.InvocationId!,
                    new PendingResult(connection, type, Caller: null, result.SetResult)
                );
                backplane.Local.Enqueue(connection, payload);
            }
        }
        connection.Queue.Flush();
        return await result.Task.ConfigureAwait(false)
            ?? throw new IOException($"Connection '{connection.Id}' disconnected.");
    }

    private Task<CompletionMessage> InvokeRemoteAsync(string connectionId, InvocationMessage call, Type type)
    {
        var invoke = new Notice.Invoke(call.InvocationId!, hub, connectionId, serializer.Serialize(call));
        lock (backplane.Node.Gate)
        {
            var owner = backplane.Mesh.FindOwner(hub, connectionId)
                ?? throw new IOException($"Connection '{connectionId}' does not exist.");
            backplane.Mesh.ThrowIfBacklogFull(owner, backplane.Node.Now);
            return ToCompletionAsync(backplane.Calls.CallAsync(owner, invoke.Call, invoke), owner.Name);
        }

        async Task<CompletionMessage> ToCompletionAsync(Task<Notice.Reply?> reply, string node) =>
            await reply.ConfigureAwait(false) switch
            {
                null => throw new IOException($"Connection '{connectionId}' disconnected: its node {node} is gone."),
                { Failure: { } failure } => throw new IOException(failure),
                { Completion: { } completion } => Parse(completion, type),
                _ => throw new HubException("Connection disconnected."),
            };
    }

    private CompletionMessage Parse(Payload completion, Type type)
    {
        var bytes = new ReadOnlySequence<byte>(completion.Bytes);
        Exception? cause = null;
        try
        {
            if (
                serializer.ProtocolOf(completion).TryParseMessage(ref bytes, new ResultBinder(type), out var message)
                && message is CompletionMessage parsed
            )
                return parsed;
        }
        catch (Exception failure)
        {
            cause = failure; // Each hub protocol throws its own exception types.
        }
        throw new HubException($"Client result wasn't deserializable to {type.Name}.", cause);
    }

    private sealed class ResultBinder(Type type) : IInvocationBinder
    {
        public Type GetReturnType(string invocationId) => type;

        public IReadOnlyList<Type> GetParameterTypes(string methodName) => [];

        public Type GetStreamItemType(string streamId) => type;
    }
}
