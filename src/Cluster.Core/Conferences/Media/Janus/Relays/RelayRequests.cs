using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>Builds the requests to Janus's VideoRoom plugin that set up media relays.</summary>
/// <remarks>
/// The sending server uses RTP forwarders instead of Janus's <c>publish_remotely</c>, which would send all streams and
/// simulcast layers of a sender even if only their audio is wanted. It would also need a remote publisher for each
/// sender. Janus 1.1 leaks two ports for each of those, and gives all of them the same RTP source id (SSRC), which
/// freezes the video of a viewer who changes from one to another.
/// </remarks>
internal static class RelayRequests
{
    extension(VideoRoom room)
    {
        public JsonObject AddRemote(
            RemotePublisher publisher,
            string address,
            IEnumerable<(int Index, RelaySource Source)> streams
        ) =>
            room.Administer(
                "add_remote_publisher",
                new()
                {
                    ["id"] = publisher.Feed,
                    ["iface"] = address,
                    ["port"] = publisher.Port,
                    ["rtcp_port"] = publisher.RtcpPort,
                    ["streams"] = Describe(publisher, streams),
                }
            );

        public JsonObject ExtendRemote(
            RemotePublisher publisher,
            IEnumerable<(int Index, RelaySource Source)> streams
        ) =>
            room.Administer(
                "update_remote_publisher",
                new() { ["id"] = publisher.Feed, ["streams"] = Describe(publisher, streams) }
            );

        public JsonObject RemoveRemote(string feed) =>
            room.Administer("remove_remote_publisher", new() { ["id"] = feed });

        public JsonObject ListForwarders() => room.Administer("listforwarders", []);

        public JsonObject Forward(Forwarding wanted)
        {
            var (source, target, layers) = wanted;
            var stream = new JsonObject
            {
                ["mid"] = source.Mid,
                ["port"] = target.Port,
                ["ssrc"] = target.Ssrc,
            };

            // The fields above are for the lowest simulcast layer. Janus gives those of higher layers the suffixes 2
            // and 3.
            for (var layer = 2u; layer <= layers; layer++)
            {
                stream[$"port_{layer}"] = target.Port;
                stream[$"ssrc_{layer}"] = target.Ssrc + layer - 1;
            }
            return room.Administer(
                "rtp_forward",
                new()
                {
                    ["publisher_id"] = source.Feed,
                    ["host"] = target.Address,
                    ["streams"] = new JsonArray(stream),
                }
            );
        }

        public JsonObject StopForwarder(string feed, long id) =>
            room.Administer("stop_rtp_forward", new() { ["publisher_id"] = feed, ["stream_id"] = id });
    }

    /// <summary>Describes relayed streams to Janus. Rooms use Janus's default codecs, Opus and VP8.</summary>
    private static JsonArray Describe(
        RemotePublisher publisher,
        IEnumerable<(int Index, RelaySource Source)> streams
    ) =>
        new([
            .. streams.Select(stream =>
            {
                var (index, (mediaStream, _, format)) = stream;
                var isAudio = mediaStream.Kind == MediaKind.Audio;
                return new JsonObject
                {
                    ["mindex"] = index,
                    ["mid"] = publisher.StreamAt(index).Mid,
                    ["description"] = RemotePublisher.Describe(mediaStream),
                    ["type"] = isAudio ? "audio" : "video",
                    ["codec"] = isAudio ? "opus" : "vp8",
                    ["fec"] = isAudio,
                    ["simulcast"] = format.IsSimulcast,
                    ["audiolevel_ext_id"] = format.AudioLevelId,
                    ["videoorient_ext_id"] = format.OrientationId,
                };
            }),
        ]);
}
