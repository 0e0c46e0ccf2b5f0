using System.Net.WebSockets;

namespace ActorCluster.Gateway;

/// <summary>Reads a connection's frames, one after another, and hands its commands on.</summary>
internal sealed class SessionReader(GatewaySession session, WebSocket socket)
{
    private int _badFrames;

    /// <summary>Null if the client closes, or if its first frame is rejected, which closes the connection.</summary>
    public async Task<ClientFrame.Hello?> ReadHelloAsync()
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(session.Closed);
        limit.CancelAfter(GatewayLimits.HelloWithin);
        var received = await FrameReader.ReadAsync(socket, GatewayLimits.HelloBytes, limit.Token).ConfigureAwait(false);
        if (Parse(received, GatewayLimits.HelloBytes) is not { } frame)
            return null;
        if (FaultOfHello(frame) is not var (code, message))
            return (ClientFrame.Hello)frame;
        Refuse(code, message);
        return null;
    }

    /// <summary>Returns when either side closes.</summary>
    public async Task ReadCommandsAsync()
    {
        var writer = session.Writer;
        var commands = session.Commands;
        while (!writer.IsClosing)
        {
            await writer.UntilRoomyAsync().ConfigureAwait(false);
            var received = await FrameReader
                .ReadAsync(socket, GatewayLimits.FrameBytes, session.Closed)
                .ConfigureAwait(false);
            switch (Parse(received, GatewayLimits.FrameBytes))
            {
                case null:
                case not null when writer.IsClosing:
                    return;
                case ClientFrame.Command asked when session.UnlessForGuest(asked.Name, asked.Room) is { } rejection:
                    commands.Reject(asked, rejection);
                    break;
                case ClientFrame.Command { Name: "renew" } renewal:
                    writer.Send(await session.SignIn.RenewAsync(renewal).ConfigureAwait(false));
                    break;
                case ClientFrame.Command named when session.Names.NeedsDirectory(named):
                    // Nothing else is read meanwhile, which keeps the commands in order.
                    await commands.ResolveAndExecuteAsync(named).ConfigureAwait(false);
                    break;
                case ClientFrame.Command command:
                    commands.Execute(command);
                    break;
                case ClientFrame.BadCommand bad:
                    commands.Reject(bad);
                    break;
                case var other:
                    RejectFrame(
                        other is ClientFrame.Bad unread ? unread.Why : "A second hello; the connection has one already."
                    );
                    break;
            }
        }
    }

    private (string Code, string Message)? FaultOfHello(ClientFrame frame)
    {
        if (frame is not ClientFrame.Hello hello)
            return ("BadFrame", frame is ClientFrame.Bad bad ? bad.Why : "The first frame must be hello.");
        if (hello.Version != 1)
            return ("BadVersion", $"This server speaks version 1, not {hello.Version}; update the client.");
        if (
            hello.Rooms.Length > GatewayLimits.RoomsPerSession
            || hello.Rooms.Any(resumed => session.Names.KeyOf(resumed.Room) is null)
        )
        {
            return (
                "BadFrame",
                $"hello: rooms names more than {GatewayLimits.RoomsPerSession} rooms, "
                    + $"or one whose name is not 1 to {GatewayLimits.RoomNameCharacters} characters."
            );
        }

        var foreign = hello
            .Rooms.Select(resumed => session.UnlessForGuest("join", resumed.Room))
            .FirstOrDefault(why => why is not null);
        return foreign is null ? null : ("BadFrame", $"hello: {foreign.Message}");
    }

    /// <summary>Null when the client closes or has sent too much.</summary>
    private ClientFrame? Parse(ReceivedFrame? received, int max)
    {
        using var frame = received;
        if (frame is null)
            return null;
        if (frame != ReceivedFrame.TooLong)
            return ClientFrame.Parse(frame.Memory);
        Refuse(
            "FrameTooLong",
            $"A frame may have {max} bytes; this one is longer. Split the work into smaller commands."
        );
        return null;
    }

    private void RejectFrame(string why)
    {
        if (++_badFrames < GatewayLimits.BadFrames)
            session.Writer.Send(ServerFrames.Error(0, "BadFrame", why, retry: false));
        else
            Refuse("BadFrame", $"{GatewayLimits.BadFrames} frames were not understood, the last: {why}");
    }

    private void Refuse(string code, string message) => session.Writer.Finish(ServerFrames.Bye(code, message));
}
