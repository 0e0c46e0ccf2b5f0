using System.Diagnostics;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Controller;

/// <summary>
/// Implements <see cref="IControllers"/> by reading and writing the controllers' rows from this node.
/// </summary>
internal sealed class ControllerClient(NodeState node, ControllerRegistry controllers) : IControllers
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    public IReadOnlyList<SingletonStatus> Status =>
        controllers.Host?.Status()
        ?? [.. controllers.Setups.Select(setup => new SingletonStatus(setup.Plan.Name, "", 0, []))];

    public async Task<SwitchResult> SwitchAsync(string name, string to, long term, CancellationToken cancel = default)
    {
        if (controllers.Setups.FirstOrDefault(s => s.Plan.Name == name)?.Plan is not { } plan)
        {
            var known = Status.Count == 0 ? "none" : string.Join(", ", Status.Select(s => s.Name));
            throw new ArgumentException($"This node has no controller '{name}'; it has {known}.", nameof(name));
        }
        if (controllers.Host is not { } host)
            return new SwitchResult(
                false,
                0,
                node.NotStarted ?? $"{node.Name} is not a member yet; retry, or ask another node."
            );
        var isRequestStored = false;
        for (
            var startedAt = Stopwatch.GetTimestamp();
            Stopwatch.GetElapsedTime(startedAt) < host.SwitchTimeout;
            await Task.Delay(PollInterval, cancel).ConfigureAwait(false)
        )
        {
            try
            {
                var rows = await host.Store.ReadAsync().ConfigureAwait(false);
                if (rows.FirstOrDefault(r => r.Name == name) is not { } row)
                    continue;
                var result = isRequestStored
                    ? SwitchRule.Outcome(name, to, term, row)
                    : SwitchRule.Decide(plan, to, term, row, node.Membership!.Snapshot, node.CanReach);
                if (result is not null)
                    return result;
                if (isRequestStored)
                    continue;
                isRequestStored =
                    row.RequestedNode == to || await host.Store.RequestMoveAsync(row, to).ConfigureAwait(false);
                host.Wake();
            }
            catch (StoreUnavailableException)
            {
                // The loop retries. If the request was written, the next read shows it in the row.
            }
        }
        var lastRow = host.Rows.FirstOrDefault(r => r.Name == name);
        return new SwitchResult(
            false,
            lastRow?.Token ?? 0,
            isRequestStored
                ? $"{name} has not stopped on {lastRow?.Node} within {host.SwitchTimeout.TotalSeconds:0} s. "
                    + $"It moves to {to} as soon as it has stopped."
                : "The database is unavailable; check the status before you retry."
        );
    }
}
