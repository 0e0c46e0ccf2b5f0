using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>Derives the rows that are committed with a turn's events. Thread-safe.</summary>
internal sealed class TurnRows(EntityJournal journal, DeletedEntities deleted)
{
    private readonly KeyTable _keys = new(journal.Store);

    /// <summary>Raised on an entity's actor, with the lane of an effect or outcome that it has committed.</summary>
    public event Action<string>? EffectCommitted;

    public TimerTable Timers { get; } = new(journal.Store);

    /// <summary>Returns a turn's last event, with the statements for its commit.</summary>
    /// <param name="kind">The entity's kind.</param>
    /// <param name="key">The entity's key.</param>
    /// <param name="turn">A turn with events.</param>
    /// <param name="claim">The effect that brought the command; null for none.</param>
    /// <param name="timerDue">The timer's new time, or 0 for none; null if its row is up to date.</param>
    public JsonEvent LastEventOf(EntityKind kind, string key, in JsonTurn turn, EffectClaim? claim, long? timerDue)
    {
        var last = turn.Events[^1];
        if (turn is { Effects.Count: 0, Keys: null } && claim is null && timerDue is null)
            return last;
        var id = EntityKind.PersistenceIdOf(key);
        var sender = EntityKind.Describe(key);
        var seq = turn.Result.Seq;
        List<StoreStatement> statements = [];
        List<string> lanes = [];
        if (claim is not null)
            statements.Add(journal.Effects.Settle(claim, turn.Outcome));
        if (claim is { WantsOutcome: true })
            lanes.Add(EffectAddress.Reverse(claim.Lane));
        foreach (var effect in turn.Effects)
        {
            statements.Add(journal.Effects.Add(sender, effect));
            lanes.Add(EffectAddress.Lane(sender, effect.Receiver));
        }

        if (turn.Keys is { } keys)
            statements.AddRange(_keys.Replace(kind.Name, kind.IdOf(key), seq, keys));
        if (last.Content.IsDeletion)
            statements.AddRange([_keys.ForgetKept(sender), .. deleted.WithTombstone(id, seq)]);
        else if (timerDue is { } due)
            statements.Add(Timers.Set(id, kind.Name, seq, due));
        return last with { ExtraStatements = statements, Lanes = lanes };
    }

    public void OnCommitted(JsonEvent stored)
    {
        foreach (var lane in stored.Lanes)
            EffectCommitted?.Invoke(lane);
    }
}
