using System.Diagnostics;
using ActorCluster.History;

namespace Cell;

/// <summary>
/// One attempt of the old cell to move a tenant away. It stores each <see cref="Stage"/> before it acts on it, so
/// another attempt can continue from any. The caller holds the tenant's lock.
/// </summary>
internal sealed class Move(
    Tenant tenant,
    Tenants tenants,
    IRoomTransfers transfers,
    Peers peers,
    Gate gate,
    Action<string> report
)
{
    /// <summary>Users wait for the last passes, so those begin only after a pass has had this few events.</summary>
    private const int FewEvents = 2_000;
    private const int PassesMax = 5;

    private static readonly TimeSpan s_freezeMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_jobsMax = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_callMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_copyMax = TimeSpan.FromHours(2);

    private Tenant _tenant = tenant;
    private long _lostFiles;

    private string Prefix => People.PrefixOf(_tenant.Name);

    public async Task RunAsync(string target, bool leavesBehind, CancellationToken stop)
    {
        var frozen = new Stopwatch();
        if (_tenant.Stage < Stage.Switching)
        {
            var now = Math.Max(_tenant.Move + 1, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
            await EnterAsync(
                _tenant with
                {
                    Stage = Stage.Copying,
                    Target = target,
                    Move = now,
                    LeavesBehind = leavesBehind,
                }
            );
            await CopyOrGiveUpAsync(frozen, stop);
        }

        if (_tenant.Stage == Stage.Switching)
        {
            using var limit = Limited(s_callMax, stop);
            await CallAsync(target, HttpMethod.Post, "/open", limit.Token);
            report(frozen.IsRunning ? $"Switched. The freeze lasted {frozen.ElapsedMilliseconds} ms." : "Switched.");
            await EnterAsync(_tenant with { Stage = Stage.Deleting });
        }

        for (var tries = 0; !await transfers.TryRemoveAsync(Prefix, stop); tries++)
        {
            if (tries == 0)
                report("Users can chat. The deletion waits for this cell's feed handlers; see: actorcluster feed");
            await Task.Delay(TimeSpan.FromSeconds(1), stop);
        }

        await tenants.ChangeAsync(_tenant, null);
        report("Deleted the original.");
    }

    private static CancellationTokenSource Limited(TimeSpan time, CancellationToken stop)
    {
        var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(time);
        return limit;
    }

    private async Task CopyOrGiveUpAsync(Stopwatch frozen, CancellationToken stop)
    {
        var target = _tenant.Target;
        var isReserved = false;
        try
        {
            using var copying = Limited(s_copyMax, stop);
            var leftovers = new Leftovers(_tenant.Name, transfers);
            await RequireNoneAsync(leftovers, exceptActiveJobs: true, copying.Token);
            await CallAsync(target, HttpMethod.Put, "", copying.Token);
            isReserved = true;
            report($"Copying to cell {target}.");
            var pass = await SendUntilAsync(null, sent => sent.Events < FewEvents, copying.Token);

            frozen.Start();
            using var freeze = Limited(s_freezeMax, stop);
            await EnterAsync(_tenant with { Stage = Stage.Draining });
            await gate.CloseAsync(_tenant.Name, onlyUsers: true);
            report("Frozen.");

            // A pass waits for the feed handlers. They may submit jobs, whose messages reach the handlers again.
            do pass = await SendUntilAsync(pass, _ => true, freeze.Token);
            while (await leftovers.WaitForJobsAsync(s_jobsMax - frozen.Elapsed, report, freeze.Token));
            await EnterAsync(_tenant with { Stage = Stage.Frozen });
            await gate.CloseAsync(_tenant.Name);
            if (!(await SendUntilAsync(pass, sent => sent.IsComplete, freeze.Token)).IsComplete)
                throw new RefusedException(
                    "Server code keeps writing to the tenant's rooms. It must use Gate.RunAsync."
                );
            await RequireNoneAsync(leftovers, exceptActiveJobs: false, freeze.Token);
            if (_lostFiles > 0)
                report($"The contents of {_lostFiles} files were lost before the move.");
        }
        catch
        {
            await EnterAsync(_tenant with { Stage = Stage.Home, Target = "" });
            report($"{_tenant.Name} stays in cell {peers.Self}.");
            if (isReserved)
                await DiscardCopyAsync(target);
            throw;
        }

        await EnterAsync(_tenant with { Stage = Stage.Switching });
    }

    private async Task RequireNoneAsync(Leftovers leftovers, bool exceptActiveJobs, CancellationToken cancel)
    {
        if (!_tenant.LeavesBehind && await leftovers.ListAsync(exceptActiveJobs, cancel) is { Length: > 0 } list)
            throw new RefusedException(
                $"{_tenant.Name} has what does not move: {list}. Try again later, or add --leave-behind."
            );
    }

    private async Task<TransferPass> SendUntilAsync(
        TransferPass? pass,
        Predicate<TransferPass> isEnough,
        CancellationToken cancel
    )
    {
        for (var count = 1; ; count++)
        {
            var earlier = pass;
            await CallAsync(_tenant.Target, HttpMethod.Post, "/passes", cancel, async body =>
                pass =
                    _tenant.Stage == Stage.Frozen
                        ? await transfers.SendLastAsync(Prefix, body, earlier, cancel)
                        : await transfers.SendAsync(Prefix, body, earlier, cancel)
            );
            _lostFiles += pass!.LostFiles;
            report($"Copied {pass.Events:N0} events.");
            if (isEnough(pass) || count == PassesMax)
                return pass;
        }
    }

    private async Task DiscardCopyAsync(string target)
    {
        try
        {
            using var limit = new CancellationTokenSource(s_callMax);
            await CallAsync(target, HttpMethod.Delete, "", limit.Token);
        }
        catch (Exception cause) when (cause is RefusedException or HttpRequestException or OperationCanceledException)
        {
            report($"A part of the copy stays in cell {target}, unused, until the next move there. {cause.Message}");
        }
    }

    private Task<string> CallAsync(
        string cell,
        HttpMethod method,
        string step,
        CancellationToken cancel,
        Func<Stream, Task>? write = null
    ) => peers.CallAsync(cell, method, $"/cell/arrivals/{_tenant.Name}/{_tenant.Move}{step}", cancel, write);

    private async Task EnterAsync(Tenant next)
    {
        await tenants.ChangeAsync(_tenant, next);
        _tenant = next;
    }
}
