using System.Collections.Immutable;
using ActorCluster.Controller;
using ActorCluster.Tests.Membership;

namespace ActorCluster.Tests.Controllers;

public sealed class SwitchRuleTests
{
    private static readonly ControllerPlan s_plan = new("c", ["ann", "bob", "carl"], SingletonMode.Sticky);
    private static readonly ImmutableArray<long> s_hosts = [1, 2, 3, 4];

    [Theory] // Holder, and who is wanted | to | term | what the answer is: none where the wish is to be written
    [InlineData("ann", "bob", 7, "")]
    [InlineData("ann>bob", "bob", 7, "")] // A repeat waits for the same.
    [InlineData("nobody", "bob", 7, "")]
    [InlineData("bob", "bob", 7, "done 7 ")]
    [InlineData("bob", "bob", 6, "done 7 ")] // A repeat: the first one has done it.
    [InlineData("ann", "bob", 6, "not 7 The term of c is 7, held by ann; 6 is over.")]
    [InlineData("ann", "eve", 7, "not 7 eve is not a live member; members are ann, bob, carl, dora.")]
    [InlineData("ann", "dora", 7, "not 7 dora may not run c now; ann, bob, carl may.")]
    [InlineData("ann", "carl", 7, "not 7 carl does not answer; nothing was changed.")]
    [InlineData("ann>carl", "bob", 7, "not 7 c is already moving to carl.")]
    public void Only_the_term_that_was_named_ends(string row, string to, long term, string answer) =>
        Assert.Equal(
            answer,
            Text(
                SwitchRule.Decide(s_plan, to, term, Row(row, 7), Rows.Of("ann bob carl dora eve:down"), incarnation =>
                    incarnation.Name != "carl"
                )
            )
        );

    [Theory]
    [InlineData("ann>bob", 7, "")]
    [InlineData("nobody>bob", 7, "")]
    [InlineData("bob", 8, "done 8 ")]
    [InlineData("carl", 8, "not 8 c went to carl: bob went down meanwhile, or does not have that controller.")]
    [InlineData("ann", 7, "not 7 c stays on ann: bob went down meanwhile.")]
    public void What_became_of_a_wish_is_read_from_the_row(string row, long token, string answer) =>
        Assert.Equal(answer, Text(SwitchRule.Outcome("c", "bob", 7, Row(row, token))));

    private static ControllerRow Row(string text, long token)
    {
        var (holder, wanted) = text.Split('>') is [var h, var w] ? (h, w) : (text, "");
        return holder == "nobody"
            ? new ControllerRow("c", Token: token, RequestedNode: wanted) { Hosts = s_hosts }
            : new ControllerRow("c", holder, holder[0], token, 1, wanted) { Hosts = s_hosts };
    }

    private static string Text(SwitchResult? result) =>
        result is null ? "" : $"{(result.Done ? "done" : "not")} {result.Term} {result.Reason}";
}
