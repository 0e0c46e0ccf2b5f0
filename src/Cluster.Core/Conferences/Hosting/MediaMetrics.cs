using ActorCluster.Common;
using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>The instruments of a node's media server (docs/monitoring.md).</summary>
internal static class MediaMetrics
{
    public static void Register(Meters meters, MediaKeeper keeper, IMediaServer server)
    {
        meters.ObserveCount(Metrics.MediaUp, () => server.Status.IsHealthy ? 1 : 0);
        meters.ObserveCount(Metrics.MediaConferences, () => keeper.OpenRooms.Count());
        meters.ObserveCount(Metrics.MediaParticipants, () => keeper.OpenRooms.Sum(room => room.Participants));
        meters.ObserveCount(Metrics.MediaConnections, () => server.Status.Connections);
        meters.ObserveCount(Metrics.MediaRelays, () => keeper.OpenRooms.Sum(room => room.Relays));
        meters.ObserveGauge(Metrics.MediaLoad, () =>
            server.Status is { LoadMax: > 0 } status ? (double)status.Load / status.LoadMax : null
        );
    }
}
