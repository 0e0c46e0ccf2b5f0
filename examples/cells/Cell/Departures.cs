using ActorCluster.History;

namespace Cell;

/// <summary>
/// Runs the moves away from this cell. A move outlives the operator's command, and a node continues one that another
/// process has left unfinished. So no tenant stays frozen until an operator acts.
/// </summary>
internal sealed class Departures(
    Tenants tenants,
    IRoomTransfers transfers,
    Peers peers,
    Gate gate,
    IHostApplicationLifetime host,
    ILogger<Departures> log
) : BackgroundService
{
    private readonly SemaphoreSlim _turns = new(4);

    /// <summary>Moves a tenant, or waits for the move that is on its way to the same cell.</summary>
    /// <param name="name">The tenant.</param>
    /// <param name="target">The new cell.</param>
    /// <param name="leavesBehind">Whether the operator accepts <see cref="Leftovers"/>.</param>
    /// <param name="report">Gets each step's line.</param>
    /// <param name="cancel">Ends only the wait for other moves.</param>
    public async Task MoveAsync(
        string name,
        string target,
        bool leavesBehind,
        Action<string> report,
        CancellationToken cancel
    )
    {
        if (_turns.CurrentCount == 0)
            report("Waiting for other tenants' moves.");
        await _turns.WaitAsync(cancel);
        try
        {
            await MoveOrWaitAsync(name, target, leavesBehind, report, cancel);
        }
        finally
        {
            _turns.Release();
        }
    }

    private async Task MoveOrWaitAsync(
        string name,
        string target,
        bool leavesBehind,
        Action<string> report,
        CancellationToken cancel
    )
    {
        for (var isWaiting = false; ; isWaiting = true)
        {
            await using (var held = await tenants.TryLockAsync(name))
            {
                var tenant = await tenants.FindAsync(name);
                if (tenant is null ? isWaiting : tenant.Stage == Stage.Home && target == peers.Self)
                    return;
                if (tenant is null or { Stage: Stage.Arriving })
                    throw new RefusedException($"Cell {peers.Self} does not have {name}.");
                if (tenant.IsLeaving && tenant.Target != target)
                    throw new RefusedException($"{name} is already moving to cell {tenant.Target}.");
                if (held is not null)
                {
                    await new Move(tenant, tenants, transfers, peers, gate, Report).RunAsync(
                        target,
                        leavesBehind,
                        host.ApplicationStopping
                    );
                    return;
                }
            }

            if (!isWaiting)
                report($"{name} is moving already. Waiting.");
            await Task.Delay(200, cancel);
        }

        void Report(string line)
        {
            log.LogInformation("Move of {Tenant}: {Step}", name, line);
            report(line);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
        string? lastFailure = null;
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                if (host.ApplicationStarted.IsCancellationRequested)
                    await Task.WhenAll(
                        (await tenants.AllAsync()).Where(tenant => tenant.IsLeaving).Select(ContinueAsync)
                    );
                lastFailure = null;
            }
            catch (Exception cause) when (!stoppingToken.IsCancellationRequested)
            {
                if (cause.Message != lastFailure)
                    log.LogWarning("Unfinished moves cannot be continued now: {Cause}", cause.Message);
                lastFailure = cause.Message;
            }
        }
    }

    private async Task ContinueAsync(Tenant listed)
    {
        await using var held = await tenants.TryLockAsync(listed.Name);
        if (held is not null && await tenants.FindAsync(listed.Name) is { IsLeaving: true } tenant)
            await new Move(tenant, tenants, transfers, peers, gate, line =>
                log.LogInformation("Move of {Tenant}: {Step}", tenant.Name, line)
            ).RunAsync(tenant.Target, tenant.LeavesBehind, host.ApplicationStopping);
    }
}
