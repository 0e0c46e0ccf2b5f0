using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Presence;

/// <summary>Serializes the presence messages as those of <c>presence.proto</c>.</summary>
/// <remarks>
/// The wire's names are fixed: <c>Word</c> sets a status, <c>News</c> is an update, and <c>Life</c> is a bucket's run
/// id.
/// </remarks>
internal static class PresenceWire
{
    /// <summary>The message types to register with <see cref="WireSerializer"/>.</summary>
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<PresenceAnnouncement, Wire.Announcement>(
            "presence.announcement.v1",
            Wire.Announcement.Parser,
            message => new Wire.Announcement
            {
                Bucket = message.Bucket,
                Node = message.Node.Address.ToString(),
                NodeUid = message.Node.Uid,
                Version = message.Version,
                Users = { message.Users },
            },
            wire => new PresenceAnnouncement(
                wire.Bucket,
                new UniqueAddress(Address.Parse(wire.Node), wire.NodeUid),
                wire.Version,
                wire.Users
            )
        ),
        WireType.Of<PresenceLookup, Wire.Question>(
            "presence.question.v1",
            Wire.Question.Parser,
            message => new Wire.Question
            {
                Bucket = message.Bucket,
                Number = message.Number,
                Users = { message.Users },
            },
            wire => new PresenceLookup(wire.Bucket, wire.Number, wire.Users)
        ),
        WireType.Of<SetStatus, Wire.Word>(
            "presence.word.v1",
            Wire.Word.Parser,
            message => new Wire.Word
            {
                Bucket = message.Bucket,
                Number = message.Number,
                User = message.User,
                Show = (int)message.Show,
                Text = message.Text,
                Erases = message.Erases,
            },
            wire => new SetStatus(wire.Bucket, wire.Number, wire.User, (Availability)wire.Show, wire.Text)
            {
                Erases = wire.Erases,
            }
        ),
        WireType.Of<PresenceReply, Wire.Answer>(
            "presence.answer.v1",
            Wire.Answer.Parser,
            message => new Wire.Answer { Number = message.Number, People = { message.Presences.Select(ToWire) } },
            wire => new PresenceReply(wire.Number, [.. wire.People.Select(From)])
        ),
        WireType.Of<PresenceWatch, Wire.Watch>(
            "presence.watch.v1",
            Wire.Watch.Parser,
            message => new Wire.Watch
            {
                Bucket = message.Bucket,
                Life = message.BucketRunId,
                Users = { message.Users },
            },
            wire => new PresenceWatch(wire.Bucket, wire.Life, wire.Users)
        ),
        WireType.Of<PresenceUpdate, Wire.News>(
            "presence.news.v1",
            Wire.News.Parser,
            message => new Wire.News
            {
                Bucket = message.Bucket,
                Life = message.BucketRunId,
                People = { message.Presences.Select(ToWire) },
            },
            wire => new PresenceUpdate(wire.Bucket, wire.Life, [.. wire.People.Select(From)])
        ),
        WireType.Of<RoomsChangedNotice, Wire.Notice>(
            "presence.notice.v1",
            Wire.Notice.Parser,
            message => new Wire.Notice { Bucket = message.Bucket, User = message.User },
            wire => new RoomsChangedNotice(wire.Bucket, wire.User)
        ),
        WireType.Of<AnnouncementRequest, Wire.Request>(
            "presence.request.v1",
            Wire.Request.Parser,
            message => new Wire.Request { Bucket = message.Bucket },
            wire => new AnnouncementRequest(wire.Bucket)
        ),
        WireType.Of<ReadPositionsUpdate, Wire.Reads>(
            "presence.reads.v1",
            Wire.Reads.Parser,
            message => new Wire.Reads
            {
                Marks =
                {
                    message.Marks.Select(position => new Wire.Reads.Types.Mark
                    {
                        User = position.User,
                        Room = position.Room,
                        Seq = position.Seq,
                    }),
                },
            },
            wire => new ReadPositionsUpdate([
                .. wire.Marks.Select(position => new ReadPositionUpdate(position.User, position.Room, position.Seq)),
            ])
        ),
    ];

    private static Wire.Person ToWire(PersonPresence presence) =>
        new()
        {
            User = presence.User,
            Online = presence.IsOnline,
            Show = (int)presence.Show,
            Text = presence.Text,
            SeenUnixMs = presence.LastSeen?.ToUnixTimeMilliseconds() ?? 0,
        };

    private static PersonPresence From(Wire.Person wire) =>
        new(wire.User, wire.Online)
        {
            Show = (Availability)wire.Show,
            Text = wire.Text,
            LastSeen = wire.SeenUnixMs == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(wire.SeenUnixMs),
        };
}
