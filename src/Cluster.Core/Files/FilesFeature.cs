using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Files;

/// <summary>Gives a node its file stores, and watches them. A store that fails is a warning: the chat goes on without files.</summary>
internal sealed class FilesFeature(
    NodeState node, FileContents contents, FileStoreOptions options, IReadOnlyList<string> secrets) : NodeFeature
{
    private const int LooksPerCount = 120;

    private static readonly TimeSpan s_lookEvery = TimeSpan.FromSeconds(30);

    private volatile string? _borrowed;

    public override IEnumerable<string?> Warnings =>
        [.. contents.Stores.Others.Select(store => store.Warning), contents.MissingWarning, contents.Sweeper.Warning, _borrowed];

    public override void Configure(NodeContext context)
    {
        contents.Stores.Configure(options, context.Services.GetService<S3Support>(), context.Services.GetServices<IFileStore>());
        foreach (var store in contents.Stores.Others) store.MayMark = true;
        contents.Owners.Secrets = secrets;
        contents.MayLeaveDatabase = () => node.MemberWithout(FileStores.Capability) is null;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (contents.Stores.Others.Count > 0) context.WhileServing.Start(WatchAsync, context.Log);
    }

    private async Task WatchAsync(CancellationToken stop)
    {
        for (var look = 0; ; look++)
        {
            try
            {
                await contents.Owners.ClaimAsync().WaitAsync(stop).ConfigureAwait(false);
                var probes = Task.WhenAll(contents.Stores.Others.Select(store => store.ProbeAsync()));
                await probes.WaitAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // Each keeps its warning.
                if (look % LooksPerCount == 0 || _borrowed is not null)
                    _borrowed = FileInventory.BorrowedWarning(
                        await new FileInventory(contents).UseAsync().WaitAsync(stop).ConfigureAwait(false));
            }
            catch (HostException)
            {
                look = -1; // The node reports that the database fails.
            }

            await Task.Delay(s_lookEvery, node.Clock, stop).ConfigureAwait(false);
        }
    }
}
