using ActorCluster.Rooms;

namespace ActorCluster.Tests.Rooms;

public sealed class MentionsTests
{
    private static readonly (string, string)[] s_members = [("ann", ""), ("u2", "Ann Lee"), ("@kim", ""), ("u4", "Émile"), ("u5", "田中")];

    [Theory]
    [InlineData("@ANN!", "ann")]
    [InlineData("(@ann lee) and @kim, @kim", "u2 @kim")]
    [InlineData("merci @émile", "u4")]
    [InlineData("ねえ@田中さん", "u5")]
    [InlineData("bob@ann.example @anna @ @", "")]
    public void Members_are_mentioned_by_id_or_display_name(string text, string users) =>
        Assert.Equal(users, string.Join(' ', Mentions.In(text, s_members)));
}
