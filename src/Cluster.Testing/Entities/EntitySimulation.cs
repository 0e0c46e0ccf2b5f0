using ActorCluster.Entities;
using ActorCluster.UserData;

namespace ActorCluster.Testing;

/// <summary>An effect or, with <c>Outcome</c>, its outcome on the way back.</summary>
internal sealed record SimulatedEffect(SimulatedEntity Sender, NewEffect Stored, StoredOutcome? Outcome = null);

/// <summary>Takes the place of the database, the timers' poller and the effects' dispatcher.</summary>
internal sealed class EntitySimulation(long nowUnixMs)
{
    private readonly Dictionary<string, SimulatedEntity> _entities = new(StringComparer.Ordinal);
    private readonly HashSet<SimulatedEntity> _changed = [];
    private readonly Queue<SimulatedEffect> _waiting = new();
    private readonly CommandIds _ids = new();
    private long _calls;

    public Dictionary<string, EntityKind> Kinds { get; } = new(StringComparer.Ordinal);

    public List<(Effect Shown, SimulatedEffect Cause)> Jobs { get; } = [];

    public List<Effect> Posts { get; } = [];

    public long NowUnixMs { get; private set; } = nowUnixMs;

    public bool HoldsEffects { get; set; }

    public SimulatedEntity EntityOf(EntityKind kind, string id)
    {
        var key = EntityApi.KeyOf(kind, id);
        return _entities.GetValueOrDefault(key) ?? (_entities[key] = new(kind, key));
    }

    public List<SimulatedEntity> WithKey(string key) =>
        [.. _entities.Values.Where(entity => entity.Keys.Contains(key))];

    public JsonResult Send(SimulatedEntity entity, NamedJson command, string? user, Guid? once)
    {
        var id = once is { } key ? CommandIds.Of(key.ToByteArray(bigEndian: true)) : _ids.Next();
        var turn = Decide(entity, id, command, user);
        Run();
        return EntityApi.Checked(entity.Key, turn.Result, turn.Cause);
    }

    public void Erase(string user)
    {
        for (var search = 1; search <= EntityEraser.SearchesMax; search++)
        {
            // A node may delete the entities of one search at the same time, before their effects arrive.
            var turns = WithKey(KeyTable.OwnerKey(user))
                .ToDictionary(entity => entity.Key, entity => Decide(entity, _ids.Next(), NamedJson.Deletion, user));
            Run();
            if (turns.Values.Any(turn => turn.Result.IsDeleted))
                continue;
            foreach (var (key, turn) in turns)
                EntityApi.Checked(key, turn.Result, turn.Cause);
            return;
        }

        throw new EntityException(EntityEraser.Endless, true, false);
    }

    public void EndJob(Effect job, StoredOutcome outcome)
    {
        // Two entities may have queued equal jobs, so the same object is preferred.
        var index = Math.Max(
            Jobs.FindIndex(open => ReferenceEquals(open.Shown, job)),
            Jobs.FindIndex(open => open.Shown == job)
        );
        if (index < 0)
            throw new ArgumentException("No such job is queued. Pass an item of Jobs.", nameof(job));
        Answer(Jobs[index].Cause, outcome);
        Jobs.RemoveAt(index);
        Run();
    }

    public void Run() => RunUntil(NowUnixMs);

    /// <summary>Delivers effects and fires timers until nothing is left to do by the given time.</summary>
    public void RunUntil(long endUnixMs)
    {
        // A timer begins a new chain, so entities whose timers and effects call each other need a limit of their own.
        for (var timersNow = 0; ; timersNow++)
        {
            for (; !HoldsEffects && _waiting.TryPeek(out var effect); _waiting.Dequeue())
                Deliver(effect);
            var next = _entities
                .Values.Where(entity => entity.Memory.TimerDue > 0)
                .MinBy(entity => entity.Memory.TimerDue);
            if (next is null || next.Memory.TimerDue > endUnixMs)
                break;
            if (next.Memory.TimerDue > NowUnixMs)
                timersNow = 0;
            if (timersNow > EffectChain.LengthMax + _entities.Count)
                throw new EntityException(EffectChain.TooLong, true, false);
            NowUnixMs = Math.Max(NowUnixMs, next.Memory.TimerDue);
            FireTimers(next);
        }

        NowUnixMs = endUnixMs;
        foreach (var entity in _changed.ToList().Where(_changed.Remove))
            entity.Reload(NowUnixMs);
    }

