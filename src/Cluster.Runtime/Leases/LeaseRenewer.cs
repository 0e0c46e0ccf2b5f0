using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Coordination;
using Akka.Event;
using Npgsql;

namespace ActorCluster.Leases;

/// <summary>Keeps all leases of an actor system: what is asked while a statement is under way goes into the next, and one renews them all. Thread-safe.</summary>
internal sealed class LeaseRenewer
{
    public static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);

    private const int WishesMax = 100_000;
    private const int AtOnceMax = 2_000;
    private static readonly TimeSpan AfterFailure = TimeSpan.FromMilliseconds(200);
    private static readonly ConditionalWeakTable<ActorSystem, Lazy<LeaseRenewer>> s_keepers = [];

    private readonly Lock _lock = new();
    private readonly Dictionary<string, LeaseHold> _holds = new(StringComparer.Ordinal);
    private readonly Queue<LeaseWish> _wishes = new();
    private readonly SemaphoreSlim _wake = new(0);
    private readonly StoreAddress _store;
    private readonly ILoggingAdapter _log;
    private readonly Task _ended;
    private bool _isFailing;

    private LeaseRenewer(ActorSystem system)
    {
        _store = StandaloneOptions.StoreOf(system);
        (_log, _ended) = (Logging.GetLogger(system, typeof(StoreLease)), system.WhenTerminated);
        _ = Task.Run(RunAsync);
    }

    public static LeaseRenewer Of(ActorSystem system) =>
        s_keepers.GetValue(system, s => new(() => new LeaseRenewer(s))).Value;

    /// <summary>Null unless this owner holds it for sure.</summary>
    public long? TokenOf(LeaseSettings lease)
    {
        lock (_lock)
            return HoldOf(lease) is { IsSure: true } hold && !_ended.IsCompleted ? hold.Token : null;
    }

    /// <exception cref="LeaseException">The store did not answer, or not in time; the lease is not taken by this call.</exception>
    public async Task<bool> AskAsync(LeaseWish wish)
    {
        lock (_lock)
        {
            if (!wish.Takes)
                Forget(wish.Lease);
            if (_ended.IsCompleted)
                throw new LeaseException("The actor system has ended.");
            if (_wishes.Count >= WishesMax)
                throw new LeaseException($"{WishesMax} calls are already waiting for the database. Retry later.");
            _wishes.Enqueue(wish);
        }
        Wake();
        var within = wish.Lease.TimeoutSettings.OperationTimeout;
        using var late = new Timer(
            _ =>
                wish.Answer.TrySetException(
                    new LeaseTimeoutException($"The database has not answered within {within}.")
                ),
            null,
            within,
            Timeout.InfiniteTimeSpan
        );
        return await wish.Answer.Task.ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        await using var table = LeaseTable.At(_store);
        // By itself: a statement may hang for longer than a lease lasts.
        await using var clock = new Timer(
            _ => Lose(hold => !hold.IsSure, "it could not be renewed in time"),
            null,
            Tick,
            Tick
        );
        while (!_ended.IsCompleted)
        {
            await _wake.WaitAsync(Tick).ConfigureAwait(false);
            var (wishes, due) = Next();
            if (wishes.Count == 0 && due.Count == 0)
                continue;
            try
            {
                var liveness = await table.EnterAsync().ConfigureAwait(false);
                await RenewAsync(table, liveness, due).ConfigureAwait(false);
                await GrantAsync(table, liveness, wishes).ConfigureAwait(false);
                _isFailing = false;
            }
            catch (Exception cause)
            {
                Fail(wishes, cause);
                await Task.Delay(AfterFailure).ConfigureAwait(false);
            }
        }
        Lose(static _ => true, "the actor system has ended");
    }

    /// <summary>Wishes in their order, up to the second one for a name; and all leases, if one of them is due.</summary>
    private (List<LeaseWish> Wishes, List<LeaseSettings> Due) Next()
    {
        lock (_lock)
        {
            var wishes = new Dictionary<string, LeaseWish>(StringComparer.Ordinal);
            while (
                wishes.Count < AtOnceMax && _wishes.TryPeek(out var wish) && !wishes.ContainsKey(wish.Lease.LeaseName)
            )
            {
                _wishes.Dequeue();
                if (!wish.Takes)
                    Forget(wish.Lease); // It may have been taken since this was asked.
                else if (wish.Answer.Task.IsCompleted || AnswerFromMemory(wish))
                    continue;
                wishes[wish.Lease.LeaseName] = wish;
            }
            if (_wishes.Count > 0)
                Wake();
            return ([.. wishes.Values], _holds.Values.Any(h => h.IsDue) ? [.. _holds.Values.Select(h => h.Lease)] : []);
        }
    }

    private bool AnswerFromMemory(LeaseWish wish)
    {
        if (_holds.GetValueOrDefault(wish.Lease.LeaseName) is not { IsSure: true } hold)
            return false;
        var isOwn = hold.Lease.OwnerName == wish.Lease.OwnerName;
        if (isOwn)
            _holds[wish.Lease.LeaseName] = hold with { Lost = wish.Lost ?? hold.Lost };
        wish.Answer.TrySetResult(isOwn);
        return true;
    }

    private async Task RenewAsync(LeaseTable table, LivenessLock liveness, List<LeaseSettings> due)
    {
        if (due.Count == 0)
            return;
        var askedAt = Stopwatch.GetTimestamp();
        var kept = await table.RenewAsync(due).ConfigureAwait(false);
        lock (_lock)
        {
            Lose(
                hold => kept.GetValueOrDefault(hold.Lease.LeaseName) != hold.Token,
                "the database lists another holder"
            );
            foreach (var (name, hold) in _holds.Where(h => h.Value.IsSure).ToList())
                _holds[name] = hold with { AskedAt = askedAt, Lock = liveness };
        }
    }

    private async Task GrantAsync(LeaseTable table, LivenessLock liveness, List<LeaseWish> wishes)
    {
        await table.ReleaseAsync([.. wishes.Where(w => !w.Takes).Select(w => w.Lease)]).ConfigureAwait(false);
        var askedAt = Stopwatch.GetTimestamp();
        var taken = await table.TakeAsync([.. wishes.Where(w => w.Takes).Select(w => w.Lease)]).ConfigureAwait(false);
        lock (_lock)
        {
            Lose(hold => taken.ContainsKey(hold.Lease.LeaseName), "it could not be renewed in time");
            foreach (var wish in wishes)
            {
                var hold = taken.TryGetValue(wish.Lease.LeaseName, out var token)
                    ? new LeaseHold(wish.Lease, token, askedAt, liveness, wish.Lost)
                    : null;
                if (hold is { IsSure: false })
                    wish.Answer.TrySetException(
                        new LeaseTimeoutException("The database took longer than the lease lasts.")
                    );
                // The row of one who has given up is not renewed, and runs out.
                else if (wish.Answer.TrySetResult(hold is not null || !wish.Takes) && hold is not null)
                    _holds[wish.Lease.LeaseName] = hold;
            }
        }
    }

    private void Fail(List<LeaseWish> wishes, Exception cause)
    {
        var why =
            $"Leases cannot be kept in {StoreLocation.Describe(_store)}: "
            + cause.InnerException switch
            {
                PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege } refusal
                    when cause is not ClusterStartException =>
                    $"{refusal.MessageText}. GRANT USAGE ON SCHEMA {_store.Schema}, and SELECT, INSERT, UPDATE ON {_store.Table(LeaseTable.Name)} to its user.",
                PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } => PostgresHosts.ReadOnly,
                _ => StoreErrors.WithCauses(cause).ReplaceLineEndings(" "),
            };
        if (!_isFailing)
            _log.Warning("{0}", why);
        _isFailing = true;
        foreach (var wish in wishes)
            wish.Answer.TrySetException(new LeaseException(why));
    }

    private void Lose(Func<LeaseHold, bool> isLost, string why)
    {
        lock (_lock)
        {
            foreach (var (name, hold) in _holds.Where(h => isLost(h.Value)).ToList())
            {
                _holds.Remove(name);
                if (hold.Lost is { } tell)
                    _ = Task.Run(() => tell(new LeaseException($"The lease {name} is lost: {why}.")));
            }
        }
    }

    private LeaseHold? HoldOf(LeaseSettings lease) =>
        _holds.GetValueOrDefault(lease.LeaseName) is { } hold && hold.Lease.OwnerName == lease.OwnerName ? hold : null;

    private void Forget(LeaseSettings lease)
    {
        if (HoldOf(lease) is not null)
            _holds.Remove(lease.LeaseName);
    }

    private void Wake()
    {
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }
}
