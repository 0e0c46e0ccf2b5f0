namespace ActorCluster.Client;

/// <summary>Another member has read a room up to a sequence number. Keep the highest for each user.</summary>
/// <param name="Room">The room's address.</param>
/// <param name="User">The member's id.</param>
/// <param name="Read">The sequence number.</param>
public sealed record MemberReceipt(string Room, string User, long Read);

/// <summary>What an inbox needs of a <see cref="ClusterClient"/>. Its calls fail as those of the client do.</summary>
public sealed class ClientInbox
{
    private readonly CommandSender _sender;
    private readonly EventDispatcher _events;
    private readonly ClientDriver _driver;
    private readonly TimeProvider _time;

    internal ClientInbox(CommandSender sender, EventDispatcher events, ClientDriver driver, TimeProvider time)
    {
        _sender = sender;
        _events = events;
        _driver = driver;
        _time = time;
    }

    /// <summary>Raised from a call of <see cref="ReceiptsAsync"/> until the connection ends.</summary>
    public event Action<MemberReceipt>? ReceiptReceived
    {
        add => _events.ReceiptReceived += value;
        remove => _events.ReceiptReceived -= value;
    }

    /// <summary>
    /// Returns a page of the user's rooms with their last messages. Entries that are <paramref name="known"/> and
    /// unchanged are not transferred again.
    /// </summary>
    public Task<OwnRoomsPage> RoomsAsync(
        IEnumerable<OwnRoom>? known = null,
        long after = 0,
        CancellationToken cancel = default
    ) => new ClientQueries(_sender).RoomsPageAsync(known ?? [], after, cancel, withLast: true);

    /// <summary>Returns how far each member of a room of up to 20 has read. Call it again after a reconnect.</summary>
    public Task<IReadOnlyDictionary<string, long>> ReceiptsAsync(string room, CancellationToken cancel = default) =>
        _sender.SendForResultAsync<IReadOnlyDictionary<string, long>>(
            CommandKind.Receipts,
            Require.Room(room),
            default,
            cancel
        );

    /// <summary>Chooses a room's notices: <c>all</c>, <c>mentions</c>, <c>none</c> or <c>default</c>.</summary>
    public Task SetNotifyAsync(string room, string level, CancellationToken cancel = default) =>
        _sender.SendForSeqAsync(CommandKind.Notify, room, new() { Level = level }, cancel);

    /// <summary>Mutes a room until a time; null ends the mute.</summary>
    public Task MuteAsync(string room, DateTimeOffset? until, CancellationToken cancel = default) =>
        _sender.SendForSeqAsync(CommandKind.Notify, room, new() { Until = until ?? DateTimeOffset.UnixEpoch }, cancel);

    /// <summary>Creates a private room whose members may read the messages from before their join.</summary>
    public Task<long> CreateWithHistoryAsync(
        string room,
        string? title = null,
        string? topic = null,
        CancellationToken cancel = default
    ) =>
        _sender.SendForSeqAsync(
            CommandKind.Create,
            room,
            new()
            {
                Title = title,
                Topic = topic,
                SharedHistory = true,
            },
            cancel
        );

    /// <summary>Deletes a room with all that it holds, as its owner or an admin.</summary>
    public Task<long> DeleteRoomAsync(string room, CancellationToken cancel = default) =>
        _sender.SendForSeqAsync(CommandKind.DeleteRoom, room, default, cancel);

    /// <summary>Loads a user's outbox. It needs no connection.</summary>
    /// <param name="user">The user's id, as the server has it.</param>
    /// <param name="store">The storage, which only one outbox of that user may use at a time.</param>
    /// <param name="cancel">Stops the loading.</param>
    public async Task<ClientOutbox> OpenOutboxAsync(string user, IOutboxStore store, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(user);
        ArgumentNullException.ThrowIfNull(store);
        var list = await OutboxList.LoadAsync(store, user, cancel).ConfigureAwait(false);
        return new ClientOutbox(list, _sender, _driver, _time);
    }
}
