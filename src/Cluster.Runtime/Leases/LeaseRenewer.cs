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

/// <summary>
/// Acquires, renews and releases all leases of an actor system. Requests that arrive while a statement runs are batched
/// into the next one, and one statement renews all leases. Thread-safe.
/// </summary>
internal sealed class LeaseRenewer
{
    /// <summary>The interval at which leases are checked for renewal and expiry.</summary>
    public static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);

    private const int QueuedRequestsMax = 100_000;
    private const int BatchSizeMax = 2_000;
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(200);
    private static readonly ConditionalWeakTable<ActorSystem, Lazy<LeaseRenewer>> s_renewers = [];

    private readonly Lock _lock = new();
    private readonly Dictionary<string, HeldLease> _heldLeases = new(StringComparer.Ordinal);
    private readonly Queue<LeaseRequest> _requests = new();
    private readonly SemaphoreSlim _wake = new(0);
    private readonly StoreAddress _store;
    private readonly ILoggingAdapter _log;
    private readonly Task _ended;
    private bool _isFailing;

    private LeaseRenewer(ActorSystem system)
    {
        _store = StandaloneOptions.StoreOf(system);
        _log = Logging.GetLogger(system, typeof(StoreLease));
        _ended = system.WhenTerminated;
        _ = Task.Run(RunAsync);
    }

    /// <summary>Returns the actor system's renewer, which the first call creates.</summary>
    public static LeaseRenewer For(ActorSystem system) =>
        s_renewers.GetValue(system, s => new(() => new LeaseRenewer(s))).Value;

    /// <summary>Returns the lease's fencing token; null unless its owner certainly still holds it.</summary>
    public long? TokenOf(LeaseSettings lease)
    {
        lock (_lock)
            return FindHeld(lease) is { IsValid: true } held && !_ended.IsCompleted ? held.Token : null;
    }

    /// <summary>
    /// Queues a request and waits for its result, which is false if another owner holds the lease to acquire.
    /// </summary>
    /// <exception cref="LeaseException">
    /// The database failed or did not reply in time. This call has not acquired the lease.
    /// </exception>
    public async Task<bool> RequestAsync(LeaseRequest request)
    {
        lock (_lock)
        {
            if (!request.IsAcquire)
                Forget(request.Lease);
            if (_ended.IsCompleted)
                throw new LeaseException("The actor system has ended.");
            if (_requests.Count >= QueuedRequestsMax)
                throw new LeaseException(
                    $"{QueuedRequestsMax} calls are already waiting for the database. Retry later."
                );
            _requests.Enqueue(request);
        }
        Wake();
        var timeout = request.Lease.TimeoutSettings.OperationTimeout;
        using var timeoutTimer = new Timer(
            _ =>
                request.Completion.TrySetException(
                    new LeaseTimeoutException($"The database has not answered within {timeout}.")
                ),
            null,
            timeout,
            Timeout.InfiniteTimeSpan
        );
        return await request.Completion.Task.ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        await using var table = LeaseTable.Create(_store);
        // Expiry has its own timer, because a statement may hang for longer than a lease lasts.
        await using var expiryTimer = new Timer(
            _ => DropLeases(held => !held.IsValid, "it could not be renewed in time"),
            null,
            Tick,
            Tick
        );
        while (!_ended.IsCompleted)
        {
            await _wake.WaitAsync(Tick).ConfigureAwait(false);
            var (requests, due) = TakeNextBatch();
            if (requests.Count == 0 && due.Count == 0)
                continue;
            try
            {
                var liveness = await table.PrepareAsync().ConfigureAwait(false);
                await RenewAsync(table, liveness, due).ConfigureAwait(false);
                await ExecuteRequestsAsync(table, liveness, requests).ConfigureAwait(false);
                _isFailing = false;
            }
            catch (Exception cause)
            {
                Fail(requests, cause);
                await Task.Delay(PauseAfterFailure).ConfigureAwait(false);
            }
        }
        DropLeases(static _ => true, "the actor system has ended");
    }

    /// <summary>
    /// Dequeues requests in order, and stops before the second one for the same lease. Also returns all held leases if
    /// any of them is due for renewal.
    /// </summary>
    private (List<LeaseRequest> Requests, List<LeaseSettings> Due) TakeNextBatch()
    {
        lock (_lock)
        {
            var requests = new Dictionary<string, LeaseRequest>(StringComparer.Ordinal);
            while (
                requests.Count < BatchSizeMax
                && _requests.TryPeek(out var request)
                && !requests.ContainsKey(request.Lease.LeaseName)
            )
            {
                _requests.Dequeue();
                if (!request.IsAcquire)
                    Forget(request.Lease); // The lease may have been acquired since the release was queued.
                else if (request.Completion.Task.IsCompleted || TryCompleteFromMemory(request))
                    continue;
                requests[request.Lease.LeaseName] = request;
            }
            if (_requests.Count > 0)
                Wake();
            List<LeaseSettings> due = _heldLeases.Values.Any(h => h.IsRenewalDue)
                ? [.. _heldLeases.Values.Select(h => h.Lease)]
                : [];
            return ([.. requests.Values], due);
        }
    }

    /// <summary>
    /// Completes a request for a lease that this actor system already holds. Returns false if the database must decide.
    /// </summary>
    private bool TryCompleteFromMemory(LeaseRequest request)
    {
        if (_heldLeases.GetValueOrDefault(request.Lease.LeaseName) is not { IsValid: true } held)
            return false;
        var isOwn = held.Lease.OwnerName == request.Lease.OwnerName;
        if (isOwn)
            _heldLeases[request.Lease.LeaseName] = held with { OnLost = request.OnLost ?? held.OnLost };
        request.Completion.TrySetResult(isOwn);
        return true;
    }

    private async Task RenewAsync(LeaseTable table, LivenessLock liveness, List<LeaseSettings> due)
    {
        if (due.Count == 0)
            return;
        var sentAt = Stopwatch.GetTimestamp();
        var renewedTokens = await table.RenewAsync(due).ConfigureAwait(false);
        lock (_lock)
        {
            DropLeases(
                held => renewedTokens.GetValueOrDefault(held.Lease.LeaseName) != held.Token,
                "the database lists another holder"
            );
            foreach (var (name, held) in _heldLeases.Where(h => h.Value.IsValid).ToList())
                _heldLeases[name] = held with { RenewedAt = sentAt, Lock = liveness };
        }
    }

    private async Task ExecuteRequestsAsync(LeaseTable table, LivenessLock liveness, List<LeaseRequest> requests)
    {
        await table
            .ReleaseAsync([.. requests.Where(request => !request.IsAcquire).Select(request => request.Lease)])
            .ConfigureAwait(false);
        var sentAt = Stopwatch.GetTimestamp();
        var acquiredTokens = await table
            .AcquireAsync([.. requests.Where(request => request.IsAcquire).Select(request => request.Lease)])
            .ConfigureAwait(false);
        lock (_lock)
        {
            DropLeases(held => acquiredTokens.ContainsKey(held.Lease.LeaseName), "it could not be renewed in time");
            foreach (var request in requests)
            {
                var held = acquiredTokens.TryGetValue(request.Lease.LeaseName, out var token)
                    ? new HeldLease(request.Lease, token, sentAt, liveness, request.OnLost)
                    : null;
                if (held is { IsValid: false })
                    request.Completion.TrySetException(
                        new LeaseTimeoutException("The database took longer than the lease lasts.")
                    );
                // If the caller has timed out, the lease is not recorded here, so its row is not renewed and expires.
                else if (request.Completion.TrySetResult(held is not null || !request.IsAcquire) && held is not null)
                    _heldLeases[request.Lease.LeaseName] = held;
            }
        }
    }

    private void Fail(List<LeaseRequest> requests, Exception cause)
    {
        var detail = cause.InnerException switch
        {
            PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege } rejection
                when cause is not ClusterStartException =>
                $"{rejection.MessageText}. GRANT USAGE ON SCHEMA {_store.Schema}, and SELECT, INSERT, "
                    + $"UPDATE ON {_store.Table(LeaseTable.Name)} to its user.",
            PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } => PostgresHosts.ReadOnlyMessage,
            _ => StoreErrors.DescribeWithCauses(cause).ReplaceLineEndings(" "),
        };
        var reason = $"Leases cannot be stored in {StoreLocation.Describe(_store)}: {detail}";
        if (!_isFailing)
            _log.Warning("{0}", reason);
        _isFailing = true;
        foreach (var request in requests)
            request.Completion.TrySetException(new LeaseException(reason));
    }

    /// <summary>Drops the leases that match, and calls their owners' callbacks on the thread pool.</summary>
    private void DropLeases(Func<HeldLease, bool> isLost, string reason)
    {
        lock (_lock)
        {
            foreach (var (name, held) in _heldLeases.Where(h => isLost(h.Value)).ToList())
            {
                _heldLeases.Remove(name);
                if (held.OnLost is { } onLost)
                    _ = Task.Run(() => onLost(new LeaseException($"The lease {name} is lost: {reason}.")));
            }
        }
    }

    private HeldLease? FindHeld(LeaseSettings lease) =>
        _heldLeases.GetValueOrDefault(lease.LeaseName) is { } held && held.Lease.OwnerName == lease.OwnerName
            ? held
            : null;

    private void Forget(LeaseSettings lease)
    {
        if (FindHeld(lease) is not null)
            _heldLeases.Remove(lease.LeaseName);
    }

    private void Wake()
    {
        if (_wake.CurrentCount == 0)
            _wake.Release();
    }
}
