using ActorCluster.Admin;

namespace ActorCluster.Tests.Admin;

public sealed class ToolTokenTests
{
    [Theory]
    [InlineData("new", "ours", 600, "olga")]
    [InlineData("old", "ours", -60, "olga")]
    [InlineData("new", "ours", 601, "older than ten minutes")]
    [InlineData("new", "ours", -3_600, "from the future")]
    [InlineData("new", "theirs", 0, "for another cluster")]
    [InlineData("other", "ours", 0, "not signed")]
    public void A_token_is_good_for_one_cluster_and_ten_minutes(
        string secret,
        string cluster,
        int secondsOld,
        string said
    )
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(56);
        var (who, refusal) = new ToolToken(["new", "old"]).Check(
            new ToolToken([secret]).Issue("olga", cluster, now.AddSeconds(-secondsOld)),
            "ours",
            now
        );
        Assert.Contains(said, who ?? refusal, StringComparison.Ordinal);
    }
}
