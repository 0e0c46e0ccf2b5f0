using System.Net.WebSockets;

namespace ActorCluster.Gateway;

/// <summary>
/// Reads a connection's frames one at a time, and passes its commands to <see cref="SessionCommands"/>.
/// </summary>
internal sealed class SessionReader(GatewaySession session, WebSocket socket)
{
    /// <summary>A command of up to this size is not counted while it waits.</summary>
    private const int SmallFrameBytes = 512;

    private int _badFrames;

    /// <summary>
    /// Reads the hello frame. Returns null if the client closes, or if the frame is rejected, which closes the
    /// connection.
    /// </summary>
    public async Task<ClientFrame.Hello?> ReadHelloAsync()
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(session.Closed);
        timeout.CancelAfter(GatewayLimits.HelloTimeout);
        var received = await FrameReader
            .ReadAsync(socket, GatewayLimits.HelloBytes, session.Buffers, timeout.Token)
            .ConfigureAwait(false);
        if (Parse(received, GatewayLimits.HelloBytes) is not { } frame)
            return null;
        if (ValidateHello(frame) is not var (code, message))
            return (ClientFrame.Hello)frame;
        CloseWithError(code, message);
        return null;
    }

    /// <summary>Reads and starts commands until either side closes the connection.</summary>
    public async Task ReadCommandsAsync()
    {
        var writer = session.Writer;
        var commands = session.Commands;
        while (!writer.IsClosing)
        {
            if (writer.WaitForCapacityAsync() is { IsCompletedSuccessfully: false } capacity)
                await session.Buffers.HoldAsync(GatewayLimits.ServerInputBytes, capacity).ConfigureAwait(false);
            var received = await FrameReader
                .ReadAsync(socket, GatewayLimits.FrameBytes, session.Buffers, session.Closed)
                .ConfigureAwait(false);
            var frame = Parse(received, GatewayLimits.FrameBytes);
            if (frame is ClientFrame.Command any)
                session.Silence.Observe(any);
            switch (frame)
            {
                case null:
                case not null when writer.IsClosing:
                    return;
                case ClientFrame.Command guestCommand
                    when session.CheckGuestAccess(guestCommand.Name, guestCommand.Room) is { } rejection:
                    commands.Reject(guestCommand, rejection);
                    break;
                case ClientFrame.Command { Name: CommandNames.Renew } renewal:
                    writer.Send(await session.SignIn.RenewAsync(renewal).ConfigureAwait(false));
                    break;
                case ClientFrame.Command unresolved when session.Names.NeedsLookup(unresolved):
                    // No further frame is read during the lookup, which keeps the commands in order.
                    await commands.ResolveAndExecuteAsync(unresolved).ConfigureAwait(false);
                    break;
                case ClientFrame.Command command:
                    commands.Execute(command);
                    break;
                case ClientFrame.BadCommand bad:
                    commands.Reject(bad);
                    break;
                case var other:
                    RejectFrame(
                        other is ClientFrame.Malformed malformed
                            ? malformed.Reason
                            : "This connection has already sent a hello."
                    );
                    break;
            }
        }
    }

    private (string Code, string Message)? ValidateHello(ClientFrame frame)
    {
        if (frame is not ClientFrame.Hello hello)
            return ("BadFrame", frame is ClientFrame.Malformed bad ? bad.Reason : "The first frame must be hello.");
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

        var guestRejection = hello
            .Rooms.Select(resumed => session.CheckGuestAccess(CommandNames.Join, resumed.Room))
            .FirstOrDefault(reason => reason is not null);
        return guestRejection is null ? null : ("BadFrame", $"hello: {guestRejection.Message}");
    }

    /// <summary>
    /// Parses and disposes a frame. Returns null if the client has closed, or if the frame is too long, which closes
    /// the connection.
    /// </summary>
    private ClientFrame? Parse(ReceivedFrame? received, int max)
    {
        using var frame = received;
        if (frame is null)
            return null;
        if (frame != ReceivedFrame.TooLong)
        {
            var parsed = ClientFrame.Parse(frame.Memory);
            return frame.Memory.Length > SmallFrameBytes && parsed is ClientFrame.Command large
                ? large with
                {
                    HeldBytes = 2 * frame.Memory.Length,
                }
                : parsed;
        }

        CloseWithError(
            "FrameTooLong",
            $"A frame may have {max} bytes; this one is longer. Split the work into smaller commands."
        );
        return null;
    }

    private void RejectFrame(string reason)
    {
        if (++_badFrames < GatewayLimits.BadFrames)
            session.Writer.Send(ServerFrames.Error(0, "BadFrame", reason, retry: false));
        else
            CloseWithError("BadFrame", $"{GatewayLimits.BadFrames} frames were not understood, the last: {reason}");
    }

    private void CloseWithError(string code, string message) => session.Writer.Finish(ServerFrames.Bye(code, message));
}
