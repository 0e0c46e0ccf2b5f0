using ActorCluster.History;

namespace ActorCluster.Tests.History;

/// <summary>The steps of a transfer of one tenant.</summary>
internal static class Transfers
{
    public const string Prefix = "acme.";

    public static async Task<TransferPass> SendAsync(
        TestNode from,
        TestNode to,
        TransferPass? after,
        bool isLast = false
    )
    {
        using var stream = new MemoryStream();
        var sender = from.Get<IRoomTransfers>();
        var pass = await (
            isLast ? sender.SendLastAsync(Prefix, stream, after) : sender.SendAsync(Prefix, stream, after)
        );
        await to.Get<IRoomTransfers>().ReceiveAsync(Prefix, new MemoryStream(stream.ToArray()));
        return pass;
    }

    public static Task<bool> RemoveAsync(TestNode node) =>
        TestCluster.UntilAsync(
            "it is removed",
            () => node.Get<IRoomTransfers>().TryRemoveAsync(Prefix),
            isGone => isGone
        );
}
