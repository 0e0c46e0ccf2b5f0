using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Controllers;

/// <summary><see cref="IControllers"/> over this node.</summary>
internal sealed class ControllerClient(NodeState node, ControllerRegistry controllers) : IControllers
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(50);

    public IReadOnlyList<SingletonStatus> Status =>
        controllers.Host?.Status()
        ?? [.. controllers.Setups.Select(setup => new SingletonStatus(setup.Plan.Name, "", 0, []))];

    public async Task<SwitchResult> SwitchAsync(string name, string to, long term, CancellationToken cancel = default)
    {
        if (controllers.Setups.FirstOrDefault(s => s.Plan.Name == name)?.Plan is not { } plan)
            throw new ArgumentException(
                $"This node has no controller '{name}'; it has {(Status.Count == 0 ? "none" : string.Join(", ", Status.Select(s => s.Name)))}.",
                nameof(name)
            );
        if (controllers.Host is not { } host)
            return new SwitchResult(
                false,
                0,
                node.NotStarted ?? $"{node.Name} is no member yet; ask again, or another node."
            );
        var isWritten = false;
        for (
            var since = Stopwatch.GetTimestamp();
            Stopwatch.GetElapsedTime(since) < host.SwitchWithin;
            await Task.Delay(LookEvery, cancel).ConfigureAwait(false)
        )
        {
            try
            {
                if (
                    (await host.Store.ReadAsync().ConfigureAwait(false)).FirstOrDefault(r => r.Name == name)
                    is not { } row
                )
                    continue;
                if (
                    (
                        isWritten
                            ? SwitchRule.Outcome(name, to, term, row)
                            : SwitchRule.Decide(plan, to, term, row, node.Membership!.Snapshot, node.CanReach)
                    ) is
                    { } end
                )
                    return end;
                if (isWritten)
                    continue;
                isWritten = row.Wanted == to || await host.Store.WantAsync(row, to).ConfigureAwait(false);
                host.Wake();
            }
            catch (StoreUnavailableException)
            {
                // Asked again: what was written stands there.
            }
        }
        var now = host.Rows.FirstOrDefault(r => r.Name == name);
        return new SwitchResult(
            false,
            now?.Token ?? 0,
            isWritten
                ? $"{name} has not ended on {now?.Node} within {host.SwitchWithin.TotalSeconds:0} s. It goes to {to} as soon as it has."
                : "The database is unavailable; check the status before you retry."
        );
    }
}
