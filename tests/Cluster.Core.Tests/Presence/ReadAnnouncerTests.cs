using ActorCluster.Entities;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Tests.Presence;

public sealed class ReadAnnouncerTests
{
    private readonly List<(string To, object Message)> _sent = [];

    [Fact]
    public void A_node_gets_a_commit_as_one_message_and_an_older_node_one_notice_for_each_user_in_five_seconds()
    {
        var announcer = AnnouncerFor(
            new ClientNode("new", AcceptsReadUpdates: true),
            new ClientNode("old", AcceptsReadUpdates: false)
        );

        for (var tenth = 0; tenth <= 100; tenth++)
        {
            announcer.Announce([
                new ReadPositionUpdate("ann", "raku", tenth),
                new ReadPositionUpdate("bob", "raku", tenth),
            ]);
            announcer.Tick(TimeSpan.FromMilliseconds(100 * tenth));
        }

        Assert.Equal(Enumerable.Repeat(2, 101), To("new").Select(news => ((ReadPositionsUpdate)news).Positions.Count));
        Assert.Equal(
            [("ann", 3), ("bob", 3)],
            To("old").CountBy(notice => ((RoomsChangedNotice)notice).User).Select(n => (n.Key, n.Value)).Order()
        );
    }

    [Fact]
    public void Long_names_are_split_into_messages_that_fit_a_frame_and_survive_the_wire()
    {
        var type = PresenceWire.Types.Single(type => type.Type == typeof(ReadPositionsUpdate));
        var marks = Enumerable
            .Range(1, 1_000)
            .Select(seq => new ReadPositionUpdate(new string('山', 64), new string('部', 128), seq))
            .ToList();

        AnnouncerFor(new ClientNode("new", AcceptsReadUpdates: true)).Announce(marks);

        var frames = To("new").Select(type.Write).ToList();
        Assert.All(frames, frame => Assert.InRange(frame.Length, 1, FrameBudget.Bytes));
        Assert.Equal(
            marks,
            frames.SelectMany(frame => ((ReadPositionsUpdate)type.Read("presence.reads.v1", frame)).Positions)
        );
        Assert.Equal(
            "0a0d0a03616e6e120472616b751807",
            Convert.ToHexStringLower(type.Write(new ReadPositionsUpdate([new ReadPositionUpdate("ann", "raku", 7)])))
        );
    }

    private ReadAnnouncer AnnouncerFor(params ClientNode[] nodes) =>
        new(() => nodes, (to, message) => _sent.Add((to, message)));

    private IEnumerable<object> To(string node) => _sent.Where(sent => sent.To == node).Select(sent => sent.Message);
}
