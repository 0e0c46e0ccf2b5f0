using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using ActorCluster.Entities;

namespace ActorCluster.MultiNode.Tests.Nemesis.Auctions;

/// <summary>Calls the nodes of <see cref="AuctionServer"/>, and goes on to the next node after any failure.</summary>
internal sealed class AuctionClient(IReadOnlyList<Uri> hosts) : IDisposable
{
    /// <summary>Shorter than many faults, so that retries overtake calls that are still under way.</summary>
    private static readonly TimeSpan s_silenceLimit = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_backoff = TimeSpan.FromMilliseconds(100);

    // Without draining, leaving a stream closes its connection at once.
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, MaxResponseDrainSize = 0 })
    {
        Timeout = s_silenceLimit,
    };
    private int _retries;
    private int _resumes;

    public int Retries => _retries;

    public int Resumes => _resumes;

    /// <summary>Retries with the same idempotency key until there is a reply.</summary>
    /// <exception cref="InvalidOperationException">A node has said that no retry can succeed.</exception>
    public async Task<EntityReply> SendAsync(
        int node,
        string lot,
        LotCommand command,
        string user,
        Guid once,
        CancellationToken cancel
    )
    {
        while (true)
        {
            try
            {
                using var response = await _http.PostAsJsonAsync(
                    UrlOf(node++, $"{lot}?user={user}&once={once}"),
                    command,
                    LotRules.Json,
                    cancel
                );
                if (response.IsSuccessStatusCode)
                    return (await response.Content.ReadFromJsonAsync<EntityReply>(LotRules.Json, cancel))!;
                if (response.StatusCode == HttpStatusCode.UnprocessableEntity)
                    throw new InvalidOperationException(
                        $"{command} has failed for good: {await response.Content.ReadAsStringAsync(cancel)}"
                    );
            }
            catch (Exception cause) when (IsNoAnswer(cause))
            {
                // The outcome is unknown.
            }

            await Task.Delay(s_backoff, cancel);
            Interlocked.Increment(ref _retries);
        }
    }

    /// <summary>Adds a lot's events to a list until it closes, and resumes after the last one that it has.</summary>
    /// <param name="node">Where it begins.</param>
    /// <param name="lot">The lot's id.</param>
    /// <param name="seen">Gets all that the nodes send, unchecked.</param>
    /// <param name="movesAfter">It also moves to the next node after so many events.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task WatchAsync(int node, string lot, List<LotEntry> seen, int movesAfter, CancellationToken cancel)
    {
        while (true)
        {
            try
            {
                var url = UrlOf(node++, $"{lot}?after={seen.LastOrDefault()?.Seq ?? 0}");
                using var response = await _http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, cancel);
                using var lines = new StreamReader(
                    await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(cancel)
                );
                while (await ReadLineAsync(lines, cancel) is { } line)
                {
                    if (line.Length == 0)
                        continue;
                    seen.Add(JsonSerializer.Deserialize<LotEntry>(line, LotRules.Json)!);
                    if (seen[^1].Event is Closed)
                        return;
                    if (seen.Count % movesAfter == 0)
                        break;
                }
            }
            catch (Exception cause) when (IsNoAnswer(cause))
            {
                // The node is gone or silent.
            }

            await Task.Delay(s_backoff, cancel);
            Interlocked.Increment(ref _resumes);
        }
    }

    public void Dispose() => _http.Dispose();

    private static bool IsNoAnswer(Exception cause) =>
        cause is HttpRequestException or IOException or SocketException or OperationCanceledException;

    private static async Task<string?> ReadLineAsync(StreamReader lines, CancellationToken cancel)
    {
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        silence.CancelAfter(s_silenceLimit);
        return await lines.ReadLineAsync(silence.Token);
    }

    private Uri UrlOf(int node, string call) => new(hosts[node % hosts.Count], $"/lots/{call}");
}
