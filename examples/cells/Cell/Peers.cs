using System.Net;
using System.Security.Cryptography;
using System.Text;

namespace Cell;

/// <summary>Calls other cells. They and the operator present the setting <c>CellKey</c>.</summary>
internal sealed class Peers(IConfiguration settings, string key)
{
    private const string KeyHeader = "Cell-Key";

    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(3);

    private readonly HttpClient _http = new()
    {
        Timeout = Timeout.InfiniteTimeSpan,
        DefaultRequestHeaders = { { KeyHeader, key } },
    };

    public string Self { get; } = settings["Cell"] ?? throw new InvalidOperationException("Set Cell; see cells.sh.");

    public IEnumerable<string> Others =>
        settings.GetSection("Cells").GetChildren().Select(cell => cell.Key).Except([Self]);

    public bool HasKey(HttpRequest request) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes($"{request.Headers[KeyHeader]}"),
            Encoding.UTF8.GetBytes(key)
        );

    /// <summary>Sends a request to a ready node of a cell, and returns the reply's text.</summary>
    /// <exception cref="RefusedException">The cell is unknown or down, or has rejected the request.</exception>
    public async Task<string> CallAsync(
        string cell,
        HttpMethod method,
        string path,
        CancellationToken cancel,
        Func<Stream, Task>? write = null
    )
    {
        using var request = new HttpRequestMessage(method, await FindNodeAsync(cell, cancel) + path);
        request.Content = write is null ? null : new WrittenContent(write);
        using var reply = await _http.SendAsync(request, cancel);
        var text = await reply.Content.ReadAsStringAsync(cancel);
        return reply.IsSuccessStatusCode
            ? text
            : throw new RefusedException($"Cell {cell} says: {(text.Length > 0 ? text.Trim() : reply.StatusCode)}");
    }

    private async Task<string> FindNodeAsync(string cell, CancellationToken cancel)
    {
        var nodes = settings[$"Cells:{cell}"] ?? throw new RefusedException($"There is no cell {cell}.");
        var why = "it has no address";
        foreach (var node in nodes.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            try
            {
                using var reply = await _http
                    .GetAsync($"{node}/health/ready", cancel)
                    .WaitAsync(s_replyTimeout, cancel);
                if (reply.IsSuccessStatusCode)
                    return node;
                why = $"{node} is not ready";
            }
            catch (Exception cause) when (cause is HttpRequestException or TimeoutException)
            {
                why = cause.Message;
            }
        }

        throw new RefusedException($"Cell {cell} is down: {why}.");
    }

    private sealed class WrittenContent(Func<Stream, Task> write) : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) => write(stream);

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
