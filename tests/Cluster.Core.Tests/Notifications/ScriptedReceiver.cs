using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace ActorCluster.Tests.Notifications;

/// <summary>A receiver of webhooks on loopback, which answers each request as the test says.</summary>
internal sealed class ScriptedReceiver : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public ScriptedReceiver() => _listener.Start();

    public string Url => $"http://{_listener.LocalEndpoint}/";

    public bool HasCaller => _listener.Pending();

    /// <summary>Waits for the next request, and returns its headers, with its body as <c>body</c>.</summary>
    /// <param name="answer">The status, and header lines after it.</param>
    public async Task<Dictionary<string, string>> AnswerAsync(params string[] answer)
    {
        using var limit = new CancellationTokenSource(TestCluster.DefaultTimeout);
        using var caller = await _listener.AcceptTcpClientAsync(limit.Token);
        using var reader = new StreamReader(caller.GetStream(), Encoding.Latin1);
        var request = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        while (await reader.ReadLineAsync(limit.Token) is { Length: > 0 } line)
        {
            if (line.Split(": ", 2) is [var name, var value])
                request[name] = value;
        }
        var body = new char[int.Parse(request["Content-Length"], CultureInfo.InvariantCulture)];
        await reader.ReadBlockAsync(body, limit.Token);
        request["body"] = Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(body));
        var head = $"HTTP/1.1 {string.Join("\r\n", answer)}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
        await caller.GetStream().WriteAsync(Encoding.ASCII.GetBytes(head), limit.Token);
        return request;
    }

    public void Dispose() => _listener.Dispose();
}