    private JsonTurn Decide(SimulatedEntity entity, CommandId id, NamedJson command, string? user)
    {
        var turn = entity.Memory.Handle(new JsonCall(entity.Key, ++_calls, id, command, user), NowUnixMs);
        Store(entity, turn);
        return turn;
    }

    private void FireTimers(SimulatedEntity entity)
    {
        var timers = new TimerRun(entity.Memory);
        while (timers.IsDue(NowUnixMs))
        {
            if (timers.Fire(NowUnixMs, turn => Store(entity, turn)) is { } error)
                throw new EntityException(
                    $"The timer of entity {EntityKind.Describe(entity.Key)} failed: {error}",
                    true,
                    false
                );
        }
    }

    private void Store(SimulatedEntity entity, JsonTurn turn)
    {
        entity.Store(turn);
        _changed.Add(entity);
        foreach (var effect in turn.Effects)
            _waiting.Enqueue(new(entity, effect with { Body = EffectBody.Read(effect.Body.ToBytes()) }));
    }

    private void Answer(SimulatedEffect effect, StoredOutcome outcome)
    {
        if (effect.Stored.Body.WantsOutcome)
            _waiting.Enqueue(effect with { Outcome = StoredOutcome.Read(outcome.ToBytes()) });
    }

    private void Deliver(SimulatedEffect effect)
    {
        var (receiver, body) = effect.Stored;
        try
        {
            if (effect.Outcome is null)
                HandOver(effect);
            else if (
                !effect.Sender.IsDeleted && effect.Sender.Kind.CommandFor(receiver, body, effect.Outcome) is { } command
            )
                Send(effect, effect.Sender, command, user: null);
        }
        catch (InvalidDataException cause)
        {
            var what = effect.Outcome is null ? "The effect" : "The outcome of the effect";
            var sender = EntityKind.Describe(effect.Sender.Key);
            throw new EntityException(
                $"{what} from {sender} to {receiver} would be stuck: {cause.Message}",
                true,
                false,
                cause.InnerException
            );
        }
    }

    private void HandOver(SimulatedEffect effect)
    {
        var (receiver, body) = effect.Stored;
        if (effect.Stored.Chain.IsTooLong)
            throw new InvalidDataException(EffectChain.TooLong);
        switch (EffectAddress.GroupOf(receiver))
        {
            case EffectAddress.Jobs:
                Jobs.Add((effect.Sender.Kind.Effects.Read(receiver, body), effect));
                break;
            case EffectAddress.Rooms:
                Posts.Add(effect.Sender.Kind.Effects.Read(receiver, body));
                Answer(effect, new());
                break;
            case var name:
                var kind = Kinds.GetValueOrDefault(name)
                    ?? throw new InvalidDataException($"The kind '{name}' was not added.");
                Send(effect, EntityOf(kind, EffectAddress.NameOf(receiver)), body.Command!.Value, body.User);
                break;
        }
    }

    private void Send(SimulatedEffect effect, SimulatedEntity to, NamedJson command, string? user)
    {
        FireTimers(to);
        var claim = new EffectClaim("", 0, Guid.NewGuid(), WantsOutcome: false, effect.Stored.Chain);
        var turn = to.Memory.Handle(
            new JsonCall(to.Key, ++_calls, claim.CommandId, command, user) { Effect = claim },
            NowUnixMs
        );
        if (turn.Result.ErrorFor(effect.Stored.Body, effect.Sender.IsDeleted) is { } error)
            throw new InvalidDataException(error, turn.Cause);
        // As on a node, the outcome precedes the receiver's own effects.
        if (effect.Outcome is null)
            Answer(effect, turn.Outcome);
        Store(to, turn);
    }
}
