using ActorCluster.Media;
using ActorCluster.Persistence;

namespace ActorCluster.Conferences;

/// <summary>
/// Serializes the messages of media relays as those of <c>media.proto</c>. A failure is sent as its number plus 1, so
/// that 0 means success.
/// </summary>
internal static class RelayWire
{
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<RelayCall, Wire.RelayCall>("media.relay-call.v1", Wire.RelayCall.Parser, ToWire, From),
        WireType.Of<RelayReply, Wire.RelayReply>("media.relay-reply.v1", Wire.RelayReply.Parser, ToWire, From),
        WireType.Of<ServerWanted, Wire.ServerWanted>(
            "media.server-wanted.v1",
            Wire.ServerWanted.Parser,
            wanted =>
                new()
                {
                    Room = wanted.Key,
                    User = wanted.User,
                    Zone = wanted.Zone,
                },
            wire => new(wire.Room, wire.User, wire.Zone)
        ),
        WireType.Of<RelayFailed, Wire.RelayFailed>(
            "media.relay-failed.v1",
            Wire.RelayFailed.Parser,
            failed =>
                new()
                {
                    Room = failed.Key,
                    Origin = failed.Origin,
                    Receiver = failed.Receiver,
                },
            wire => new(wire.Room, wire.Origin, wire.Receiver)
        ),
    ];

    private static Wire.RelayCall ToWire(RelayCall call) =>
        new()
        {
            Conference = call.Conference,
            Receiver = call.Receiver,
            Wanted = { call.Wanted.Select(MediaCallWire.ToWire) },
            Targets =
            {
                call.Targets.Select(target => new Wire.RelayCall.Types.Target
                {
                    Source = target.Source,
                    Address = target.Address,
                    Port = target.Port,
                    ProbePort = target.ProbePort,
                    Ssrc = target.Ssrc,
                    IsSmall = target.IsSmall,
                }),
            },
            KeyFrames = { call.KeyFrames },
        };

    private static RelayCall From(Wire.RelayCall wire) =>
        new(
            wire.Conference,
            wire.Receiver,
            [.. wire.Wanted.Select(MediaCallWire.From)],
            [
                .. wire.Targets.Select(target => new RelayTarget(
                    target.Source,
                    target.Address,
                    target.Port,
                    target.ProbePort,
                    target.Ssrc
                )
                {
                    IsSmall = target.IsSmall,
                }),
            ],
            [.. wire.KeyFrames]
        );

    private static Wire.RelayReply ToWire(RelayReply reply) =>
        new()
        {
            Sources =
            {
                reply.Sources.Select(source => new Wire.RelayReply.Types.Source
                {
                    Stream = MediaCallWire.ToWire(source.Stream),
                    Id = source.Id,
                    IsSimulcast = source.Format.IsSimulcast,
                    AudioLevelId = source.Format.AudioLevelId,
                    OrientationId = source.Format.OrientationId,
                }),
            },
            Failure = reply.Failure is { } failure ? (int)failure + 1 : 0,
            Text = reply.Text,
        };

    private static RelayReply From(Wire.RelayReply wire) =>
        new(
            [
                .. wire.Sources.Select(source => new RelaySource(
                    MediaCallWire.From(source.Stream),
                    source.Id,
                    new RtpFormat(source.IsSimulcast, source.AudioLevelId, source.OrientationId)
                )),
            ],
            wire.Failure > 0 ? (MediaFailure)(wire.Failure - 1) : null,
            wire.Text
        );
}
