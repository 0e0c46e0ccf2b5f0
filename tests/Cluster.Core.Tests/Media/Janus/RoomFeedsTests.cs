using System.Text.Json;
using ActorCluster.Media;
using ActorCluster.Media.Janus;

namespace ActorCluster.Tests.Media.Janus;

public sealed class RoomFeedsTests
{
    [Fact]
    public void Streams_come_and_go_with_their_connection()
    {
        var feeds = After(
            """{"publishers":[{"id":"bob#2","streams":[{"mid":"0","description":"Audio"},{"mid":"1","description":"Camera"}]},{"id":"ann#1","streams":[{"mid":"0","description":"Audio"}]}]}"""
        );
        Assert.Equal(
            [new("ann", MediaKind.Audio), new("bob", MediaKind.Audio), new("bob", MediaKind.Camera)],
            feeds.Streams.Keys
        );
        Assert.Equal(new FeedStream("bob#2", "1"), feeds.Streams[new("bob", MediaKind.Camera)]);

        Assert.Equal([new("ann", MediaKind.Audio)], Apply(feeds, """{"unpublished":"bob#2"}""").Streams.Keys);
        Assert.Same(feeds, Apply(feeds, """{"leaving":"ok","reason":"kicked"}"""));
    }

    [Fact]
    public void The_newest_connection_of_a_person_counts()
    {
        var feeds = After(
            """{"publishers":[{"id":"ann#1","streams":[{"mid":"0","description":"Audio"}]},{"id":"ann#10","streams":[{"mid":"3","description":"Audio"}]},{"id":"ann#9","streams":[]}]}"""
        );
        Assert.Equal(new FeedStream("ann#10", "3"), Assert.Single(feeds.Streams).Value);
    }

    [Theory]
    [InlineData("""{"publishers":[{"id":"eve#1","streams":[{"mid":"0","description":"Audio"}]}]}""")] // Not ours.
    [InlineData(
        """{"publishers":[{"id":"ann#1","streams":[{"mid":"0","description":"Audio","disabled":true},{"mid":"1","description":"Smell"},{"mid":"2","description":"7"},{"mid":3},4]}]}"""
    )]
    [InlineData("""{"publishers":{"id":"ann#1"}}""")]
    [InlineData("""{"publishers":[7,null,{"id":7}]}""")]
    [InlineData("""{"publishers":[{"id":"\ud800"}],"leaving":"\ud800"}""")]
    [InlineData("7")]
    public void What_cannot_be_is_passed_over(string told) => Assert.Empty(After(told).Streams);

    private static RoomFeeds After(string told) => Apply(RoomFeeds.Empty, told);

    private static RoomFeeds Apply(RoomFeeds feeds, string told) =>
        feeds.Apply(JsonElement.Parse(told), feed => !feed.StartsWith("eve", StringComparison.Ordinal));
}
