using ActorCluster.Common;
using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>The instruments of a node's media server (docs/monitoring.md).</summary>
internal static class MediaMetrics
{
    public static void Register(Meters meters, MediaKeeper keeper, IMediaServer server)
    {
        meters.ObserveCount("media.up", "server", "1 while this node's media server can be used, else 0.", () =>
            server.Status.IsHealthy ? 1 : 0
        );
        meters.ObserveCount("media.conferences", "conference", "Conferences that use this node's media server.", () =>
            keeper.OpenRooms.Count()
        );
        meters.ObserveCount("media.participants", "participant", "Participants who use this node's media server.", () =>
            keeper.OpenRooms.Sum(room => room.Participants)
        );
        meters.ObserveCount(
            "media.connections",
            "connection",
            "WebRTC connections to this node's media server, up to two per participant.",
            () => server.Status.Connections
        );
        meters.ObserveCount(
            "media.relays",
            "stream",
            "Streams that this node's media server receives from other media servers.",
            () => keeper.OpenRooms.Sum(room => room.Relays)
        );
        meters.ObserveGauge("media.load", "1", "Load of this node's media server; 1 is its machine's capacity.", () =>
            server.Status is { LoadMax: > 0 } status ? (double)status.Load / status.LoadMax : null
        );
    }
}
