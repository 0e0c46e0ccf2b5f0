using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>One of the application's entities. The server's <c>IEntityPolicy</c> decides who may use it. Thread-safe.</summary>
public sealed class ClientEntity
{
    private readonly ClusterClient _client;
    private readonly ClientDriver _driver;
    private readonly CommandFields _address;

    internal ClientEntity(ClusterClient client, ClientDriver driver, string kind, string id)
    {
        _client = client;
        _driver = driver;
        _address = new CommandFields { Kind = kind, Entity = id };
    }

    /// <summary>Sends a command, which takes effect once through any reconnect. Await it before one that must come after it.</summary>
    /// <param name="name">The name in the command's <c>JsonDerivedType</c>.</param>
    /// <param name="data">Its properties; at most 32 KB and 16 levels.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>The sequence number of its last event, which is on stable storage; without events, that of the newest one.</returns>
    /// <exception cref="CommandRefusedException">With <see cref="ErrorCodes.Rejected"/>, the message is the reason of the rules.</exception>
    public async Task<long> SendAsync(string name, JsonElement? data = null, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        var fields = _address with { Name = name, Data = data };
        return (await _client.RunAsync(CommandKind.EntityCommand, "", fields, cancel).ConfigureAwait(false)).Seq;
    }

    /// <summary>The state, with every command that was acknowledged before this call.</summary>
    /// <exception cref="CommandRefusedException">The user may not watch the entity, or it cannot be loaded.</exception>
    public async Task<EntityState> GetAsync(CancellationToken cancel = default) =>
        (EntityState)
            (await _client.RunAsync(CommandKind.EntityState, "", _address, cancel).ConfigureAwait(false)).Found!;

    /// <summary>Delivers the events in order and each once, through any reconnect, until it is cancelled or fails.</summary>
    /// <remarks>The handlers run as those of <see cref="ClusterClient"/>'s events do: one that throws ends the client.</remarks>
    /// <param name="after">The sequence number of the last event that the caller has; 0 for all events.</param>
    /// <param name="onEvent">Gets each event.</param>
    /// <param name="onRewound">The server's database went back: drop the events after this sequence number.</param>
    /// <param name="cancel">Ends it.</param>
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
        var followed = new FollowedEntity(_address, after, onEvent, onRewound, cancel);
        _driver.Follow(followed);
        try
        {
            await followed.Task.WaitAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _driver.Unfollow(followed);
        }
    }
}

/// <summary>An entity's state.</summary>
/// <param name="State">As the server's <c>EntityOptions.Json</c> writes it.</param>
/// <param name="Seq">The sequence number of its newest event, after which a stream goes on; 0 for none.</param>
public sealed record EntityState(JsonElement State, long Seq);

/// <summary>A committed event of an entity.</summary>
/// <param name="Seq">Its sequence number, without gaps from 1.</param>
/// <param name="At">When it was decided.</param>
/// <param name="User">The user whose command caused it; null for none.</param>
/// <param name="Name">The name in its <c>JsonDerivedType</c>.</param>
/// <param name="Data">Its properties.</param>
public sealed record EntityEvent(long Seq, DateTimeOffset At, string? User, string Name, JsonElement Data);
