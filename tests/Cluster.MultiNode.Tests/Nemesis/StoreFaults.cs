using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// What operators do to a database. Each returns what heals it; what must not happen is thrown as
/// <see cref="InvalidOperationException"/>.
/// </summary>
internal static class StoreFaults
{
    public const string Copy = "copy";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(45);

    public static async Task<Func<Task>> SilentHostAsync(Arena arena)
    {
        var heal = await NemesisNetwork.SilenceAsync(arena.Store.OtherAddress);
        await arena.Store.EndSessionsAsync();
        return heal;
    }

    /// <summary>
    /// The node has the cluster's secret. It must refuse to start; beside nodes of 54aa57a, which cannot tell it so, it
    /// must stay alone.
    /// </summary>
    public static async Task<Func<Task>> NodeOnCopyAsync(Arena arena)
    {
        var (drop, node) = (await arena.Store.CopyAsync(Copy), arena.OnCopy);
        await node.StartAsync();
        return async () =>
        {
            await Await.UntilAsync(
                "the node on the copy has decided",
                Limit + TimeSpan.FromSeconds(30),
                async () => node.Process.HasExited || await node.IsReadyAsync(),
                node.DescribeAsync
            );
            var (isRefused, members) = (node.Process is { HasExited: true, ExitCode: 78 }, await node.MembersUpAsync());
            await node.KillAsync();
            await drop();
            if (!isRefused && (members != node.Name || arena.Nodes.Any(live => live.Release != arena.Before)))
                throw new InvalidOperationException($"The node on the copy ran, with the members '{members}'.");
        };
    }

    /// <summary>
    /// The node must become ready while the maintenance lasts. One of 54aa57a cannot, and starts in this release.
    /// </summary>
    public static async Task<Func<Task>> MaintenanceAtStartAsync(Arena arena, int node)
    {
        await arena.StopAsync(node);
        var isMigrated = arena.Nodes.Any(one => one.Release != arena.Before);
        var end = await arena.Store.HoldAsync("ANALYZE");
        if (arena.Nodes[node].Release == arena.Before)
            arena.Nodes[node].Release = SampleNode.Assembly;
        await arena.StartAsync(node);
        return async () =>
        {
            try
            {
                if (isMigrated)
                    await arena.Nodes[node].ReadyAsync(Limit);
            }
            finally
            {
                await end();
            }
        };
    }
}
