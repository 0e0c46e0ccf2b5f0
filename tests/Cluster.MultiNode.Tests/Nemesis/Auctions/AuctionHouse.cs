using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nemesis.Auctions;

/// <summary>
/// Bidders and watchers who go from one short auction to the next, whatever happens, and record what they are told.
/// </summary>
internal sealed class AuctionHouse : IDisposable
{
    public const string Scenario = "auctions";

    private const int LotsAtOnce = 3;
    private const int Bidders = 3;
    private const string Prefix = $"entity/{LotRules.Kind}/";

    private static readonly TimeSpan s_lotLasts = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan s_betweenBids = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentQueue<LotRecord> _lots = [];
    private readonly ConcurrentQueue<Task> _watching = [];
    private readonly ConcurrentQueue<string> _failures = [];
    private readonly CancellationTokenSource _giveUp = new();
    private readonly AuctionClient _client;
    private readonly int _nodes;
    private readonly Task _selling;
    private volatile bool _isClosing;
    private int _opened;

    public AuctionHouse(IReadOnlyList<Uri> hosts)
    {
        _client = new AuctionClient(hosts);
        _nodes = hosts.Count;
        _selling = Task.WhenAll(Enumerable.Range(0, LotsAtOnce).Select(_ => Task.Run(SellAsync)));
    }

    /// <summary>
    /// Lets the open lots end, and compares all lots with the database's rows. The nodes must still run.
    /// </summary>
    public async Task<AuctionReport> JudgeAsync(NpgsqlConnection store, TimeSpan within, Action<string> violate)
    {
        _isClosing = true;
        _giveUp.CancelAfter(s_lotLasts + within);
        await _selling;
        await Task.WhenAll(_watching);

        // Only the database is read, since a call would wake a lot and so fire its timer.
        var histories = await ReadAsync(store);
        while (
            !_giveUp.IsCancellationRequested && !_lots.All(lot => histories[lot.Id].Any(entry => entry.Event is Closed))
        )
        {
            await Task.Delay(250);
            histories = await ReadAsync(store);
        }

        List<string> violations =
        [
            .. _failures,
            .. _lots.SelectMany(lot => AuctionJudge.Check(lot, [.. histories[lot.Id]])),
        ];
        var events = histories.SelectMany(history => history).Select(entry => entry.Event).ToList();
        var replies = _lots
            .SelectMany(lot => lot.Replies)
            .DistinctBy(reply => reply.Bid)
            .Select(reply => reply.Reply)
            .ToList();
        if (!events.OfType<BidPlaced>().Any())
            violations.Add("No bid was accepted.");
        foreach (var violation in violations.Take(20))
            violate(violation);
        return new AuctionReport
        {
            Lots = _lots.Count,
            Closes = events.OfType<Closed>().Count(),
            Winners = events.Count(happened => happened is Closed { Winner: not null }),
            Acknowledged = replies.Count(reply => reply.Rejection is null),
            Rejected = replies.Count(reply => reply.Rejection is not null),
            Stored = events.OfType<BidPlaced>().Count(),
            Retries = _client.Retries,
            Watchers = _lots.Sum(lot => lot.Watched.Count),
            Resumes = _client.Resumes,
            Violations = violations.Count,
        };
    }

    public void Dispose()
    {
        _isClosing = true;
        _giveUp.Cancel();
        _giveUp.Dispose();
        _client.Dispose();
    }

    private static async Task<ILookup<string, LotEntry>> ReadAsync(NpgsqlConnection store)
    {
        var rows = await StoreSession
            .On(store)
            .ReadAsync(
                row =>
                    (
                        Lot: row.GetString(0)[Prefix.Length..],
                        Entry: new LotEntry(row.GetInt64(1), EventOf(row.GetFieldValue<byte[]>(2)))
                    ),
                $"""
                SELECT persistence_id, sequence_number, message
                FROM ac_journal
                WHERE starts_with(persistence_id, '{Prefix}')
                ORDER BY sequence_number
                """
            );
        return rows.ToLookup(row => row.Lot, row => row.Entry);
    }

    private static LotEvent EventOf(byte[] message)
    {
        using var row = JsonDocument.Parse(message);
        var name = row.RootElement.GetProperty("name").GetString();
        var type = LotRules
            .Json.GetTypeInfo(typeof(LotEvent))
            .PolymorphismOptions!.DerivedTypes.Single(type => Equals(type.TypeDiscriminator, name));
        return (LotEvent)row.RootElement.GetProperty("data").Deserialize(type.DerivedType, LotRules.Json)!;
    }

    private async Task SellAsync()
    {
        while (!_isClosing)
        {
            var number = Interlocked.Increment(ref _opened);
            await RecordFailureAsync($"lot-{number}", SellAsync($"lot-{number}", number));
        }
    }

    /// <summary>
    /// Every fourth lot has no watchers and is left early, so that nothing but its stored timer can wake it after a
    /// crash.
    /// </summary>
    private async Task SellAsync(string id, int number)
    {
        var isLeftAlone = number % 4 == 0;
        var replies = new List<BidReply>();
        var watched = Enumerable.Range(0, isLeftAlone ? 0 : _nodes).Select(_ => new List<LotEntry>()).ToList();
        _lots.Enqueue(new LotRecord(id, replies, watched));
        foreach (var (node, seen) in watched.Index())
        {
            var movesAfter = node == number % _nodes ? 10 : int.MaxValue;
            _watching.Enqueue(
                RecordFailureAsync(
                    $"watcher {node} of {id}",
                    _client.WatchAsync(node, id, seen, movesAfter, _giveUp.Token)
                )
            );
        }

        // The end is by this process's clock, since those of the nodes jump.
        await _client.SendAsync(
            number,
            id,
            new Open(DateTimeOffset.UtcNow + s_lotLasts),
            "seller",
            Guid.NewGuid(),
            _giveUp.Token
        );
        var opened = Stopwatch.GetTimestamp();
        var bidsFor = s_lotLasts * (isLeftAlone ? 0.3 : 1.1);
        var price = 0;
        await Task.WhenAll(Enumerable.Range(0, Bidders).Select(BidAsync));

        async Task BidAsync(int bidder)
        {
            for (var turn = 0; Stopwatch.GetElapsedTime(opened) < bidsFor; turn++)
            {
                var bid = new BidPlaced(
                    Guid.NewGuid(),
                    $"bidder{bidder}",
                    Interlocked.Add(ref price, 10) - Random.Shared.Next(20)
                );
                await PlaceAsync(bidder + turn, bid);
                if (turn % 5 == 0)
                    await PlaceAsync(bidder + turn + 1, bid); // As after a lost reply, on another node.
                await Task.Delay(s_betweenBids, _giveUp.Token);
            }
        }

        async Task PlaceAsync(int node, BidPlaced bid)
        {
            var reply = await _client.SendAsync(
                node,
                id,
                new Bid(bid.Id, bid.Amount),
                bid.Bidder!,
                bid.Id,
                _giveUp.Token
            );
            lock (replies)
                replies.Add(new BidReply(bid, reply));
        }
    }

    private async Task RecordFailureAsync(string what, Task work)
    {
        try
        {
            await work;
        }
        catch (OperationCanceledException)
        {
            _failures.Enqueue($"At the end, {what} was still waiting.");
        }
        catch (InvalidOperationException failure)
        {
            _failures.Enqueue($"In {what}, {failure.Message}");
            _isClosing = true;
        }
    }
}
