using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Membership;
using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Conferences;

/// <inheritdoc />
internal sealed class RelayPeers(NodeState node, long self, Action<IEntityMessage> tell, ILogger log) : IRelayPeers
{
    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(2);

    public long Self => self;

    public async Task<RelayReply> AskAsync(long origin, RelayCall call)
    {
        if (node.AddressOf(origin) is not { } address)
            return new RelayReply([], MediaFailure.NotThere);
        try
        {
            return await MediaKeeperActor
                .At(node.System!, address)
                .Ask<RelayReply>(call, s_replyTimeout)
                .ConfigureAwait(false);
        }
        catch (AskTimeoutException)
        {
            return new RelayReply([], MediaFailure.Unavailable);
        }
    }

    public void ReportFailure(string conference, long origin, string reason)
    {
        log.RelayFailed(conference, node.Snapshot.Find(origin)?.Name ?? "", reason);
        tell(new RelayFailed(ConferenceKey.Of(conference), origin, self));
    }
}
