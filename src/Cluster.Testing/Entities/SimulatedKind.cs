using System.Text;
using ActorCluster.Entities;
using Akka.Persistence.Query;

namespace ActorCluster.Testing;

/// <summary>The entities of one kind of <see cref="TestEntities"/>. Each call has ended when it returns.</summary>
internal sealed class SimulatedKind<TState, TCommand, TEvent>(
    EntitySimulation simulation,
    EntityKind<TState, TCommand, TEvent> kind
) : IEntities<TState, TCommand, TEvent>
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    private readonly Comparer<string> _asStored = Comparer<string>.Create(
        (one, other) => Encoding.UTF8.GetBytes(one).SequenceCompareTo(Encoding.UTF8.GetBytes(other))
    );

    public Task<EntityReply> SendAsync(
        string id,
        TCommand command,
        string? user = null,
        Guid? once = null,
        CancellationToken cancel = default
    )
    {
        cancel.ThrowIfCancellationRequested();
        var entity = EntityOf(id);
        var written = EntityApi.WriteCommand(kind, command, user, once);
        var plain = new PlainRun<TState, TCommand, TEvent>(kind, entity);
        if (plain.IsNeeded)
            plain.CheckDecision(written, new(id, user, DateTimeOffset.FromUnixTimeMilliseconds(simulation.NowUnixMs)));
        var result = simulation.Send(entity, written, user, once);
        if (plain.IsNeeded)
            plain.CheckState();
        return Task.FromResult(new EntityReply(result.Seq, result.Rejection));
    }

    public Task<EntityView<TState>> GetAsync(string id, CancellationToken cancel = default)
    {
        cancel.ThrowIfCancellationRequested();
        var result = EntityOf(id).Memory.Query(withState: true);
        return Task.FromResult(
            new EntityView<TState>(kind.ReadState(result.State!), result.Seq) { IsDeleted = result.IsDeleted }
        );
    }

    public IAsyncEnumerable<EntityEntry<TEvent>> ListenAsync(
        string id,
        long after = 0,
        CancellationToken cancel = default
    )
    {
        ArgumentOutOfRangeException.ThrowIfNegative(after);
        cancel.ThrowIfCancellationRequested();
        var entity = EntityOf(id);
        var events = entity.IsDeleted ? [] : entity.Events.ToList();
        return events
            .Select((stored, i) => kind.EntryOf<TEvent>(entity.Key, stored.ToItem(i + 1)))
            .Where(entry => entry.Seq > after)
            .ToAsyncEnumerable();
    }

    public EntityEntry<TEvent>? Read(EventEnvelope envelope) =>
        throw new NotSupportedException("TestEntities has no Akka.Persistence.Query. Use TestCluster for that.");

    public Task<IReadOnlyList<string>> FindAsync(
        string key,
        string? after = null,
        int limit = 50,
        CancellationToken cancel = default
    )
    {
        EntityApi.ValidateLookUp(kind, key, after, limit);
        cancel.ThrowIfCancellationRequested();
        var ids = simulation.WithKey(key).Where(entity => entity.Kind == kind).Select(entity => kind.IdOf(entity.Key));
        return Task.FromResult<IReadOnlyList<string>>([
            .. ids.Where(id => _asStored.Compare(id, after ?? "") > 0).Order(_asStored).Take(limit),
        ]);
    }

    public Task DeleteAsync(string id, CancellationToken cancel = default) =>
        cancel.IsCancellationRequested
            ? Task.FromCanceled(cancel)
            : Task.FromResult(simulation.Send(EntityOf(id), NamedJson.Deletion, user: null, once: null));

    private SimulatedEntity EntityOf(string id) => simulation.EntityOf(kind, id);
}
