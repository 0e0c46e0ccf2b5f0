using ActorCluster.Entities;

namespace ActorCluster.MultiNode.Tests.Nemesis.Auctions;

/// <summary>A reply to a bid. A bid that was sent again has several.</summary>
internal sealed record BidReply(BidPlaced Bid, EntityReply Reply);

/// <summary>What the users of a lot were told.</summary>
/// <param name="Id">The lot's.</param>
/// <param name="Replies">To its bids.</param>
/// <param name="Watched">The events that each watcher has received.</param>
internal sealed record LotRecord(
    string Id,
    IReadOnlyList<BidReply> Replies,
    IReadOnlyList<IReadOnlyList<LotEntry>> Watched
);

/// <summary>Compares what users were told with a lot's stored history.</summary>
internal static class AuctionJudge
{
    /// <summary>Returns each violation, in words.</summary>
    public static IEnumerable<string> Check(LotRecord lot, IReadOnlyList<LotEntry> history) =>
        CheckBids(lot.Replies, history)
            .Concat(CheckOutcome([.. history.Select(entry => entry.Event)]))
            .Concat(CheckWatchers(lot.Watched, history))
            .Select(violation => $"In {lot.Id}, {violation}.");

    private static IEnumerable<string> CheckBids(IReadOnlyList<BidReply> replies, IReadOnlyList<LotEntry> history)
    {
        var stored = history
            .Where(entry => entry.Event is BidPlaced)
            .ToLookup(entry => (BidPlaced)entry.Event, entry => entry.Seq);
        foreach (var (bid, reply) in replies.Distinct())
        {
            var places = stored[bid].ToList();
            if (reply.Rejection is not null)
            {
                if (places.Count > 0)
                    yield return $"a rejected bid is in the history: {bid}";
            }
            else if (places.Count != 1)
            {
                yield return $"an acknowledged bid is in the history {places.Count} times: {bid}";
            }
            else if (places[0] != reply.Seq)
            {
                yield return $"a bid was acknowledged as event {reply.Seq}, but is event {places[0]}: {bid}";
            }
        }

        foreach (var bid in stored.Select(places => places.Key).Except(replies.Select(reply => reply.Bid)))
            yield return $"a bid without a reply is in the history: {bid}";
    }

    private static IEnumerable<string> CheckOutcome(List<LotEvent> events)
    {
        if (events.OfType<Opened>().Count() is not 1 and var openings)
            yield return $"there are {openings} openings";
        var bids = events.OfType<BidPlaced>().ToList();
        if (bids.Skip(1).Where((bid, before) => bid.Amount <= bids[before].Amount).Any())
            yield return "a bid is not higher than the one before";

        var closes = events.OfType<Closed>().ToList();
        if (closes.Count != 1)
        {
            yield return $"there are {closes.Count} closes";
            yield break;
        }

        if (events[^1] is not Closed)
            yield return "an event follows the close";
        var highest = bids.MaxBy(bid => bid.Amount);
        if (closes[0] != new Closed(highest?.Bidder, highest?.Amount ?? 0))
            yield return $"the winner is not the highest bidder: {closes[0]}, {highest}";
    }

    private static IEnumerable<string> CheckWatchers(
        IReadOnlyList<IReadOnlyList<LotEntry>> watched,
        IReadOnlyList<LotEntry> history
    ) =>
        from watcher in watched.Index()
        where !watcher.Item.SequenceEqual(history)
        let same = watcher.Item.TakeWhile((entry, i) => entry == history.ElementAtOrDefault(i)).Count()
        select $"watcher {watcher.Index} saw another history: {watcher.Item.Count} events of {history.Count}, the first {same} alike";
}
