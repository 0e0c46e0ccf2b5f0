using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Presence;

/// <summary>Serializes the presence messages as those of <c>presence.proto</c>.</summary>
internal static class PresenceWire
{
    /// <summary>The message types to register with <see cref="WireSerializer"/>.</summary>
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<PresenceAnnouncement, Wire.PresenceAnnouncement>(
            "presence.announcement.v1",
            Wire.PresenceAnnouncement.Parser,
            ToWire,
            From
        ),
        WireType.Of<PresenceLookup, Wire.PresenceLookup>(
            "presence.question.v1",
            Wire.PresenceLookup.Parser,
            message => new Wire.PresenceLookup
            {
                Bucket = message.Bucket,
                Number = message.Number,
                Users = { message.Users },
            },
            wire => new PresenceLookup(wire.Bucket, wire.Number, wire.Users)
        ),
        WireType.Of<SetStatus, Wire.SetStatus>(
            "presence.word.v1",
            Wire.SetStatus.Parser,
            message => new Wire.SetStatus
            {
                Bucket = message.Bucket,
                Number = message.Number,
                User = message.User,
                Show = (int)message.Show,
                Text = message.Text,
                Erases = message.Erases,
                KeepsShow = message.Keeps.HasFlag(StatusParts.Show),
                KeepsText = message.Keeps.HasFlag(StatusParts.Text),
                ClientHigh = ClientWire.High(message.Id.Client),
                ClientLow = ClientWire.Low(message.Id.Client),
                ClientSeq = message.Id.Sequence,
            },
            wire => new SetStatus(wire.Bucket, wire.Number, wire.User, (Availability)wire.Show, wire.Text)
            {
                Erases = wire.Erases,
                Keeps = (wire.KeepsShow ? StatusParts.Show : default) | (wire.KeepsText ? StatusParts.Text : default),
                Id = new CommandId(ClientWire.Client(wire.ClientHigh, wire.ClientLow), wire.ClientSeq),
            }
        ),
        WireType.Of<PresenceReply, Wire.PresenceReply>(
            "presence.answer.v1",
            Wire.PresenceReply.Parser,
            message => new Wire.PresenceReply
            {
                Number = message.Number,
                Presences = { message.Presences.Select(ToWire) },
            },
            wire => new PresenceReply(wire.Number, [.. wire.Presences.Select(From)])
        ),
        WireType.Of<PresenceWatch, Wire.PresenceWatch>("presence.watch.v1", Wire.PresenceWatch.Parser, ToWire, From),
        WireType.Of<PresenceUpdate, Wire.PresenceUpdate>(
            "presence.news.v1",
            Wire.PresenceUpdate.Parser,
            message => new Wire.PresenceUpdate
            {
                Bucket = message.Bucket,
                BucketRunId = message.BucketRunId,
                Presences = { message.Presences.Select(ToWire) },
            },
            wire => new PresenceUpdate(wire.Bucket, wire.BucketRunId, [.. wire.Presences.Select(From)])
        ),
        WireType.Of<RoomsChangedNotice, Wire.RoomsChangedNotice>(
            "presence.notice.v1",
            Wire.RoomsChangedNotice.Parser,
            message => new Wire.RoomsChangedNotice { Bucket = message.Bucket, User = message.User },
            wire => new RoomsChangedNotice(wire.Bucket, wire.User)
        ),
        WireType.Of<AnnouncementRequest, Wire.AnnouncementRequest>(
            "presence.request.v1",
            Wire.AnnouncementRequest.Parser,
            message => new Wire.AnnouncementRequest { Bucket = message.Bucket },
            wire => new AnnouncementRequest(wire.Bucket)
        ),
        WireType.Of<ReadPositionsUpdate, Wire.ReadPositionsUpdate>(
            "presence.reads.v1",
            Wire.ReadPositionsUpdate.Parser,
            message => new Wire.ReadPositionsUpdate
            {
                Positions =
                {
                    message.Positions.Select(position => new Wire.ReadPositionsUpdate.Types.Position
                    {
                        User = position.User,
                        Room = position.Room,
                        Seq = position.Seq,
                    }),
                },
            },
            wire => new ReadPositionsUpdate([
                .. wire.Positions.Select(position => new ReadPositionUpdate(
                    position.User,
                    position.Room,
                    position.Seq
                )),
            ])
        ),
        WireType.Of<PresenceBatch, Wire.PresenceBatch>(
            "presence.batch.v1",
            Wire.PresenceBatch.Parser,
            batch => new Wire.PresenceBatch
            {
                Announcements = { batch.Messages.OfType<PresenceAnnouncement>().Select(ToWire) },
                Watches = { batch.Messages.OfType<PresenceWatch>().Select(ToWire) },
            },
            wire => new PresenceBatch([.. wire.Announcements.Select(From), .. wire.Watches.Select(From)])
        ),
    ];

    private static Wire.PresenceAnnouncement ToWire(PresenceAnnouncement message) =>
        new()
        {
            Bucket = message.Bucket,
            Node = message.Node.Address.ToString(),
            NodeUid = message.Node.Uid,
            Version = message.Version,
            Users = { message.Users },
        };

    private static PresenceAnnouncement From(Wire.PresenceAnnouncement wire) =>
        new(wire.Bucket, new UniqueAddress(Address.Parse(wire.Node), wire.NodeUid), wire.Version, wire.Users);

    private static Wire.PresenceWatch ToWire(PresenceWatch message) =>
        new()
        {
            Bucket = message.Bucket,
            BucketRunId = message.BucketRunId,
            Users = { message.Users },
        };

    private static PresenceWatch From(Wire.PresenceWatch wire) => new(wire.Bucket, wire.BucketRunId, wire.Users);

    private static Wire.PersonPresence ToWire(PersonPresence presence) =>
        new()
        {
            User = presence.User,
            Online = presence.IsOnline,
            Show = (int)presence.Show,
            Text = presence.Text,
            SeenUnixMs = presence.LastSeen?.ToUnixTimeMilliseconds() ?? 0,
        };

    private static PersonPresence From(Wire.PersonPresence wire) =>
        new(wire.User, wire.Online)
        {
            Show = (Availability)wire.Show,
            Text = wire.Text,
            LastSeen = wire.SeenUnixMs == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(wire.SeenUnixMs),
        };
}
