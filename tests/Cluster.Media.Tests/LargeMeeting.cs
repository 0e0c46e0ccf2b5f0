using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>A meeting with more participants than tiles. It needs no media server.</summary>
internal static class LargeMeeting
{
    private const string Crowd = """
        async () => {
          const { ClusterClient } = await import('/actor-cluster-client.js');
          const { Conference } = await import('/actor-cluster-conference.js');
          window.crowd = [];
          for (let i = 0; i < 27; i++) {
            const client = new ClusterClient({ hosts: [location.origin], user: `p${i}` });
            await client.connect();
            crowd.push(new Conference(client, 'plenary'));
            await crowd[i].join();
          }
          for (const i of [26, 3, 11]) await crowd[i].do('hand');
        }
        """;

    /// <summary>The chat page belongs to fay, and runs the other participants too.</summary>
    public static async Task RunAsync(IBrowser browser, IPage chat)
    {
        var host = await browser.OpenCallAsync(
            CallSteps.AddressOf(0, "gil", "plenary"),
            "Object.defineProperty(navigator, 'hardwareConcurrency', { value: 4 });"
        );
        await host.WaitForFunctionAsync("() => mirror.videoHeight === 720");
        await host.ClickAsync("#try-camera");
        await host.JoinCallAsync();
        await chat.EvaluateAsync(Crowd);
        await Expect(host.Locator("#waiting .who")).ToHaveTextAsync(["p26", "p3", "p11"]);
        await host.ClickAsync("#hand");
        await host.ReadsAsync("#hands", "4");
        await host.ReloadAsync();
        await host.JoinCallAsync();
        await host.ReadsAsync("#hands", "4");
        await host.ClickAsync("#hand");
        await Expect(host.Locator("#waiting .who")).ToHaveTextAsync(["p26", "p3", "p11"]);
        await host.ReadsAsync("#hands", "3");
        await Expect(host.Locator("#people [data-user=p26]")).ToBeVisibleAsync();
        await host.GetByText("+3 more").ClickAsync();
        await host.ReadsAsync("#roster li:first-child", "1. p26");
        await host.LooksGoodAsync("a large meeting");
        await host.ClickAsync("#mute-all");
        await chat.WaitForFunctionAsync(
            "() => [...crowd[0].people].every(([user, { muted }]) => muted === (user !== 'gil'))"
        );
        await host.ClickAsync("#share");
        await host.FillAsync("#whom", "fay");
        await host.ClickAsync("#invite button");
        await Expect(chat.Room("plenary")).ToContainTextAsync("invited");
        await host.Keyboard.PressAsync("Escape");
        await host.GetByRole(AriaRole.Link, new() { Name = "Chat" }).ClickAsync();
        await host.AgreeAsync();
        await chat.WaitForFunctionAsync("() => !crowd[0].people.has('gil')", null, new() { Timeout = 10_000 });

        // Chromium can drop a request to close a page that is navigating, and Playwright then waits for ever.
        await host.WaitForSelectorAsync("#room-name");
        await host.Context.CloseAsync();
        Console.WriteLine("hands keep their order, all are muted, and a link leaves the meeting");
    }
}
