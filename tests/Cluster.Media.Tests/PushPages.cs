using System.Text;
using System.Text.Json.Nodes;
using static ActorCluster.Media.Tests.CallSteps;

namespace ActorCluster.Media.Tests;

/// <summary>The sample's chat in Firefox, with a mock push service.</summary>
internal static class PushPages
{
    private const string Bob = """{"name":"bob","password":"a password for this test"}""";
    private const string Worker = "navigator.serviceWorker.getRegistration('/assets/')";
    private const string Shown =
        $"(await (await {Worker}).getNotifications()).map(one => [one.title, one.body, one.data.fragment].join('|')).join()";

    private static readonly string s_url = SampleNodes.UrlOf(0);

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        await using var service = new MozillaPush();
        await service.StartAsync();
        await using var nodes = new SampleNodes(
            2,
            withMedia: false,
            $"--WebPush:Services={MozillaPush.Url}",
            "--Cluster:Inbox:NoticeDelay=00:00:02"
        );
        return await nodes.BrowseAsync(_ => NotifyAsync(service));
    }

    private static async Task NotifyAsync(MozillaPush service)
    {
        await CallAsync("POST account/users", "operator", Bob);
        await CallAsync("POST account/users", "operator", Bob.Replace("bob", "ann"));
        await using var firefox = new Firefox(MozillaPush.Preferences);
        await firefox.StartAsync(
            "const { fetch } = window; window.fetch = async (...all) => { const reply = await fetch(...all); window.isSubscribed ||= all[1]?.method === 'PUT' && reply.ok; return reply; };"
        );
        await firefox.GoToAsync($"{s_url}/sign-in.html");
        await firefox.EvaluateAsync(
            $"fetch('account/sign-in', {{ method: 'POST', headers: {{ 'Content-Type': 'application/json' }}, body: '{Bob}' }})"
        );
        await firefox.GoToAsync($"{s_url}/");
        await UntilAsync("the page subscribes", async () =>
            await firefox.EvaluateAsync("window.isSubscribed") == "true"
        );
        await firefox.GoToAsync("about:blank");

        var seq = await SayAsync("Read on the laptop");
        await CallAsync("PUT api/chat/direct/ann/read", "bob", $$"""{"seq":{{seq}}}""");
        var first = await SayAsync("**Lunch** at [Pi_e](https://example.org/a), 2*3?");
        await SayAsync("At noon");
        await SayAsync("Or later");
        await UntilAsync("Firefox gets a push", () => Task.FromResult(service.Delivered > 0));
        await Task.Delay(TimeSpan.FromSeconds(4)); // Any further push would be due by then.
        await firefox.GoToAsync($"{s_url}/account.html");
        Assert.Equal(
            (1, $"ann|Lunch at Pi_e, 2*3?|#direct=ann&message={first}"),
            (service.Pushes, await firefox.EvaluateAsync(Shown))
        );
        Console.WriteLine("One notification for a burst, and none for what was read in time.");

        await firefox.GoToAsync($"{s_url}/#direct=ann&message={first}");
        await UntilAsync("its link opens the room", async () =>
            (await firefox.EvaluateAsync("document.title")).Contains("ann")
        );
        await CallAsync("PUT api/chat/direct/ann/read", "bob", $$"""{"seq":{{first + 2}}}""");
        await UntilAsync("reading closes it", async () => await firefox.EvaluateAsync(Shown) == "");

        await firefox.GoToAsync($"{s_url}/account.html");
        await firefox.EvaluateAsync(
            "fetch('account/sign-out', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{}' })"
        );
        await SayAsync("Still there?");
        await Task.Delay(TimeSpan.FromSeconds(6));
        Assert.Equal(1, service.Pushes);
        await firefox.EvaluateAsync("(await import('/assets/push.js')).disablePush()");
        await UntilAsync("the subscription ends", () => Task.FromResult(service.Subscriptions == 0));
        Console.WriteLine("No push after a sign-out.");
    }

    private static async Task<long> SayAsync(string text) =>
        (long)
            JsonNode.Parse(await CallAsync("POST api/chat/direct/bob/messages", "ann", $$"""{"text":"{{text}}"}"""))![
                "seq"
            ]!;

    private static async Task<string> CallAsync(string route, string user, string body)
    {
        using var http = new HttpClient();
        using var request = new HttpRequestMessage(
            new(route.Split(' ')[0]),
            $"{s_url}/{route.Split(' ')[1]}?user={user}"
        );
        request.Content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, text);
        return text;
    }
}
