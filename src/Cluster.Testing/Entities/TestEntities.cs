using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Jobs;

namespace ActorCluster.Testing;

/// <summary>
/// Runs several kinds of entity with their effects and timers, without a cluster or a database. Everything passes
/// through the real JSON. After each call, the changed entities are replayed from their events and reloaded from a
/// snapshot. Not thread-safe.
/// </summary>
/// <remarks>
/// A call returns when all that follows from it has happened. What would be stuck or logged on a node, such as a
/// failing effect or timer, makes the call throw an <see cref="EntityException"/>. So do rules that depend on private
/// state, which JSON resets.
/// Each later step attempts a stuck effect again, ahead of all others.
/// </remarks>
public sealed class TestEntities
{
    private readonly EntitySimulation _simulation;
    private DateTimeOffset _exactNow;

    /// <param name="now">The clock's first time; null for the current time.</param>
    /// <exception cref="ArgumentOutOfRangeException">The time is before 1970.</exception>
    public TestEntities(DateTimeOffset? now = null)
    {
        _exactNow = now ?? DateTimeOffset.UtcNow;
        ArgumentOutOfRangeException.ThrowIfLessThan(_exactNow, DateTimeOffset.UnixEpoch, nameof(now));
        _simulation = new(RoundedUpMs(_exactNow));
    }

    /// <summary>
    /// The time that the rules see, rounded up to a millisecond. Only <see cref="Advance"/> moves it.
    /// </summary>
    public DateTimeOffset Now => DateTimeOffset.FromUnixTimeMilliseconds(_simulation.NowUnixMs);

    /// <summary>The jobs that effects have queued and the test has not ended, the oldest first.</summary>
    public IReadOnlyList<Effect> Jobs => [.. _simulation.Jobs.Select(job => job.Shown)];

    /// <summary>The messages that effects have posted, the oldest first. Every room accepts them.</summary>
    public IReadOnlyList<Effect> Posts => [.. _simulation.Posts];

    /// <summary>
    /// Adds a kind as <c>WithEntities</c> does, and returns its entities. Their <c>ListenAsync</c> ends after the
    /// events that are stored.
    /// </summary>
    /// <exception cref="ClusterStartException">
    /// The name is invalid or in use, a type cannot be stored, or a rule's signature or the initial state is wrong.
    /// </exception>
    public IEntities<TState, TCommand, TEvent> Add<TState, TCommand, TEvent>(
        string kind,
        IEntityRules<TState, TCommand, TEvent> rules,
        EntityOptions? options = null
    )
        where TState : notnull
        where TCommand : class
        where TEvent : class
    {
        var kinds = _simulation.Kinds;
        var created = EntityExtensions.CreateKind(
            kind,
            rules,
            options ?? new(),
            KindNames.None with
            {
                Entities = kinds.Values,
            }
        );
        if ((created.IgnoredRule ?? created.InitialWarning) is { } mistake)
            throw new ClusterStartException(mistake);
        kinds.Add(created.Name, created);
        return new SimulatedKind<TState, TCommand, TEvent>(_simulation, created);
    }

    /// <summary>Moves the clock forward, and fires each timer at its own time on the way.</summary>
    public void Advance(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        if (RoundedUpMs(_exactNow) != _simulation.NowUnixMs)
            _exactNow = Now; // A failure has stopped the last step on its way.
        _exactNow += time;
        _simulation.RunUntil(RoundedUpMs(_exactNow));
    }

    /// <summary>Lets effects and outcomes wait from now on, as during an outage. Timers still fire.</summary>
    public void HoldEffects() => _simulation.HoldsEffects = true;

    /// <summary>Delivers the effects that wait, and ends <see cref="HoldEffects"/>.</summary>
    public void ReleaseEffects()
    {
        _simulation.HoldsEffects = false;
        _simulation.Run();
    }

    /// <summary>Ends one of <see cref="Jobs"/> with a result.</summary>
    /// <exception cref="ArgumentException">The job is not among them.</exception>
    public void CompleteJob(Effect job, string result = "") =>
        _simulation.EndJob(
            job,
            JobOutcome.Returned(result ?? "") is { IsFailure: true } failed ? new(failed.Text) : new(Result: result)
        );

    /// <summary>Ends one of <see cref="Jobs"/> as if all its attempts had failed.</summary>
    /// <remarks>Pass the error as a node gives it: <c>ExceptionType: message</c>, cut after 1,000 characters.</remarks>
    /// <exception cref="ArgumentException">The job is not among them.</exception>
    public void FailJob(Effect job, string error)
    {
        ArgumentException.ThrowIfNullOrEmpty(error);
        _simulation.EndJob(job, new(EntityLimits.Shortened(error)));
    }

    /// <summary>Deletes a user's entities as an erasure does, unless their rules keep them.</summary>
    /// <remarks>Unlike a node, it does not report held effects or open jobs that name the user.</remarks>
    /// <exception cref="EntityException">The rules of an entity have failed. The others are deleted.</exception>
    public void Erase(string user) => _simulation.Erase(user);

    /// <summary>The due times of timers are rounded up too.</summary>
    private static long RoundedUpMs(DateTimeOffset time) =>
        time.AddTicks(TimeSpan.TicksPerMillisecond - 1).ToUnixTimeMilliseconds();
}
