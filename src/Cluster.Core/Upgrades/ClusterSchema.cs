using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using ActorCluster.Upgrades;

namespace ActorCluster.Hosting;

/// <summary>The migrations of all features, for tools that fill a database without running a node.</summary>
internal static class ClusterSchema
{
    public static IReadOnlyList<Migration> All { get; } = [.. DatabaseCheck.Schema, .. ModuleList.Installed.Tables];

    /// <summary>Prepares a database in the same way as a starting node.</summary>
    public static Task PrepareAsync(
        StoreAddress store,
        TakeOver takeOver,
        Action<string> reportWait,
        CancellationToken cancel = default
    ) =>
        StorePreparation.RunAsync(
            store,
            All,
            reportWait,
            [new DatabaseCheck(store, known: null), takeOver, new UserIdCheck(store, choice: null)],
            cancel
        );
}
