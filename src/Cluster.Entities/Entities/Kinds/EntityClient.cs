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
        var written = EntityApi.WriteCommand(_kind, command, user, once);
        var commandId = once is { } given ? CommandIds.Of(given.ToByteArray(bigEndian: true)) : _ids.Next();
        return SendAsync(
            new JsonCall(key, _calls.NextNumber(), commandId, written, user) { HasPrivateId = once is null },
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
        if (!_kind.Has(key) || envelope.Event is JsonEvent { Content.IsDeletion: true })
            return null;
        return envelope.Event is JsonEvent stored
            ? EntryOf(key, stored.ToItem(envelope.SequenceNr))
            : throw Failure(key, JournalEvent.UnknownRowError(envelope.Event), isCommand: false);
    }

    public async Task<IReadOnlyList<string>> FindAsync(
        string key,
        string? after = null,
        int limit = 50,
        CancellationToken cancel = default
    )
    {
        EntityApi.ValidateLookUp(_kind, key, after, limit);
        try
        {
            return await kinds.IndexOf(_kind).FindAsync(key, after ?? "", limit, cancel).ConfigureAwait(false);
        }
        catch (CallFailedException failure)
        {
            throw new EntityException(failure.Message, mayHaveTakenEffect: false, failure.IsRetryable, failure);
        }
    }

    public Task DeleteAsync(string id, CancellationToken cancel = default)
    {
        var key = KeyOf(id);
        return cancel.IsCancellationRequested
            ? Task.FromCanceled(cancel)
            : ResultAsync(key, kinds.DeleteAsync(key, erasedUser: null), isCommand: true, cancel);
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
            return EntityApi.Checked(key, await reply.WaitAsync(cancel).ConfigureAwait(false));
        }
        catch (CallFailedException failure)
        {
            throw Failure(key, failure, isCommand);
        }
    }

    private string KeyOf(string id) => EntityApi.KeyOf(_kind, id);

    private async Task<EntityReply> SendAsync(JsonCall call, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        var result = await ResultAsync(call.Key, _calls.CallAsync<JsonResult>(call), isCommand: true, cancel)
            .ConfigureAwait(false);
        if (call.HasPrivateId)
            _ids.Release(call.Id);
        return new EntityReply(result.Seq, result.Rejection);
    }

    private async Task<EntityView<TState>> GetByKeyAsync(string key, CancellationToken cancel)
    {
        var reply = JsonQuery.AskAsync(_calls, key, withState: true);
        var result = await ResultAsync(key, reply, isCommand: false, cancel).ConfigureAwait(false);
        try
        {
            return new EntityView<TState>(_kind.ReadState(result.State!), result.Seq) { IsDeleted = result.IsDeleted };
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
            while (await MoveNextAsync().ConfigureAwait(false) && !items.Current.Content.IsDeletion)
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
    /// subscription. A deleted entity is read from its tombstone.
    /// </summary>
    private async Task<long> StartAsync(string key, long after, CancellationToken cancel)
    {
        try
        {
            var bounds = await FanoutReader<JsonItem>
                .RetryAsync(() => kinds.Fanouts.BoundsAsync(key), cancel)
                .ConfigureAwait(false);
            return bounds.IsDeleted ? bounds.Head - 1 : Math.Min(after, bounds.Head);
        }
        catch (CallFailedException failure)
        {
            throw Failure(key, failure, isCommand: false);
        }
    }

    private EntityEntry<TEvent> EntryOf(string key, JsonItem item)
    {
        try
        {
            return _kind.EntryOf<TEvent>(key, item);
        }
        catch (InvalidDataException cause)
        {
            throw Failure(key, cause, isCommand: false);
        }
    }
}
