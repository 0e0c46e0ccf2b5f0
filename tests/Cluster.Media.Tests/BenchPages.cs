using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Office;
using ActorCluster.Client;
using Microsoft.Playwright;
using static ActorCluster.Media.Tests.ChatSteps;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>
/// The real chat page and a client of the bench <c>office</c> go through the same day, and must send the same commands.
/// </summary>
internal sealed class BenchPages
{
    private const string Colleague = "colleague";
    private static readonly string[] s_rooms = ["sales", "support", "board"];
    private static readonly string[] s_users = ["browser", "bench"];
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    private readonly ConcurrentQueue<string> _ofPage = new();
    private readonly ConcurrentQueue<string> _ofBench = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();

    public static Task RunAsync(IBrowser browser) => new BenchPages().CompareAsync(browser);

    /// <returns>0 if they agree.</returns>
    public static async Task<int> RunAloneAsync()
    {
        await using var nodes = new SampleNodes(1, withMedia: false);
        return await nodes.BrowseAsync([], RunAsync);
    }

    /// <summary>A frame without what differs between two users: ids, sequence numbers, texts and names.</summary>
    private static IEnumerable<string> ShapesOf(string text)
    {
        var frame = JsonNode.Parse(text)!.AsObject();
        var name = (string?)frame["cmd"];
        return name switch
        {
            null =>
            [
                $"hello {FieldsOf(frame)}",
                .. frame["rooms"]!.AsArray().Select(room => $"resume {FieldsOf(room!.AsObject())}"),
            ],

            // These are rare: the page asks when it is loaded, and for blocks also when they may have changed.
            "directory" or "blocked" => [],

            // How many names share a query depends on timing, and the page also asks for its own user.
            "users" => frame["users"]!.AsArray().Any(user => (string?)user == Colleague) ? [$"users {Colleague}"] : [],
            _ => [$"{name} {FieldsOf(frame)}"],
        };

        static string FieldsOf(JsonObject fields) =>
            string.Join(
                ' ',
                fields
                    .Where(field => field.Key is not ("op" or "id" or "cmd"))
                    .Select(field =>
                        field.Key switch
                        {
                            "room" => $"room={field.Value!.ToString().Split('-')[0]}",
                            "limit" or "newest" or "reads" => $"{field.Key}={field.Value}",
                            var key => key,
                        }
                    )
                    .Order(StringComparer.Ordinal)
            );
    }

    private static List<string> Sorted(IEnumerable<string> frames) =>
        [.. frames.SelectMany(ShapesOf).Order(StringComparer.Ordinal)];

    /// <summary>Each user has rooms of their own, so that neither sees what the other one sends.</summary>
    private static async Task PrepareAsync(ClusterClient colleague, Uri node, string user)
    {
        await using var client = new ClusterClient(new() { Hosts = [node], User = user });
        await client.ConnectAsync();
        await Task.WhenAll(
            s_rooms.Select(async room =>
            {
                await colleague.JoinAsync($"{room}-{user}");
                await client.JoinAsync($"{room}-{user}");
                await colleague.SayAsync($"{room}-{user}", "unread");
            })
        );
    }

    private async Task CompareAsync(IBrowser browser)
    {
        var node = new Uri(SampleNodes.UrlOf(0));
        await using var colleague = new ClusterClient(new() { Hosts = [node], User = Colleague });
        await colleague.ConnectAsync();
        await Task.WhenAll(s_users.Select(user => PrepareAsync(colleague, node, user)));

        await using var context = await browser.NewContextAsync();
        var page = await context.NewPageAsync();
        page.WebSocket += (_, socket) => socket.FrameSent += (_, frame) => _ofPage.Enqueue(frame.Text!);
        await page.AddInitScriptAsync(
            "WebSocket = class extends WebSocket { constructor(...all) { super(...all); window.socket = this; } };"
        );
        using var bench = new Device("bench", ["bench"], [node], 0) { Sent = _ofBench.Enqueue };

        await page.GotoAsync($"{node}?user=browser");
        bench.Start();
        await AgreeAsync("arriving");
        await OpenAsync("sales");

        // Each time, leaving the room sends the read mark that would wait for its two seconds.
        foreach (var room in (string[])["board", "sales"])
            await Task.WhenAll(s_users.Select(user => colleague.SayAsync($"{room}-{user}", "news")));
        await ReceiveAsync("news", delivered: 2);
        await OpenAsync("support");

        await page.SayAsync("an answer");
        bench.Use(model => model.Type("support-bench"));
        bench.Use(model => model.Say("support-bench", "an answer"));
        await ReceiveAsync("an answer", delivered: 3);
        await OpenAsync("sales");

        await page.EvaluateAsync("socket.close()");
        bench.Reconnect();
        await AgreeAsync("a reconnect", () =>
            Sorted(_ofPage).Count(shape => shape.StartsWith("hello", StringComparison.Ordinal)) == 2
        );
        await OpenAsync("board");
        await AgreeAsync("a silence", () => Sorted(_ofPage).Contains("ping "));
        Console.WriteLine("the bench's clients send what the page sends");

        async Task OpenAsync(string room)
        {
            await page.ChooseAsync($"{room}-browser");
            bench.Use(model => model.Open($"{room}-bench"));
            await AgreeAsync($"opening {room}");
        }

        async Task ReceiveAsync(string text, long delivered)
        {
            await Expect(page.Line(text)).ToBeVisibleAsync(Within(15));
            await AgreeAsync(text, () => bench.Use(model => model.Delivered) == delivered);
        }

        // Until the bench's client has its answers, and the page has sent the same. What the page sends later fails the
        // next step.
        async Task AgreeAsync(string step, Func<bool>? isDone = null)
        {
            var began = _clock.Elapsed;
            while (
                isDone?.Invoke() == false
                || !bench.Use(model => model.IsSettled)
                || !Sorted(_ofPage).SequenceEqual(Sorted(_ofBench))
            )
            {
                Assert.True(
                    _clock.Elapsed - began < s_patience,
                    $"After {step}, the page has sent\n{string.Join('\n', Sorted(_ofPage))}\nand the bench\n{string.Join('\n', Sorted(_ofBench))}"
                );
                await Task.Delay(20);
                bench.Use(model => model.Tick(_clock.ElapsedMilliseconds));
            }
        }
    }
}
