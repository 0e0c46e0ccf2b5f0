using Microsoft.Playwright;
using static ActorCluster.Media.Tests.CallSteps;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>A scheduled webinar on the sample's page. Prints a line for each thing that was seen.</summary>
internal static class WebinarPages
{
    private const string Name = "all hands";

    /// <summary>The page goes on sending, whatever it is told.</summary>
    private const string IgnoreTheServer = """
        () => {
          RTCPeerConnection.prototype.close = RTCRtpSender.prototype.replaceTrack = MediaStreamTrack.prototype.stop = () => {};
          window.sent = async () => {
            const sending = connections.findLast(connection => connection.getSenders().some(sender => sender.track));
            return [...(await sending.getStats()).values()].find(report => report.type === 'transport').dtlsState;
          };
        }
        """;

    public static async Task RunAsync(IPage host, IPage viewer)
    {
        await host.GotoAsync($"{SampleNodes.UrlOf(0)}/conference.html?user=ann");
        await host.FillAsync("#name", Name);
        await host.FillAsync("#starts", $"{DateTime.UtcNow.Year + 2}-03-17T09:30");
        await host.CheckAsync("#webinar");
        await host.PressAsync("#name", "Enter");
        await host.JoinCallAsync();
        await viewer.GotoAsync($"{await host.InputValueAsync("#link")}&user=bob");
        await Expect(viewer.Locator("#watches")).ToBeVisibleAsync();
        await Expect(viewer.Locator("#no-picture")).ToBeVisibleAsync();
        await viewer.ClickAsync("#join");
        await viewer.ReadsAsync("#waits", $"The conference starts on Mar 17, {DateTime.UtcNow.Year + 2}, 9:30");
        Console.WriteLine("a user who waits for the start reads its time");

        await host.EvaluateAsync(
            """
            async name => {
              const { ClusterClient } = await import('/actor-cluster-client.js');
              const client = new ClusterClient({ hosts: [location.origin], user: 'ann' });
              await client.connect();
              await client.conference(name, {}).do({ act: 'start' });
              client.close();
            }
            """,
            Name
        );
        await viewer.ReadsAsync("#facts", "2 people · You are in the audience");
        await Expect(viewer.Locator("#camera")).ToBeHiddenAsync();
        await viewer.ClickAsync("#hand");
        await host.ReadsAsync("#waiting", "has raised their hand");
        await host.ReadsAsync("#facts", "2 people");
        await host.LooksGoodAsync("a webinar with a raised hand");
        await host.GetByRole(AriaRole.Button, new() { Name = "Bring on stage" }).ClickAsync();
        await viewer.ReadsAsync("#notice", "You are on stage");
        Assert.Equal(
            0,
            await viewer.EvaluateAsync<int>(
                "connections.flatMap(c => c.getSenders()).filter(sender => sender.track).length"
            )
        );
        await viewer.ClickAsync("#camera");
        await host.SeesAsync("bob");
        Console.WriteLine("a host brings a raised hand on stage, and nothing is sent until that user turns it on");

        await viewer.EvaluateAsync(IgnoreTheServer);
        await host.ClickAsync("#show-people");
        await host.GetByRole(AriaRole.Button, new() { Name = "Move to the audience" }).ClickAsync();
        await viewer.ReadsAsync("#notice", "no longer on stage");
        await Expect(host.Locator("#roster li")).ToHaveCountAsync(1);
        await UntilAsync(
            "the server ends the connection",
            () => viewer.EvaluateAsync<string>("sent()"),
            state => state == "closed"
        );
        Console.WriteLine("the server cuts off a page that goes on sending off the stage");
    }
}
