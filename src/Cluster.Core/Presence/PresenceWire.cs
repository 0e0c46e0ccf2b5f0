using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Presence;

/// <summary>Bytes of what is said of presence, by <c>presence.proto</c>.</summary>
internal static class PresenceWire
{
    /// <summary>For <see cref="WireSerializer"/>.</summary>
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<PresenceAnnouncement, Wire.Announcement>(
            "presence.announcement.v1",
            Wire.Announcement.Parser,
            a => new Wire.Announcement
            {
                Bucket = a.Bucket,
                Node = a.Node.Address.ToString(),
                NodeUid = a.Node.Uid,
                Version = a.Version,
                Users = { a.Users },
            },
            a => new PresenceAnnouncement(
                a.Bucket,
                new UniqueAddress(Address.Parse(a.Node), a.NodeUid),
                a.Version,
                a.Users
            )
        ),
        WireType.Of<PresenceQuestion, Wire.Question>(
            "presence.question.v1",
            Wire.Question.Parser,
            q => new Wire.Question
            {
                Bucket = q.Bucket,
                Number = q.Number,
                Users = { q.Users },
            },
            q => new PresenceQuestion(q.Bucket, q.Number, q.Users)
        ),
        WireType.Of<PresenceWord, Wire.Word>(
            "presence.word.v1",
            Wire.Word.Parser,
            w => new Wire.Word
            {
                Bucket = w.Bucket,
                Number = w.Number,
                User = w.User,
                Show = (int)w.Show,
                Text = w.Text,
                Erases = w.Erases,
            },
            w => new PresenceWord(w.Bucket, w.Number, w.User, (Availability)w.Show, w.Text) { Erases = w.Erases }
        ),
        WireType.Of<PresenceAnswer, Wire.Answer>(
            "presence.answer.v1",
            Wire.Answer.Parser,
            a => new Wire.Answer { Number = a.Number, People = { a.People.Select(ToWire) } },
            a => new PresenceAnswer(a.Number, [.. a.People.Select(From)])
        ),
        WireType.Of<PresenceWatch, Wire.Watch>(
            "presence.watch.v1",
            Wire.Watch.Parser,
            w => new Wire.Watch
            {
                Bucket = w.Bucket,
                Life = w.Life,
                Users = { w.Users },
            },
            w => new PresenceWatch(w.Bucket, w.Life, w.Users)
        ),
        WireType.Of<PresenceNews, Wire.News>(
            "presence.news.v1",
            Wire.News.Parser,
            n => new Wire.News
            {
                Bucket = n.Bucket,
                Life = n.Life,
                People = { n.People.Select(ToWire) },
            },
            n => new PresenceNews(n.Bucket, n.Life, [.. n.People.Select(From)])
        ),
        WireType.Of<PresenceNotice, Wire.Notice>(
            "presence.notice.v1",
            Wire.Notice.Parser,
            n => new Wire.Notice { Bucket = n.Bucket, User = n.User },
            n => new PresenceNotice(n.Bucket, n.User)
        ),
        WireType.Of<PresenceRequest, Wire.Request>(
            "presence.request.v1",
            Wire.Request.Parser,
            r => new Wire.Request { Bucket = r.Bucket },
            r => new PresenceRequest(r.Bucket)
        ),
        WireType.Of<ReadNews, Wire.Reads>(
            "presence.reads.v1",
            Wire.Reads.Parser,
            n => new Wire.Reads
            {
                Marks =
                {
                    n.Marks.Select(m => new Wire.Reads.Types.Mark
                    {
                        User = m.User,
                        Room = m.Room,
                        Seq = m.Seq,
                    }),
                },
            },
            n => new ReadNews([.. n.Marks.Select(m => new ReadMark(m.User, m.Room, m.Seq))])
        ),
    ];

    private static Wire.Person ToWire(PersonPresence person) =>
        new()
        {
            User = person.User,
            Online = person.IsOnline,
            Show = (int)person.Show,
            Text = person.Text,
            SeenUnixMs = person.LastSeen?.ToUnixTimeMilliseconds() ?? 0,
        };

    private static PersonPresence From(Wire.Person wire) =>
        new(wire.User, wire.Online)
        {
            Show = (Availability)wire.Show,
            Text = wire.Text,
            LastSeen = wire.SeenUnixMs == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(wire.SeenUnixMs),
        };
}
