using ActorCluster.Media;
using ActorCluster.Persistence;

namespace ActorCluster.Conferences;

/// <summary>
/// Serializes the requests to media servers and their replies as the messages of <c>media.proto</c>. A failure is sent
/// as its number plus 1, so that 0 means success.
/// </summary>
internal static class MediaCallWire
{
    /// <summary>The message types to register with <see cref="WireSerializer"/>.</summary>
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<MediaCall, Wire.MediaCall>("media.call.v1", Wire.MediaCall.Parser, ToWire, From),
        WireType.Of<MediaReply, Wire.MediaReply>("media.reply.v1", Wire.MediaReply.Parser, ToWire, From),
        WireType.Of<MediaRoomEvicted, Wire.MediaRoomEvicted>(
            "media.leaves.v1",
            Wire.MediaRoomEvicted.Parser,
            eviction => new Wire.MediaRoomEvicted
            {
                Room = eviction.Key,
                IncarnationId = eviction.IncarnationId,
                IsLost = eviction.IsLost,
                To = eviction.To,
            },
            wire => new MediaRoomEvicted(wire.Room, wire.IncarnationId, wire.IsLost) { To = wire.To }
        ),
        .. RelayWire.Types,
    ];

    private static Wire.MediaCall ToWire(MediaCall call)
    {
        var wire = new Wire.MediaCall
        {
            Conference = call.Conference,
            User = call.User,
            JoinedSeq = call.JoinedSeq,
            Head = call.Head,
        };
        switch (call.Request)
        {
            case MediaRequest.Publish publish:
                wire.Kind = Wire.MediaCall.Types.Kind.Publish;
                wire.Sdp = publish.Offer;
                wire.Kinds.Add(publish.Kinds.Select(kind => (int)kind));
                break;
            case MediaRequest.Subscribe subscribe:
                wire.Kind = Wire.MediaCall.Types.Kind.Subscribe;
                wire.Streams.Add(subscribe.Streams.Select(ToWire));
                wire.Small.Add(subscribe.Small);
                break;
            case MediaRequest.Answer answer:
                wire.Kind = Wire.MediaCall.Types.Kind.Answer;
                wire.Sdp = answer.Sdp;
                break;
            case MediaRequest.Candidates candidates:
                wire.Kind = Wire.MediaCall.Types.Kind.Candidates;
                wire.Way = (int)candidates.Way;
                wire.Candidates.Add(candidates.Found);
                break;
            default:
                wire.Kind = Wire.MediaCall.Types.Kind.Stop;
                break;
        }
        return wire;
    }

    private static MediaCall From(Wire.MediaCall wire) =>
        new(
            wire.Conference,
            wire.User,
            wire.JoinedSeq,
            wire.Kind switch
            {
                Wire.MediaCall.Types.Kind.Publish => new MediaRequest.Publish(
                    wire.Sdp,
                    [.. wire.Kinds.Select(kind => (MediaKind)kind)]
                ),
                Wire.MediaCall.Types.Kind.Subscribe => new MediaRequest.Subscribe([.. wire.Streams.Select(From)])
                {
                    Small = [.. wire.Small],
                },
                Wire.MediaCall.Types.Kind.Answer => new MediaRequest.Answer(wire.Sdp),
                Wire.MediaCall.Types.Kind.Candidates => new MediaRequest.Candidates(
                    (MediaWay)wire.Way,
                    [.. wire.Candidates]
                ),
                Wire.MediaCall.Types.Kind.Stop => new MediaRequest.Stop(),
                _ => throw new InvalidDataException($"Media request {wire.Kind} is unknown; update this node."),
            }
        )
        {
            Head = wire.Head,
        };

    private static Wire.MediaReply ToWire(MediaReply reply) =>
        new()
        {
            Sdp = reply.Sdp ?? "",
            IsNew = reply.IsNew,
            Sections =
            {
                reply.Sections.Select(section => new Wire.MediaReply.Types.Section
                {
                    Mid = section.Mid,
                    Stream = ToWire(section.Stream),
                }),
            },
            Failure = reply.Failure is { } failure ? (int)failure + 1 : 0,
            Text = reply.Text,
        };

    private static MediaReply From(Wire.MediaReply wire) =>
        new(wire.Sdp.Length > 0 ? wire.Sdp : null)
        {
            IsNew = wire.IsNew,
            Sections = [.. wire.Sections.Select(section => new MediaSection(section.Mid, From(section.Stream)))],
            Failure = wire.Failure > 0 ? (MediaFailure)(wire.Failure - 1) : null,
            Text = wire.Text,
        };

    public static Wire.MediaStream ToWire(MediaStream stream) =>
        new() { Person = stream.Person, Kind = (int)stream.Kind };

    public static MediaStream From(Wire.MediaStream wire) => new(wire.Person, (MediaKind)wire.Kind);
}
