using ActorCluster.MultiNode.Tests.Nemesis.Orders;

namespace ActorCluster.MultiNode.Tests;

public sealed class OrderJudgeTests
{
    [Theory]
    [InlineData("nothing", null)]
    [InlineData("duplicate booking", "does not add up")]
    [InlineData("swapped effects", "logged 2 1")]
    [InlineData("lost outcome", "still open")]
    [InlineData("duplicate job", "2 jobs")]
    [InlineData("lost message", "posted 0 times")]
    public void The_judge_finds_each_kind_of_fault(string fault, string? finding)
    {
        Booking[] needs = [new("stock-a", -2, "o"), new("stock-b", -3, "o"), new("money-c", -7, "o")];
        List<Step> steps = [new(StepKind.Place, needs), .. needs.Select(need => new Step(StepKind.Held, [need]))];
        List<Booking> bookings =
        [
            .. Enumerable.Range(1, 5).Select(step => new Booking(OrderRules.Log, 0, "o", step)),
            .. needs,
            .. needs.Select(need => new Booking(OrderRules.SoldTo(need.Ledger), -need.Amount, "o")),
        ];
        if (fault != "lost outcome")
            steps.Add(new(StepKind.Approved, []));
        if (fault == "duplicate booking")
            bookings.Add(needs[0]);
        if (fault == "swapped effects")
            bookings.Reverse(0, 2);
        var rows = new ShopRows(
            steps.ToLookup(_ => "o"),
            bookings,
            fault == "duplicate job" ? ["o", "o"] : ["o"],
            fault == "lost message" ? [] : ["o"]
        );

        var found = string.Join('\n', OrderJudge.Check(["o"], rows));

        Assert.Matches(finding ?? "^$", found);
    }
}
