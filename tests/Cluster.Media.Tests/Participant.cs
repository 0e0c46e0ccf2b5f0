using System.Diagnostics;
using Microsoft.Playwright;

namespace ActorCluster.Media.Tests;

/// <summary>Somebody in a browser. What a gateway would carry between page and media server goes by calls.</summary>
internal sealed class Participant(string name, IPage page, IMediaServer server)
{
    public const string Room = "raku";

    // Any secure origin will do: the page comes from here.
    private const string Address = "https://meeting.example/";

    public static async Task<Participant> EnterAsync(string name, IBrowser browser, IMediaServer server)
    {
        var page = await (
            await browser.NewContextAsync(new() { Permissions = ["camera", "microphone"] })
        ).NewPageAsync();
        page.PageError += (_, error) => Console.WriteLine($"{name}'s page: {error}");
        using var html = new StreamReader(typeof(Participant).Assembly.GetManifestResourceStream("meeting.html")!);
        var text = await html.ReadToEndAsync();
        await page.RouteAsync(Address, route => route.FulfillAsync(new() { Body = text, ContentType = "text/html" }));
        await page.ExposeFunctionAsync("publish", (string sdp, string[] kinds) =>
            server.PublishAsync(Room, name, sdp, [.. kinds.Select(Enum.Parse<MediaKind>)])
        );
        await page.ExposeFunctionAsync("subscribe", (string[] streams) => SubscribeAsync(streams, name, server));
        await page.ExposeFunctionAsync("answer", (string sdp) => server.AnswerAsync(Room, name, sdp));
        await page.ExposeFunctionAsync("candidate", (string way, string candidate) =>
            server.AddCandidatesAsync(Room, name, Enum.Parse<MediaWay>(way), [candidate])
        );
        await page.GotoAsync(Address);
        return new(name, page, server);
    }

    /// <summary>Sends microphone and camera by a new connection.</summary>
    public Task SendAsync() => page.EvaluateAsync("send()");

    /// <summary>Sends one more picture by the same connection.</summary>
    public Task ShareAsync() => page.EvaluateAsync("share()");

    /// <summary>Chooses what to receive, as <c>bob Camera</c>.</summary>
    public Task ReceiveAsync(params string[] streams) => page.EvaluateAsync("streams => receive(streams)", streams);

    public Task LeaveAsync() => server.RemoveAsync(Room, name);

    /// <summary>Pictures of a stream that were seen so far.</summary>
    public Task<int> SeenAsync(string stream) => page.EvaluateAsync<int>("stream => shown[stream] ?? 0", stream);

    /// <summary>Waits until a stream moves: so many pictures more than now.</summary>
    public async Task SeesAsync(string stream, int pictures = 5)
    {
        var before = await SeenAsync(stream);
        for (var watch = Stopwatch.StartNew(); await SeenAsync(stream) < before + pictures; await Task.Delay(10))
        {
            if (watch.Elapsed > TimeSpan.FromSeconds(10))
                throw new TimeoutException(
                    $"{name} saw {await SeenAsync(stream) - before} pictures of {stream} in 10 s; {pictures} were expected."
                );
        }
    }

    /// <summary>How many pictures of a stream come in a second.</summary>
    public async Task<int> RateAsync(string stream)
    {
        var before = await SeenAsync(stream);
        await Task.Delay(TimeSpan.FromSeconds(1));
        return await SeenAsync(stream) - before;
    }

    private static async Task<object> SubscribeAsync(string[] streams, string name, IMediaServer server)
    {
        var wanted = streams
            .Select(s => s.Split(' '))
            .Select(s => new MediaStream(s[0], Enum.Parse<MediaKind>(s[1])))
            .ToList();
        var offer = await server.SubscribeAsync(Room, name, wanted);
        return new
        {
            sdp = offer.Sdp,
            isNew = offer.IsNew,
            sections = offer
                .Sections.Select(s => new
                {
                    mid = s.Mid,
                    person = s.Stream.Person,
                    kind = $"{s.Stream.Kind}",
                })
                .ToArray(),
        };
    }
}
