using System.Threading.Channels;

namespace ActorCluster.Client;

/// <summary>
/// Messages that outlast the process. Each arrives once and in its room's order, or stays in <see cref="Entries"/> with
/// the reason. Calls throw what the store throws, and then change nothing. Thread-safe.
/// </summary>
public sealed class ClientOutbox
{
    private const int EntriesMax = 500;

    /// <summary>A room recognizes a key for a day.</summary>
    private static readonly TimeSpan s_ageMax = TimeSpan.FromHours(23);

    private static readonly TimeSpan s_freshFor = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_retryAfter = TimeSpan.FromSeconds(1);

    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(1);
    private readonly OutboxList _list;
    private readonly CommandSender _sender;
    private readonly ClientDriver _driver;
    private readonly TimeProvider _time;

    internal ClientOutbox(OutboxList list, CommandSender sender, ClientDriver driver, TimeProvider time)
    {
        _list = list;
        _sender = sender;
        _driver = driver;
        _time = time;
    }

    /// <summary>Raised on any thread when <see cref="Entries"/> has changed.</summary>
    /// <remarks>A handler must not throw: the call that has made the change would throw too, but not undo it.</remarks>
    public event Action? Changed;

    /// <summary>The waiting and the rejected messages, the oldest first.</summary>
    public IReadOnlyList<OutboxEntry> Entries => _list.Entries;

    /// <summary>Stores a message for <see cref="RunAsync"/>, and returns its key.</summary>
    /// <exception cref="ClusterClientException">The outbox has 500 entries.</exception>
    public async Task<Guid> SendAsync(OutboxMessage message)
    {
        ArgumentNullException.ThrowIfNull(message);
        _ = ClientFrames.Body(CommandKind.Say, Require.Room(message.Room), message.Fields); // It validates the fields.
        var entry = new OutboxEntry(
            Guid.NewGuid(),
            message with
            {
                Data = message.Data?.Clone(),
                Files = message.Files?.ToList(),
            },
            _time.GetUtcNow()
        )
        {
            Cursor = _driver.ReadSession(session => session.SeenIn(message.Room)),
        };
        await ChangeAsync(all =>
                all.Length < EntriesMax
                    ? all.Append(entry)
                    : throw new ClusterClientException(
                        ErrorCodes.TooManyWaiting,
                        $"The outbox has {EntriesMax} messages."
                    )
            )
            .ConfigureAwait(false);
        return entry.Key;
    }

    /// <summary>Lets a rejected message wait again.</summary>
    /// <remarks>
    /// If the outbox knows no item of its room, the message goes to whichever room has that name now.
    /// </remarks>
    public Task RetryAsync(Guid key) =>
        ChangeAsync(key, entry =>
            entry.Code is null ? entry : new(key, entry.Message, _time.GetUtcNow()) { Cursor = entry.Cursor }
        );

    /// <summary>Removes a message. One that is on its way may still arrive.</summary>
    public Task DiscardAsync(Guid key) => ChangeAsync(all => all.Where(entry => entry.Key != key));

    /// <summary>
    /// Connects the client, and sends messages until it is cancelled, the store fails or a message finds the client
    /// ended. Make one call at a time.
    /// </summary>
    /// <exception cref="ClusterClientException">The client has ended, or has signed in as another user.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        await _driver.ConnectAsync(cancel).ConfigureAwait(false);
        if (_driver.ReadSession(static session => session.User) != _list.User)
            throw new ClusterClientException(
                ErrorCodes.OtherUser,
                "This outbox belongs to another user than the one who has signed in."
            );

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        Dictionary<string, Task> running = [];
        try
        {
            while (true)
            {
                // The empty name, which no room has, stands for the wait for a change.
                if (!running.ContainsKey(""))
                    running[""] = _wakeUps.Reader.ReadAsync(stop.Token).AsTask();
                foreach (
                    var entry in Entries.Where(entry => entry.Code is null && !running.ContainsKey(entry.Message.Room))
                )
                    running[entry.Message.Room] = AttemptAsync(entry, stop.Token);
                var ended = await Task.WhenAny(running.Values).ConfigureAwait(false);
                await ended.ConfigureAwait(false);
                running.Remove(running.First(one => one.Value == ended).Key);
            }
        }
        finally
        {
            await stop.CancelAsync().ConfigureAwait(false);
            await Task.WhenAll(running.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task AttemptAsync(OutboxEntry entry, CancellationToken cancel)
    {
        // The client would keep the message, which could then be neither discarded nor outdated.
        if (_driver.ReadSession(static session => session.IsReconnecting))
        {
            await Task.Delay(s_retryAfter, _time, cancel).ConfigureAwait(false);
            return;
        }

        try
        {
            if (_time.GetUtcNow() - entry.At > s_ageMax)
                throw new CommandRefusedException(ErrorCodes.Outdated, "The message has waited for 23 hours.");
            if (entry.IsRepeatable is false)
                throw new CommandRefusedException(ErrorCodes.ClientReset, "The message may have arrived.");
            if (entry.IsRepeatable is null)
                await ChangeAsync(entry.Key, current => current with { IsRepeatable = true }).ConfigureAwait(false);
            var fields = entry.FieldsFor(_time.GetUtcNow() - entry.At > s_freshFor) with
            {
                OutboxKey = $"{entry.Key:N}",
            };
            await _sender.SendAsync(CommandKind.Say, entry.Message.Room, fields, cancel).ConfigureAwait(false);
            await DiscardAsync(entry.Key).ConfigureAwait(false);
        }
        catch (Exception refused) when (refused is CommandRefusedException or ArgumentException)
        {
            var code = (refused as CommandRefusedException)?.Code ?? ErrorCodes.BadCommand;
            await ChangeAsync(entry.Key, current => current with { Code = code, Reason = refused.Message })
                .ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause
                    is TimeoutException
                        or ClientResetException
                        or ClusterClientException { Code: ErrorCodes.TooManyWaiting }
            )
        {
            // The outcome is unknown, so the entry keeps its place.
            await Task.Delay(s_retryAfter, _time, cancel).ConfigureAwait(false);
        }
    }

    private Task ChangeAsync(Guid key, Func<OutboxEntry, OutboxEntry> change) =>
        ChangeAsync(all => all.Select(entry => entry.Key == key ? change(entry) : entry));

    private async Task ChangeAsync(Func<OutboxEntry[], IEnumerable<OutboxEntry>> change)
    {
        await _list.ChangeAsync(change).ConfigureAwait(false);
        _wakeUps.Writer.TryWrite(true);
        Changed?.Invoke();
    }
}
