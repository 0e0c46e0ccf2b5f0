using ActorCluster.Entities;
using ActorCluster.MultiNode.Tests.Nemesis;
using ActorCluster.MultiNode.Tests.Nemesis.Auctions;

namespace ActorCluster.MultiNode.Tests;

public sealed class AuctionJudgeTests
{
    private static readonly Opened s_opened = new(DateTimeOffset.UnixEpoch);
    private static readonly BidPlaced s_ann = new(Guid.NewGuid(), "ann", 20);
    private static readonly BidPlaced s_bob = new(Guid.NewGuid(), "bob", 30);
    private static readonly BidPlaced s_eve = new(Guid.NewGuid(), "eve", 25);
    private static readonly Closed s_closed = new("bob", 30);
    private static readonly BidReply[] s_replies =
    [
        new(s_ann, new(2)),
        new(s_bob, new(3)),
        new(s_eve, new(3, "TooLow")),
    ];
    private static readonly LotEntry[] s_history = History(s_opened, s_ann, s_bob, s_closed);

    [Fact]
    public void A_correct_auction_has_no_violation() =>
        Assert.Empty(Check([.. s_replies, s_replies[0]], s_history, s_history, s_history));

    [Fact]
    public void A_lot_without_bids_has_no_winner() => Assert.Empty(Check([], History(s_opened, new Closed(null, 0))));

    [Fact]
    public void A_lost_bid_is_found() =>
        Finds("acknowledged bid is in the history 0 times", s_opened, s_ann, new Closed("ann", 20));

    [Fact]
    public void A_duplicated_bid_is_found() =>
        Finds("acknowledged bid is in the history 2 times", s_opened, s_ann, s_bob, s_bob, s_closed);

    [Fact]
    public void A_rejected_bid_in_the_history_is_found() =>
        Finds("a rejected bid is in the history", s_opened, s_ann, s_eve, s_bob, s_closed);

    [Fact]
    public void A_bid_at_another_place_is_found() =>
        Finds("acknowledged as event 2, but is event 3", s_opened, s_bob, s_ann, s_closed);

    [Fact]
    public void A_lower_bid_that_was_accepted_is_found() =>
        Finds("not higher than the one before", s_opened, s_bob, s_ann, s_closed);

    [Fact]
    public void A_bid_that_nobody_made_is_found() =>
        Finds("without a reply", s_opened, s_ann, s_bob, s_bob with { Amount = 40 }, s_closed);

    [Fact]
    public void A_second_opening_is_found() => Finds("2 openings", s_opened, s_ann, s_bob, s_opened, s_closed);

    [Fact]
    public void A_missing_close_is_found() => Finds("0 closes", s_opened, s_ann, s_bob);

    [Fact]
    public void A_second_close_is_found() => Finds("2 closes", s_opened, s_ann, s_bob, s_closed, s_closed);

    [Fact]
    public void A_bid_after_the_close_is_found() =>
        Finds("an event follows the close", s_opened, s_ann, s_closed, s_bob);

    [Theory]
    [InlineData("ann", 30)]
    [InlineData("bob", 20)]
    [InlineData(null, 0)]
    public void A_wrong_winner_or_price_is_found(string? winner, int price) =>
        Finds("the winner is not the highest bidder", s_opened, s_ann, s_bob, new Closed(winner, price));

    [Fact]
    public void A_retry_that_is_decided_again_is_found() =>
        Assert.Contains(
            "a rejected bid",
            Assert.Single(Check([.. s_replies, new(s_ann, new EntityReply(3, "TooLow"))], s_history))
        );

    [Theory]
    [InlineData(0, 2, 3)]
    [InlineData(0, 1, 1, 2, 3)]
    [InlineData(0, 2, 1, 3)]
    [InlineData(0, 1, 2)]
    public void A_watcher_with_a_gap_a_repeat_another_order_or_no_end_is_found(params int[] seen) =>
        Assert.Contains(
            "watcher 1 saw another history",
            Assert.Single(Check(s_replies, s_history, s_history, [.. seen.Select(i => s_history[i])]))
        );

    [Fact]
    public void A_watcher_who_saw_an_event_that_is_not_stored_is_found() =>
        Assert.Contains(
            "watcher 0 saw another history",
            Assert.Single(Check(s_replies, s_history, History(s_opened, s_eve, s_bob, s_closed)))
        );

    [Fact]
    public void Auctions_run_under_mixed_faults_and_only_on_their_own_server()
    {
        Assert.True(NemesisOptions.Parse(["--scenario", "auctions"]) is { HasAuctions: true, Scenario: null });
        Assert.Throws<FormatException>(() =>
            NemesisOptions.Parse(["--scenario", "auctions", "--existing-cluster", "akka"])
        );
    }

    private static void Finds(string violation, params LotEvent[] stored) =>
        Assert.Contains(Check(s_replies, History(stored)), found =>
            found.Contains(violation, StringComparison.Ordinal)
        );

    private static LotEntry[] History(params LotEvent[] events) =>
        [.. events.Select((happened, i) => new LotEntry(i + 1, happened))];

    private static List<string> Check(BidReply[] replies, LotEntry[] history, params LotEntry[][] watched) =>
        [.. AuctionJudge.Check(new LotRecord("lot-7", replies, watched), history)];
}
