using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// One of the application's entities. The server's <c>IEntityPolicy</c> decides who may use it. Thread-safe.
/// </summary>
/// <remarks>
/// A client has up to 120 calls in flight, and a call that is retried keeps its place. Entities get at most 96 places,
/// and one entity 64, or 8 while one of its calls is retried. So several failing entities, a failing room or the rate
/// limit can hold up calls to other entities. Streams and token renewals have 8 further places. A connected client does
/// not limit the calls that wait, so await your calls. On a slow link, replies can wait behind the events of streams
/// that catch up, so follow from the sequence number of the state where you can.
/// </remarks>
public sealed class ClientEntity
{
    private readonly CommandSender _sender;
    private readonly ClientDriver _driver;
    private readonly CommandFields _address;

    internal ClientEntity(CommandSender sender, ClientDriver driver, string kind, string id)
    {
        _sender = sender;
        _driver = driver;
        _address = new CommandFields { Kind = kind, Entity = id };
    }

    /// <summary>
    /// Sends a command, which takes effect exactly once, even across reconnects. Entity commands are not ordered, so
    /// await a command before you send one that depends on it.
    /// </summary>
    /// <param name="name">The name in the command's <c>JsonDerivedType</c> attribute.</param>
    /// <param name="data">The command's properties; at most 32 KB and 16 levels deep.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The sequence number of the command's last event, which is stored durably. If the command produced no event, the
    /// sequence number of the entity's newest event.
    /// </returns>
    /// <exception cref="CommandRefusedException">
    /// The server rejected the command. With <see cref="ErrorCodes.Rejected"/>, the message is the reason that the
    /// entity's rules gave.
    /// </exception>
    public async Task<long> SendAsync(string name, JsonElement? data = null, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        var fields = _address with { Name = name, Data = data };
        return (await _sender.SendAsync(CommandKind.EntityCommand, "", fields, cancel).ConfigureAwait(false)).Seq;
    }

    /// <summary>
    /// Returns the entity's state, which reflects every command that was acknowledged before this call.
    /// </summary>
    /// <exception cref="CommandRefusedException">The user may not watch the entity, or it cannot be loaded.</exception>
    public Task<EntityState> GetAsync(CancellationToken cancel = default) =>
        _sender.SendForResultAsync<EntityState>(CommandKind.EntityState, "", _address, cancel);

    /// <summary>
    /// Subscribes to the entity, and delivers its events in order and once each, even across reconnects. The task runs
    /// until it is cancelled or fails.
    /// </summary>
    /// <remarks>
    /// The handlers run like the event handlers of <see cref="ClusterClient"/>: a handler that throws ends the client.
    /// </remarks>
    /// <param name="after">The sequence number of the last event that the caller has; 0 for all events.</param>
    /// <param name="onEvent">Called with each event.</param>
    /// <param name="onRewound">
    /// Called when the server's database has lost its newest events, after a restore or a database fail-over. Discard
    /// the events after the sequence number that the callback receives.
    /// </param>
    /// <param name="cancel">Ends the subscription.</param>
    /// <exception cref="CommandRefusedException">The server has denied or ended the stream.</exception>
    /// <exception cref="ClusterClientException">The client has ended.</exception>
    public async Task FollowAsync(
        long after,
        Action<EntityEvent> onEvent,
        Action<long>? onRewound = null,
        CancellationToken cancel = default
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegative(after);
        ArgumentNullException.ThrowIfNull(onEvent);
        cancel.ThrowIfCancellationRequested();
        var subscription = new EntitySubscription(_address, after, onEvent, onRewound, cancel);
        _driver.Subscribe(subscription);
        try
        {
            await subscription.Task.WaitAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _driver.Unsubscribe(subscription);
        }
    }
}

/// <summary>An entity's state.</summary>
/// <param name="State">The state, serialized with the server's <c>EntityOptions.Json</c>.</param>
/// <param name="Seq">
/// The sequence number of the entity's newest event, or 0 if it has none. Pass it to
/// <see cref="ClientEntity.FollowAsync"/> to receive the later changes.
/// </param>
public sealed record EntityState(JsonElement State, long Seq);

/// <summary>A committed event of an entity.</summary>
/// <param name="Seq">The event's sequence number. The numbers start at 1 and have no gaps.</param>
/// <param name="At">The time at which the entity produced the event.</param>
/// <param name="User">The user whose command caused the event; null for none.</param>
/// <param name="Name">The name in the event's <c>JsonDerivedType</c> attribute.</param>
/// <param name="Data">The event's properties.</param>
public sealed record EntityEvent(long Seq, DateTimeOffset At, string? User, string Name, JsonElement Data);
