using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>Applies the notices that another node has sent. Callers must hold <see cref="NodeContext.Gate"/>.</summary>
internal sealed class NoticeHandler(NodeContext node, Mesh mesh, LocalClients local, RemoteCalls calls)
{
    public void Apply(Peer from, Notice notice)
    {
        switch (notice)
        {
            case Notice.Send message:
                local.Deliver(message);
                break;
            case Notice.Connected n:
                from.Table[n.Hub].Add(new Connection(n.Hub, n.Connection, n.User));
                break;
            case Notice.Disconnected n when from.Table[n.Hub].Find(n.Connection) is { } connection:
                from.Table[n.Hub].Remove(connection);
                break;
            case Notice.GroupChanged n when from.Table[n.Hub].Find(n.Connection) is { } connection:
                from.Table[n.Hub].SetGroup(connection, n.Group, n.IsMember);
                break;
            case Notice.SetGroup n:
                var localConnection = local.Table[n.Hub].Find(n.Connection);
                _ = ReplyAfterAsync(
                    localConnection is null
                        ? Task.CompletedTask
                        : local.SetGroupAsync(localConnection, n.Group, n.IsMember),
                    from,
                    n.Call
                );
                break;
            case Notice.Close n:
                _ = ReplyAfterAsync(local.CloseAsync(n.Target, n.Reason), from, n.Call);
                break;
            case Notice.Invoke n:
                Invoke(from, n);
                break;
            case Notice.Cancel n:
                local.Results.Take(n.Call);
                break;
            case Notice.Reply n:
                calls.Complete(n);
                break;
        }
    }

    private async Task ReplyAfterAsync(Task done, Peer caller, string call)
    {
        await done.ConfigureAwait(false);
        Post(caller, new Notice.Reply(call));
    }

    private void Invoke(Peer caller, Notice.Invoke invoke)
    {
        if (local.Table[invoke.Hub].Find(invoke.Connection) is not { Queue: { } queue } connection)
        {
            Post(caller, new Notice.Reply(invoke.Call));
        }
        else if (Payload.Find(queue.ProtocolName, invoke.Payloads) is not { } payload)
        {
            var failure =
                $"The client uses the hub protocol '{queue.ProtocolName}', which the calling node lacks. "
                + "Add the same protocols on all nodes.";
            Post(caller, new Notice.Reply(invoke.Call, Failure: failure));
        }
        else
        {
            local.Results.Add(invoke.Call, new PendingResult(connection, typeof(RawResult), caller, Forward));
            if (local.Enqueue(connection, payload))
                local.Flusher.Add(queue);

            void Forward(CompletionMessage? result) => Post(caller, CreateReply(invoke.Call, queue.Protocol, result));
        }
    }

    private Notice.Reply CreateReply(string call, IHubProtocol protocol, CompletionMessage? result)
    {
        if (result is null)
            return new(call);
        var bytes = protocol.GetMessageBytes(result);
        if (bytes.Length <= node.Options.MaxMessageBytes)
            return new(call, new Payload(protocol.Name, bytes));
        return new(
            call,
            Failure: $"The client's result has {bytes.Length} bytes, more than {nameof(node.Options.MaxMessageBytes)}."
        );
    }

    private void Post(Peer caller, Notice.Reply reply)
    {
        lock (node.Gate)
            mesh.Post(caller, reply);
    }
}
