using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Persistence;

namespace ActorCluster.Effects;

/// <summary>Makes single attempts to hand an effect or an outcome to its receiver. Thread-safe.</summary>
internal sealed class EffectHandover(EntityKindsFeature kinds, IRoomEffects? rooms, Task<JobIntake> jobs)
{
    private readonly StoredEntities _stored = new(kinds.Journal);
    private readonly EntityJournal _journal = kinds.Host.Setup.Journal;

    /// <summary>
    /// Returns the outcome with which the caller must end the effect. Returns null if the receiver's own commit has
    /// ended it, or if it is the outcome of a job that has not ended. A rejection changes nothing in the receiver, so
    /// it may be decided again until the caller has stored it. <see cref="IRoomEffects.Pending"/> ends nothing.
    /// </summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    /// <exception cref="InvalidDataException">The receiver or the sender's rules cannot handle it.</exception>
    public Task<StoredOutcome?> AttemptAsync(WaitingEffect effect)
    {
        if (effect.OutcomeBytes is { } outcome)
            return AnswerAsync(effect, StoredOutcome.Read(outcome));
        if (effect.Place.Chain.IsTooLong)
            throw new InvalidDataException(EffectChain.TooLong);
        return EffectAddress.GroupOf(effect.Receiver) switch
        {
            EffectAddress.Jobs => QueueJobAsync(effect),
            EffectAddress.Rooms => rooms?.PostAsync(effect)
                ?? throw new InvalidDataException(
                    "No running node has chat rooms. Add the package ActorCluster.Core, and call WithChatRooms()."
                ),
            _ => SendAsync(effect, effect.Body.CommandFor(KindOf(effect.Receiver).Commands), effect.Body.User),
        };
    }

    private static StoredOutcome? OutcomeOf(Job? job) =>
        job switch
        {
            null => throw new InvalidDataException("The job's row is gone, so its result is unknown."),
            { HasEnded: false } => null,
            { State: JobState.Done } => new(Result: job.Result),
            { State: JobState.Failed, Error.Length: > 0 } => new(EntityLimits.Shortened(job.Error)),
            _ => new($"{job.State}"),
        };

    private async Task<bool> IsDeletedAsync(string address)
    {
        var id = EntityKind.PersistenceIdAt(address);
        return (await _stored.NewestAsync(id, CancellationToken.None).ConfigureAwait(false)).IsDeletion;
    }

    private EntityKind KindOf(string receiver)
    {
        var name = EffectAddress.GroupOf(receiver);
        return kinds.Find(name) ?? throw new InvalidDataException($"No running node has the kind '{name}'.");
    }

    private async Task<StoredOutcome?> AnswerAsync(WaitingEffect effect, StoredOutcome? outcome)
    {
        if (effect.AwaitsJob)
            outcome = OutcomeOf(
                await JobTable.FindAsync(_journal.Store, _journal.Reader, effect.Place.Id).ConfigureAwait(false)
            );
        if (outcome is null)
            return null;
        NamedJson? answer;
        try
        {
            answer = KindOf(effect.Receiver).CommandFor(effect.Sender, effect.Body, outcome);
        }
        catch (InvalidDataException)
        {
            if (await IsDeletedAsync(effect.Receiver).ConfigureAwait(false))
                return outcome;
            throw;
        }

        if (effect.AwaitsJob && outcome.Rejection is not null)
        {
            var made = answer is null ? FailureAnswer.Ignored : FailureAnswer.Answered;
            var record = FailedJobs.Record(_journal.Store, effect.Place.Id, made);
            await kinds.Journal.WriteAsync(new StatementWork(record, CancellationToken.None)).ConfigureAwait(false);
        }

        if (answer is not { } command)
            return outcome;
        var reply = await SendAsync(effect, command, user: null).ConfigureAwait(false);
        // A deleted sender drops the outcome, so the log must tell what the receiver has said.
        return reply?.Rejection == JsonResult.Deleted ? outcome : reply;
    }

    private async Task<StoredOutcome?> SendAsync(WaitingEffect effect, NamedJson command, string? user)
    {
        var kind = KindOf(effect.Receiver);
        var calls = kinds.Host.Calls;
        var key = kind.KeyOf(EffectAddress.NameOf(effect.Receiver));
        var call = new JsonCall(key, calls.NextNumber(), effect.Place.CommandId, command, user)
        {
            Effect = effect.Claim,
        };
        var result = await calls.CallAsync<JsonResult>(call).ConfigureAwait(false);
        var isSenderDeleted = result.IsDeleted && await IsDeletedAsync(effect.Sender).ConfigureAwait(false);
        if (result.ErrorFor(effect.Body, isSenderDeleted) is { } error)
            throw new InvalidDataException(error);
        return result.IsSettled ? null : new StoredOutcome(result.Rejection);
    }

    private async Task<StoredOutcome?> QueueJobAsync(WaitingEffect effect)
    {
        var id = effect.Place.Id;
        var job = new NewJob(id, EffectAddress.NameOf(effect.Receiver), effect.Body.Text!, Spans.Current ?? "")
        {
            Condition = _journal.Effects.Settle(effect.Claim, new(), $"{EffectAddress.JobLanePrefix}{id}"),
        };
        await (await jobs.ConfigureAwait(false)).AddAsync(job).ConfigureAwait(false);
        return null;
    }
}
