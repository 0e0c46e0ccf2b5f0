using Microsoft.Playwright;
using static ActorCluster.Media.Tests.CallSteps;

namespace ActorCluster.Media.Tests;

/// <summary>The users in one office's browser (<c>callers.js</c>). A stream is named like <c>ann camera</c>.</summary>
internal sealed class Callers(IPage page)
{
    public static async Task<Callers> OpenAsync(IBrowser browser, string node)
    {
        var page = await browser.OpenCallAsync($"{node}/sign-in.html");
        using var script = new StreamReader(typeof(Callers).Assembly.GetManifestResourceStream("callers.js")!);
        await page.EvaluateAsync($"async () => {{ {await script.ReadToEndAsync()} }}");
        return new Callers(page);
    }

    public Task JoinAsync(string user, params string[] sends) =>
        CallAsync<object>("callers.join(...given)", user, Offices.Conference, sends);

    public Task SendAsync(string user, params string[] kinds) =>
        CallAsync<object>("callers.send(...given)", user, kinds);

    public Task LeaveAsync(string user) => CallAsync<object>("callers.leave(...given)", user);

    public Task DoAsync(string user, string act, string? whom = null) =>
        CallAsync<object>("callers.of(given[0]).conference.do(given[1], { whom: given[2] })", user, act, whom);

    public Task<string?> NodeOfAsync(string user) => CallAsync<string?>("callers.of(given[0]).conference.node", user);

    public Task<int> CountAsync(string user, string stream) => CallAsync<int>("callers.count(...given)", user, stream);

    public Task ResizeAsync(string user, string stream, int width) =>
        CallAsync<object>("callers.resize(...given)", user, stream, width);

    public Task<int> WidthAsync(string user, string stream) =>
        CallAsync<int>("callers.seen(...given).element.videoWidth", user, stream);

    /// <summary>The longest time without a new frame since the last call, in seconds.</summary>
    public Task<double> GapAsync(string user, string stream) =>
        CallAsync<double>("(seen => [seen.longest / 1000, seen.longest = 0][0])(callers.seen(...given))", user, stream);

    public Task<int> ConnectionOfAsync(string user, string stream) =>
        CallAsync<int>("callers.connection(...given)", user, stream);

    public Task<double> SentBytesAsync() => CallAsync<double>("callers.sentBytes()");

    public Task<int[]> SendingPortsAsync() => CallAsync<int[]>("callers.sendingPorts()");

    /// <summary>
    /// Waits until more of a stream arrives. A voice that comes by a new connection counts from zero.
    /// </summary>
    public async Task GetsAsync(string user, string stream, int more = 5)
    {
        var least = await CountAsync(user, stream);
        var count = least;
        await UntilAsync(
            $"{user} gets {stream}",
            async () =>
            {
                count = await CountAsync(user, stream);
                least = Math.Min(least, count);
                return count >= least + more;
            },
            found: () => $"{count}, from {least}"
        );
    }

    public Task UsesAsync(string user, int office)
    {
        string? node = null;
        return UntilAsync(
            $"{user} uses node{office + 1}",
            async () => (node = await NodeOfAsync(user)) == $"node{office + 1}",
            found: () => node
        );
    }

    private Task<T> CallAsync<T>(string expression, params object?[] given) =>
        page.EvaluateAsync<T>($"given => {expression}", given);
}
