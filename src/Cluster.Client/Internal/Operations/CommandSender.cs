namespace ActorCluster.Client;

/// <summary>
/// Serializes a command, submits it to the <see cref="ClientDriver"/>, and waits for the reply. It applies
/// <see cref="ClusterClientOptions.CommandTimeout"/>, and turns a rejection into a
/// <see cref="CommandRefusedException"/>.
/// </summary>
internal sealed class CommandSender(ClientDriver driver, ClusterClientOptions options)
{
    /// <summary>
    /// Sends a command and returns its successful reply. <paramref name="room"/> is empty if the command needs no room.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// Thrown synchronously if a field cannot be serialized. The task fails with this exception if the command exceeds
    /// the frame size limit.
    /// </exception>
    public Task<CommandReply> SendAsync(
        CommandKind kind,
        string room,
        CommandFields fields,
        CancellationToken cancel
    ) => SubmitAndWaitAsync(PendingCommand.Of(kind, room, fields), cancel);

    /// <summary>
    /// Sends a command to a room and returns the sequence number in the reply. All errors, including an empty room
    /// address, fail the task.
    /// </summary>
    public async Task<long> SendForSeqAsync(
        CommandKind kind,
        string room,
        CommandFields fields,
        CancellationToken cancel
    ) => (await SendAsync(kind, Require.Room(room), fields, cancel).ConfigureAwait(false)).Seq;

    /// <summary>
    /// Sends a command and returns its result. <typeparamref name="T"/> must match the type that
    /// <see cref="ServerFrame.ToResult"/> returns for the kind. All errors fail the task.
    /// </summary>
    public async Task<T> SendForResultAsync<T>(
        CommandKind kind,
        string room,
        CommandFields fields,
        CancellationToken cancel
    ) => (T)(await SendAsync(kind, room, fields, cancel).ConfigureAwait(false)).Result!;

    /// <summary>
    /// Sends a new access token, and returns the time until it expires, or null if it does not expire.
    /// </summary>
    public Task<TimeSpan?> RenewTokenAsync(string token, CancellationToken cancel) =>
        SendForResultAsync<TimeSpan?>(CommandKind.Renew, "", new() { AccessToken = token }, cancel);

    private async Task<CommandReply> SubmitAndWaitAsync(PendingCommand command, CancellationToken cancel)
    {
        driver.Submit(command);
        CommandReply reply;
        try
        {
            reply = await command.Task.WaitAsync(options.CommandTimeout, options.Time, cancel).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            command.IsAbandoned = true;
            throw new TimeoutException(
                $"No reply to '{command.Kind}' within the CommandTimeout of {options.CommandTimeout}; "
                    + "it may still take effect."
            );
        }
        catch (OperationCanceledException)
        {
            command.IsAbandoned = true;
            throw;
        }
        if (reply.Code is not null)
            throw new CommandRefusedException(reply.Code, reply.Message ?? "")
            {
                Starts = reply.Result as DateTimeOffset?,
            };
        return reply;
    }
}
