namespace ActorCluster.MultiNode.Tests.Nemesis.Auctions;

/// <summary>What the auctions of a run came to.</summary>
internal sealed record AuctionReport
{
    public int Lots { get; init; }

    public int Closes { get; init; }

    public int Winners { get; init; }

    public int Acknowledged { get; init; }

    public int Rejected { get; init; }

    /// <summary>Bids in the database.</summary>
    public int Stored { get; init; }

    /// <summary>Commands that were sent again for lack of a reply.</summary>
    public int Retries { get; init; }

    public int Watchers { get; init; }

    /// <summary>How often watchers went on from their cursor on another node.</summary>
    public int Resumes { get; init; }

    public int Violations { get; init; }

    public override string ToString() =>
        $"Auctions: {Lots} lots, {Closes} closes, {Winners} winners; {Acknowledged} bids acknowledged, {Stored} stored, {Rejected} rejected, "
        + $"{Retries} retries; {Watchers} watchers, {Resumes} resumes; {Violations} violations."
        + (
            Violations > 0
                ? ""
                : " Each acknowledged bid is in the history once, and no rejected one is. "
                    + "Each lot closed once, for its highest bidder. All watchers saw that history."
        );
}
