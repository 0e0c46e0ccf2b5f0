using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorCluster.MultiNode.Tests.Nemesis.Auctions;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nemesis.Orders;

/// <summary>What the orders of a run came to. <c>Ends</c> counts them by the step that ended them.</summary>
internal sealed record OrderReport(
    int Placed,
    Dictionary<string, int> Ends,
    int Bookings,
    int Jobs,
    int Posts,
    int Violations
)
{
    public override string ToString() =>
        $"Orders: {Placed} placed ({string.Join(", ", Ends.Select(end => $"{end.Key} {end.Value}"))}); "
        + $"{Bookings} bookings, {Jobs} jobs, {Posts} messages; {Violations} violations."
        + (Violations > 0 ? "" : " Money and stock add up. Each effect came once and in order. No order is open.");
}

/// <summary>Customers who place one order after the other at <see cref="OrderServer"/>, whatever happens.</summary>
internal sealed partial class Shop(IReadOnlyList<Uri> hosts) : IDisposable
{
    public const string Scenario = "orders";

    private const int Customers = 3;

    private static readonly TimeSpan s_betweenOrders = TimeSpan.FromMilliseconds(200);

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false })
    {
        Timeout = TimeSpan.FromSeconds(3),
    };
    private readonly ConcurrentQueue<string> _placed = [];
    private readonly CancellationTokenSource _giveUp = new();
    private Task _ordering = Task.CompletedTask;
    private volatile bool _isClosing;
    private int _numbers;

    public static async Task<Shop> OpenAsync(IReadOnlyList<Uri> hosts, PostgresHost database)
    {
        await using (var store = await database.OpenAsync())
            await StoreSession.On(store).RunAsync("CREATE TABLE placed(number INTEGER PRIMARY KEY)");
        var shop = new Shop(hosts);
        await shop.PostAsync(0, "/shop").WaitAsync(TimeSpan.FromMinutes(1));
        shop._ordering = Task.WhenAll(Enumerable.Range(0, Customers).Select(_ => Task.Run(shop.OrderAsync)));
        return shop;
    }

    /// <summary>Lets the orders end, and checks the database's rows. It calls no node, so it wakes nothing.</summary>
    public async Task<OrderReport> JudgeAsync(NpgsqlConnection store, TimeSpan within, Action<string> violate)
    {
        _isClosing = true;
        _giveUp.CancelAfter(within);
        await _ordering.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var db = StoreSession.On(store);
        const string Unfinished = "SELECT (SELECT count(*) FROM ac_effect) + (SELECT count(*) FROM ac_entity_key)";
        while (!_giveUp.IsCancellationRequested && await db.CountAsync(Unfinished) > 0)
            await Task.Delay(250);

        var rows = await ReadAsync(db);
        List<string> violations = [.. OrderJudge.Check(_placed, rows)];
        if (!_ordering.IsCompletedSuccessfully)
            violations.Add($"A customer got no reply. {_ordering.Exception?.Message}");
        if (await db.CountAsync(Unfinished) is > 0 and var left)
            violations.Add($"{left} effects or keys of open orders are left.");
        if (rows.Posts.Count == 0)
            violations.Add("No order was paid.");
        foreach (var violation in violations.Take(20))
            violate(violation);
        var ends = rows.Orders.CountBy(steps => $"{new Order([.. steps]).End()?.Kind}").ToDictionary();
        return new(_placed.Count, ends, rows.Bookings.Count, rows.Jobs.Count, rows.Posts.Count, violations.Count);
    }

    public void Dispose()
    {
        _giveUp.Cancel();
        _giveUp.Dispose();
        _http.Dispose();
    }

    [GeneratedRegex(@"order-\d+\.")]
    private static partial Regex PostedOrder();

    private static async Task<ShopRows> ReadAsync(StoreSession db)
    {
        var orders = await EventsAsync($"entity/{OrderRules.Kind}/");
        var ledgers = await EventsAsync($"entity/{LedgerRules.Kind}/");
        var messages = await EventsAsync("private/orders");
        return new(
            orders.ToLookup(row => row.Id, row => DataOf<Step>(row.Message)),
            ledgers.ConvertAll(row => DataOf<Booking>(row.Message)),
            await db.ReadAsync(row => row.GetString(0), $"SELECT input FROM ac_job WHERE kind = '{OrderRules.Job}'"),
            [
                .. messages
                    .SelectMany(row => PostedOrder().Matches(Encoding.Latin1.GetString(row.Message)))
                    .Select(found => found.Value[..^1]),
            ]
        );

        Task<List<(string Id, byte[] Message)>> EventsAsync(string prefix) =>
            db.ReadAsync(
                row => (row.GetString(0)[prefix.Length..], row.GetFieldValue<byte[]>(1)),
                $"SELECT persistence_id, message FROM ac_journal WHERE starts_with(persistence_id, '{prefix}') ORDER BY sequence_number"
            );

        static T DataOf<T>(byte[] row) => JsonElement.Parse(row).GetProperty("data").Deserialize<T>(LotRules.Json)!;
    }

    /// <summary>Every eleventh order has so little time that its timer races its outcomes.</summary>
    private async Task OrderAsync()
    {
        while (!_isClosing)
        {
            var number = Interlocked.Increment(ref _numbers);
            var deadline = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() + (number % 11 == 0 ? number % 100 : 5_000);
            await PostAsync(number / 3, $"/orders/{number}?deadline={deadline}");
            if (!OrderServer.IsRolledBack(number))
                _placed.Enqueue(OrderServer.IdOf(number));
            await Task.Delay(s_betweenOrders, _giveUp.Token);
        }
    }

    private async Task PostAsync(int node, string path)
    {
        for (; ; await Task.Delay(100, _giveUp.Token))
        {
            try
            {
                using var response = await _http.PostAsync(
                    new Uri(hosts[node++ % hosts.Count], path),
                    null,
                    _giveUp.Token
                );
                if (response.IsSuccessStatusCode)
                    return;
            }
            catch (Exception cause)
                when (cause is HttpRequestException or SocketException or OperationCanceledException)
            {
                // The outcome is unknown, so the next node gets the same request.
            }
        }
    }
}
