using System.Diagnostics;
using ActorCluster.Client;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>
/// One user has 1,000 rooms and 20 connections, two of them pages. Prints a line for each thing that was seen.
/// </summary>
internal static class HeavyUserPages
{
    private const int Connections = 20;

    private static readonly string[] s_rooms = [.. Enumerable.Range(0, 1_000).Select(room => $"room-{room:000}")];

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        await using var nodes = new SampleNodes(1, withMedia: false);
        return await nodes.BrowseAsync(Meeting.Arguments, async browser =>
        {
            await using var bob = await ConnectAsync("bob", s_rooms[^1..]);
            var devices = await Task.WhenAll(
                Enumerable.Range(2, Connections - 2).Select(_ => ConnectAsync("ann", s_rooms))
            );
            var page = await OpenAsync(browser, bob);
            await LoopAsync(page, bob, devices);
            foreach (var device in devices)
                await device.DisposeAsync();
        });
    }

    private static async Task<IPage> OpenAsync(IBrowser browser, ClusterClient bob)
    {
        var watch = Stopwatch.StartNew();
        var (page, tab) = (await browser.OpenChatAsync(0, "ann"), await browser.OpenChatAsync(0, "ann"));
        foreach (var one in (IPage[])[page, tab])
            await one.ChooseAsync("room-001");
        await Expect(page.Locator("#rooms [part~=room]")).ToHaveCountAsync(s_rooms.Length);
        await page.FillAsync("#text", "A draft");
        await bob.SayAsync("room-999", "In the last room");
        await Expect(tab.Room("room-999").Locator(".mark")).ToHaveTextAsync("1", new() { Timeout = 15_000 });
        await page.ChooseAsync("room-999");
        await Expect(page.Line("In the last room")).ToBeVisibleAsync();
        await Expect(tab.Room("room-999").Locator(".mark")).ToBeHiddenAsync();
        Console.WriteLine(
            $"two pages list 1,000 rooms and share a read mark, after {watch.Elapsed.TotalSeconds:0.0} s"
        );
        return page;
    }

    /// <summary>Half of the devices send <c>read</c> as fast as it is answered, and the others <c>rooms</c>.</summary>
    private static async Task LoopAsync(IPage page, ClusterClient bob, ClusterClient[] devices)
    {
        using var stop = new CancellationTokenSource();
        var watch = Stopwatch.StartNew();
        var answers = new int[2];
        var loops = devices
            .Select(
                (device, index) =>
                    Task.Run(async () =>
                    {
                        for (var seq = 1; ; seq++, Interlocked.Increment(ref answers[index % 2]))
                            await (
                                index % 2 == 0
                                    ? device.MarkReadAsync("room-999", seq, stop.Token)
                                    : device.RoomsAsync(stop.Token)
                            );
                    })
            )
            .ToList();

        var slowest = TimeSpan.Zero;
        while (watch.Elapsed < TimeSpan.FromSeconds(4))
        {
            var began = watch.Elapsed;
            await bob.SayAsync("room-999", "Still there?");
            await bob.RoomsAsync();
            slowest = TimeSpan.FromTicks(Math.Max(slowest.Ticks, (watch.Elapsed - began).Ticks));
        }

        await page.ChooseAsync("room-001");
        await Expect(page.Locator("#text")).ToHaveValueAsync("A draft");
        await stop.CancelAsync();
        foreach (var loop in loops)
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
        Assert.InRange(slowest.TotalSeconds, 0, 3);
        var reads = 6 + (watch.Elapsed.TotalSeconds / 2); // The documented pace. The devices share each read.
        Assert.InRange(answers[1], 1, reads * devices.Length / 2);
        Console.WriteLine(
            $"{answers[0]} read marks and {answers[1]} lists in a loop: others wait {slowest.TotalMilliseconds:0} ms at most"
        );
    }

    private static async Task<ClusterClient> ConnectAsync(string user, string[] rooms)
    {
        var client = new ClusterClient(new() { Hosts = [new Uri(SampleNodes.UrlOf(0))], User = user });
        await client.ConnectAsync();
        foreach (var some in rooms.Chunk(20))
            await Task.WhenAll(some.Select(room => client.JoinAsync(room)));
        return client;
    }
}
