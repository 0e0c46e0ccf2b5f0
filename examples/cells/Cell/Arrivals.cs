using ActorCluster.History;

namespace Cell;

/// <summary>The new cell's steps of a move. Each can be repeated, and they take turns.</summary>
internal sealed class Arrivals(Tenants tenants, IRoomTransfers transfers)
{
    private static readonly TimeSpan s_lockWait = TimeSpan.FromSeconds(10);

    /// <summary>Makes room for a copy, and discards that of an earlier attempt.</summary>
    public Task ReserveAsync(string name, long move, CancellationToken cancel) =>
        InTurnAsync(name, cancel, async tenant =>
        {
            var isEarlierCopy = tenant?.Stage == Stage.Arriving && tenant.Move <= move;
            if (tenant is not null && !isEarlierCopy)
                throw new RefusedException($"It has {name} already, in the stage {tenant.Stage}.");
            if (isEarlierCopy)
                await RemoveAsync(name, cancel);
            else if ((await transfers.CountAsync(People.PrefixOf(name), cancel)).Rooms > 0)
                throw new RefusedException($"It has rooms whose names begin with '{People.PrefixOf(name)}'.");
            await tenants.ChangeAsync(tenant, new(name, Stage.Arriving, Move: move));
        });

    public Task ReceiveAsync(string name, long move, Stream pass, CancellationToken cancel) =>
        InTurnAsync(name, cancel, tenant =>
            tenant == new Tenant(name, Stage.Arriving, Move: move)
                ? transfers.ReceiveAsync(People.PrefixOf(name), pass, cancel)
                : throw new RefusedException($"It does not expect this copy of {name}.")
        );

    public Task OpenAsync(string name, long move, CancellationToken cancel) =>
        InTurnAsync(name, cancel, tenant => tenant switch
            {
                { Stage: Stage.Arriving } when tenant.Move == move => tenants.ChangeAsync(
                    tenant,
                    tenant with
                    {
                        Stage = Stage.Home,
                    }
                ),
                { Stage: not Stage.Arriving } when tenant.Move >= move => Task.CompletedTask,
                _ => throw new RefusedException($"It lacks the copy of {name}."),
            });

    public Task DiscardAsync(string name, long move, CancellationToken cancel) =>
        InTurnAsync(name, cancel, async tenant =>
        {
            if (tenant?.Stage != Stage.Arriving || tenant.Move > move)
                return;
            await RemoveAsync(name, cancel);
            await tenants.ChangeAsync(tenant, null);
        });

    private async Task RemoveAsync(string name, CancellationToken cancel)
    {
        while (!await transfers.TryRemoveAsync(People.PrefixOf(name), cancel))
            await Task.Delay(TimeSpan.FromSeconds(1), cancel);
    }

    private async Task InTurnAsync(string name, CancellationToken cancel, Func<Tenant?, Task> step)
    {
        for (
            var since = System.Diagnostics.Stopwatch.StartNew();
            since.Elapsed < s_lockWait;
            await Task.Delay(100, cancel)
        )
        {
            await using var held = await tenants.TryLockAsync(name);
            if (held is null)
                continue;
            await step(await tenants.FindAsync(name));
            return;
        }

        throw new RefusedException($"It is still busy with an earlier move of {name}.");
    }
}
