using ActorCluster.Links;
using ActorCluster.Tests.Membership;

namespace ActorCluster.Tests.Links;

public sealed class RelayedLinkRuleTests
{
    [Theory]
    [InlineData("ann bob carl", "bob", 0, "carl")]
    [InlineData("ann:starting bob carl", "bob", 7, "carl")]
    [InlineData("ann bob carl:down dora:starting", "bob", 0, "")]
    [InlineData("ann bob carl", "bob carl", 0, "")]
    [InlineData("ann bob carl dora eve finn", "bob", 0, "carl dora eve")]
    [InlineData("ann bob carl dora eve finn", "bob", 1, "finn carl dora")]
    [InlineData("ann bob carl dora eve finn", "bob carl dora", 0, "eve finn")]
    [InlineData("ann bob carl dora eve finn", "bob carl dora eve", 0, "")]
    public void Whom_ann_asks_to_pass_her_on(string rows, string broken, int turn, string asked)
    {
        var snapshot = Rows.Of(rows);
        var helpers = RelayedLinkRule.SelectIntermediates(
            snapshot,
            snapshot.Find("ann").Id,
            [.. broken.Split(' ').Select(name => snapshot.Find(name).Id)],
            turn
        );
        Assert.Equal(asked, string.Join(' ', helpers.Select(row => row.Name)));
    }
}
