namespace ActorCluster.MultiNode.Tests.Nemesis.Orders;

/// <summary>What the database holds of a shop.</summary>
/// <param name="Orders">Each order's events, in order.</param>
/// <param name="Bookings">All ledgers' events, in each ledger's order.</param>
/// <param name="Jobs">The order of each job.</param>
/// <param name="Posts">The order of each message.</param>
internal sealed record ShopRows(
    ILookup<string, Step> Orders,
    List<Booking> Bookings,
    List<string> Jobs,
    List<string> Posts
);

/// <summary>Checks a shop's rows against each other, and against the orders that were acknowledged.</summary>
internal static class OrderJudge
{
    public static IEnumerable<string> Check(IReadOnlyCollection<string> placed, ShopRows rows)
    {
        foreach (var total in rows.Bookings.GroupBy(booking => booking.Ledger.Split('-')[0], booking => booking.Amount))
            if (total.Sum() != 0)
                yield return $"The {total.Key} does not add up: {total.Sum()}.";
        foreach (var ledger in rows.Bookings.GroupBy(booking => booking.Ledger, booking => booking.Amount))
            if (ledger.Sum() < -LedgerRules.Opening)
                yield return $"{ledger.Key} is overdrawn.";
        foreach (var id in rows.Orders.Select(order => order.Key).Except(placed))
            yield return $"{id} exists, although it was rolled back.";
        var bookings = rows.Bookings.ToLookup(booking => booking.Order);
        var jobs = rows.Jobs.ToLookup(id => id);
        var posts = rows.Posts.ToLookup(id => id);
        foreach (var id in placed)
            if (
                Check(new Order([.. rows.Orders[id]]), [.. bookings[id]], jobs[id].Count(), posts[id].Count()) is
                { } violation
            )
                yield return $"{id} {violation}.";
    }

    private static string? Check(Order order, List<Booking> bookings, int jobs, int posts)
    {
        if (Count(StepKind.Place) != 1)
            return $"was placed {Count(StepKind.Place)} times";
        if (order.End() is not { } end)
            return "is still open";
        var logged = bookings.Where(booking => booking.Ledger == OrderRules.Log).Select(booking => booking.Step);
        if (!logged.SequenceEqual(Enumerable.Range(1, order.Steps.Count)))
            return $"has {order.Steps.Count} events, but logged {string.Join(' ', logged)}";
        if (Count(StepKind.Held) + Count(StepKind.Denied) != Order.Needs)
            return "did not get one outcome for each booking";
        var isPaid = end.Kind == StepKind.Approved;
        var expected = order
            .Held()
            .SelectMany(held =>
                new[]
                {
                    (held.Ledger, held.Amount),
                    (isPaid ? OrderRules.SoldTo(held.Ledger) : held.Ledger, -held.Amount),
                }
            );
        var booked = bookings
            .Where(booking => booking.Ledger != OrderRules.Log)
            .Select(booking => (booking.Ledger, booking.Amount));
        if (!booked.OrderBy(entry => entry.Ledger).SequenceEqual(expected.OrderBy(entry => entry.Item1)))
            return $"has the wrong bookings: {string.Join(' ', booked)}";
        var approvals = order.Steps.IndexOf(end) > Order.Needs ? 1 : 0;
        if (jobs != approvals || Count(StepKind.Approved) + Count(StepKind.Declined) != approvals)
            return $"has {jobs} jobs, or not their outcomes";
        return posts == (isPaid ? 1 : 0) ? null : $"was posted {posts} times";

        int Count(StepKind kind) => order.Steps.Count(step => step.Kind == kind);
    }
}
