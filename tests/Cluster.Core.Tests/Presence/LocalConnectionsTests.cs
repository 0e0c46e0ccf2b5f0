using ActorCluster.Presence;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Tests.Presence;

public class LocalConnectionsTests
{
    private static readonly UniqueAddress Self = new(new Address("akka.tcp", "s", "a", 1), 1);
    private static readonly TimeSpan Repeat = PresenceDirectory.SilenceMax / 3;
    private readonly LocalConnections _holdings = new();

    [Fact]
    public void Only_the_first_and_the_last_connection_of_a_user_are_news()
    {
        _holdings.Change("ann", +1);
        Assert.Equal("ann", Told(0));
        _holdings.Change("ann", +1);
        _holdings.Change("ann", -1);
        Assert.Equal("-", Told(0));
        _holdings.Change("ann", -1);
        Assert.Equal("nobody", Told(0));
        Assert.Equal("-", Told(1));
    }

    [Fact]
    public void Whoever_is_held_is_told_again_now_and_then()
    {
        _holdings.Change("ann", +1);
        Assert.Equal("ann", Told(0));
        Assert.Equal("-", Told(0.9));
        Assert.Equal("ann", Told(1));
    }

    [Fact]
    public void A_later_word_has_a_higher_version()
    {
        _holdings.Change("ann", +1);
        var said = _holdings.DueAnnouncements(Self, TimeSpan.Zero)[0];
        Assert.True(_holdings.AnnouncementFor(said.Bucket, Self).Version > said.Version);
    }

    private string Told(double repeats) =>
        _holdings.DueAnnouncements(Self, repeats * Repeat) switch
        {
            [] => "-",
            [{ Users: [] }] => "nobody",
            [{ Users: [var user] }] => user,
            var more => $"{more.Count} buckets",
        };
}
