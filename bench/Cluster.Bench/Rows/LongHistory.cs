using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.Bench.Rows;

/// <summary>Imports a tenth of a history and then the rest, and times the same requests after each.</summary>
internal static class LongHistory
{
    private const int Periods = 10;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var bed = new ImportBed((options.Messages ?? 30_000_000) / Periods, options.Postgres, folder);
        var store = bed.NewStore("long");
        var importing = new Stopwatch();
        await ImportAsync(0, 1).ConfigureAwait(false);
        var small = await MeasureAsync(bed, store, GuestOf(0)).ConfigureAwait(false);
        await ImportAsync(1, Periods).ConfigureAwait(false);
        var large = await MeasureAsync(bed, store, GuestOf(Periods - 1)).ConfigureAwait(false);

        Dictionary<string, double> more = new()
        {
            ["import_s"] = importing.Elapsed.TotalSeconds,
            ["tool_mb"] = bed.PeakMb,
        };
        foreach (var name in small.Keys)
            (more[$"{name}_tenth_ms"], more[$"{name}_ms"]) = (small[name], large[name]);
        return new("long-history", small.Keys.Max(name => large[name] / small[name]), "times as long, at most")
        {
            More = more,
            Config = new Dictionary<string, JsonNode?>
            {
                ["messages"] = bed.Messages * Periods,
                ["store"] = options.Postgres ? "postgres" : "sqlite",
            },
        };

        async Task ImportAsync(int first, int end)
        {
            bed.WriteArchive(first, end, GuestOf(end - 1));
            await using var node = await bed.StartAsync(store).ConfigureAwait(false);
            importing.Start();
            await bed.ToolAsync("import", bed.Archive, store).ConfigureAwait(false);
            await ImportBed.IndexedAsync(node.Store).ConfigureAwait(false);
            await FollowedAsync(node.Store).ConfigureAwait(false);
            importing.Stop();
        }
    }

    private static string GuestOf(int period) => $"guest{period}";

    /// <summary>Waits until the tasks that derive tables from the journal have caught up.</summary>
    private static async Task FollowedAsync(StoreAddress store)
    {
        var reader = new StoreReader(store);
        JournalProgress[] tasks =
        [
            new MentionTables(store).Progress,
            new UncountedTable(store).Progress,
            new ReplyTable(store).Progress,
            new UserSpans(store, reader).Progress,
        ];
        foreach (var task in tasks)
        {
            while (await task.NextAsync(reader, UserSpans.Size, default).ConfigureAwait(false) is { HasMore: true })
                await Task.Delay(100).ConfigureAwait(false);
        }
    }

    private static async Task<Dictionary<string, double>> MeasureAsync(ImportBed bed, StoreOptions store, string guest)
    {
        await using var node = await bed.StartAsync(store).ConfigureAwait(false);
        var rooms = node.Rooms;
        return new()
        {
            ["open"] = await MedianAsync(200, OpenAsync).ConfigureAwait(false),
            ["list"] = await MedianAsync(200, _ => rooms.InboxOfAsync(ImportBed.Reader)).ConfigureAwait(false),
            ["common_word"] = await MedianAsync(100, run => SearchAsync(ImportBed.Words[run % 100]))
                .ConfigureAwait(false),
            ["rare_word"] = await MedianAsync(100, run => SearchAsync(ImportBed.Words[^(run + 1)]))
                .ConfigureAwait(false),
            ["unknown_word"] = await MedianAsync(100, run =>
                    SearchAsync($"{ImportBed.Words[run]}{ImportBed.Words[^(run + 1)]}")
                )
                .ConfigureAwait(false),
            ["export"] = await MedianAsync(5, _ => node.Users.ExportAsync(guest, Stream.Null)).ConfigureAwait(false),
            ["erasure"] = await TimeAsync(() => node.Users.EraseAsync(guest)).ConfigureAwait(false),
        };

        // Each room is inactive, so its actor is loaded.
        async Task OpenAsync(int room)
        {
            await rooms.JoinAsync(History.RoomOf(room), $"user{room}").ConfigureAwait(false);
            await rooms.HistoryBeforeAsync(History.RoomOf(room), long.MaxValue, 50).ConfigureAwait(false);
        }

        // Until it has 20 messages or has searched all, which may take several pages.
        async Task SearchAsync(string text)
        {
            var query = new SearchQuery { Text = text };
            do
            {
                var page = await rooms.FindMessagesAsync(ImportBed.Reader, query).ConfigureAwait(false);
                query = query with { Before = page.Before, Limit = query.Limit - page.Messages.Count };
            } while (query is { Before: > 0, Limit: > 0 });
        }
    }

    /// <summary>As many runs again come first, to warm up.</summary>
    private static async Task<double> MedianAsync(int runs, Func<int, Task> run)
    {
        List<double> times = [];
        for (var number = 0; number < 2 * runs; number++)
            times.Add(await TimeAsync(() => run(number)).ConfigureAwait(false));
        return times.Skip(runs).Order().ElementAt(runs / 2);
    }

    private static async Task<double> TimeAsync(Func<Task> run)
    {
        var since = Stopwatch.StartNew();
        await run().ConfigureAwait(false);
        return since.Elapsed.TotalMilliseconds;
    }
}
