using System.Runtime.CompilerServices;
using Akka.Persistence.Query;

namespace ActorCluster.Entities;

/// <inheritdoc cref="IEntities{TState, TCommand, TEvent}" />
internal sealed class EntityClient<TState, TCommand, TEvent>(EntityKindsFeature kinds)
    : IEntities<TState, TCommand, TEvent>
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    private readonly EntityKind<TState, TCommand, TEvent> _kind = kinds.Find<EntityKind<TState, TCommand, TEvent>>()
        ?? throw new InvalidOperationException(
            $"No kind of entity has the types {typeof(TState).Name}, {typeof(TCommand).Name} and "
                + $"{typeof(TEvent).Name}. Call WithEntities inside AddAkka."
        );

    private readonly EntityCalls _calls = kinds.Host.Calls;
    private readonly CommandIds _ids = new();

    public Task<EntityReply> SendAsync(
        string id,
        TCommand command,
        string? user = null,
        Guid? once = null,
        CancellationToken cancel = default
    )
    {
        var key = KeyOf(id);
        ArgumentNullException.ThrowIfNull(command);
        if (user is not null)
            EntityLimits.ValidateName(user, nameof(user));
        if (once == Guid.Empty)
            throw new ArgumentException(
                "The empty Guid is not a valid idempotency key. Pass null for none.",
                nameof(once)
            );
        NamedJson written;
        try
        {
            written = _kind.Commands.Write(command).Written;
        }
        catch (InvalidDataException cause)
        {
            throw new ArgumentException(cause.Message, nameof(command), cause);
        }

        var commandId = once is { } given ? CommandIds.Of(given.ToByteArray(bigEndian: true)) : _ids.Next();
        return SendAsync(
            new JsonCall(key, _calls.NextNumber(), commandId, written, user),
            reusesId: once is null,
            cancel
        );
    }

    public Task<EntityView<TState>> GetAsync(string id, CancellationToken cancel = default) =>
        GetByKeyAsync(KeyOf(id), cancel);

    public IAsyncEnumerable<EntityEntry<TEvent>> ListenAsync(
        string id,
        long after = 0,
        CancellationToken cancel = default
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegative(after);
        return ListenByKeyAsync(KeyOf(id), after, cancel);
    }

    public EntityEntry<TEvent>? Read(EventEnvelope envelope)
    {
        ArgumentNullException.ThrowIfNull(envelope);
        var key = EntityKind.KeyOfPersistenceId(envelope.PersistenceId);
        if (!_kind.Has(key))
            return null;
        return envelope.Event is JsonEvent stored
            ? EntryOf(key, stored.ToItem(envelope.SequenceNr))
            : throw Failure(key, JournalEvent.UnknownRowError(envelope.Event), isCommand: false);
    }

    private static EntityException Failure(string key, Exception cause, bool isCommand) =>
        cause is CallFailedException failure
            ? new EntityException(
                failure.Message,
                isCommand && failure.MayHaveTakenEffect,
                failure.IsRetryable,
                failure
            )
            : new EntityException(
                $"Entity {EntityKind.Describe(key)} cannot be read: {cause.Message}",
                mayHaveTakenEffect: false,
                isTransient: false,
                cause
            );

    private static async Task<JsonResult> ResultAsync(
        string key,
        Task<JsonResult> reply,
        bool isCommand,
        CancellationToken cancel
    )
    {
        try
        {
            var result = await reply.WaitAsync(cancel).ConfigureAwait(false);
            return result.Error is null
                ? result
                : throw new EntityException($"Entity {EntityKind.Describe(key)}: {result.Error}", false, false);
        }
        catch (CallFailedException failure)
        {
            throw Failure(key, failure, isCommand);
        }
    }

    private string KeyOf(string id)
    {
        EntityLimits.ValidateName(id, nameof(id));
        return _kind.KeyOf(id);
    }

    private async Task<EntityReply> SendAsync(JsonCall call, bool reusesId, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        var result = await ResultAsync(call.Key, _calls.CallAsync<JsonResult>(call), isCommand: true, cancel)
            .ConfigureAwait(false);
        if (reusesId)
            _ids.Release(call.Id);
        return new EntityReply(result.Seq, result.Rejection);
    }

    private async Task<EntityView<TState>> GetByKeyAsync(string key, CancellationToken cancel)
    {
        var reply = JsonQuery.AskAsync(_calls, key, withState: true);
        var result = await ResultAsync(key, reply, isCommand: false, cancel).ConfigureAwait(false);
        try
        {
            return new EntityView<TState>(_kind.ReadState(result.State!), result.Seq);
        }
        catch (InvalidDataException cause)
        {
            throw Failure(key, cause, isCommand: false);
        }
    }

    private async IAsyncEnumerable<EntityEntry<TEvent>> ListenByKeyAsync(
        string key,
        long after,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        using var reader = new FanoutReader<JsonItem>(
            kinds.Fanouts,
            key,
            await StartAsync(key, after, cancel).ConfigureAwait(false)
        );
        var items = reader.ReadAsync(cancel).GetAsyncEnumerator(cancel);
        await using (items.ConfigureAwait(false))
        {
            while (await MoveNextAsync().ConfigureAwait(false))
                yield return EntryOf(key, items.Current);
        }

        async ValueTask<bool> MoveNextAsync()
        {
            try
            {
                return await items.MoveNextAsync().ConfigureAwait(false);
            }
            catch (Exception cause) when (cause is CallFailedException or InvalidDataException)
            {
                throw Failure(key, cause, isCommand: false);
            }
        }
    }

    /// <summary>
    /// Returns the cursor to start from, which is limited to the entity's newest event because a restore may have
    /// removed later ones. The query also reveals an entity that cannot be loaded, which would never acknowledge a
    /// subscription.
    /// </summary>
    private async Task<long> StartAsync(string key, long after, CancellationToken cancel)
    {
        try
        {
            return Math.Min(after, (await kinds.Fanouts.BoundsAsync(key).WaitAsync(cancel).ConfigureAwait(false)).Head);
        }
        catch (CallFailedException failure)
        {
            return failure.IsRetryable ? after : throw Failure(key, failure, isCommand: false);
        }
    }

    private EntityEntry<TEvent> EntryOf(string key, JsonItem item)
    {
        try
        {
            var at = DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs);
            return new EntityEntry<TEvent>(_kind.IdOf(key), item.Seq, at, item.User, _kind.ReadEvent(item.Content));
        }
        catch (InvalidDataException cause)
        {
            throw Failure(key, cause, isCommand: false);
        }
    }
}
