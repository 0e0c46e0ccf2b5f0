using System.Diagnostics;
using System.Text;
using ActorCluster.Client;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// An answer that is written by HTTP while each of three nodes is killed in turn, with a reader on each. So the
/// reader's, the room's and the writer's node all die. The figure is the longest time in which a reader's text did not
/// grow.
/// </summary>
internal static class StreamKills
{
    private const string Room = "answers";
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(60);

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        await using var nodes = new NodeSet(3, Servers.Sample, folder.Path);
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        var readers = await Task.WhenAll(
                Enumerable.Range(0, nodes.Count).Select(first => Reader.JoinAsync(nodes, first))
            )
            .ConfigureAwait(false);
        using var writer = new Writer(nodes);
        await writer.SendAsync(HttpMethod.Put, "members/me", "{}").ConfigureAwait(false);
        await writer.SendAsync(HttpMethod.Post, "messages", """{"streamed":true}""").ConfigureAwait(false);
        var seq = readers.Length + 2;

        var killing = KillInTurnAsync(nodes);
        var text = new StringBuilder();
        for (var (piece, isLast) = (1, false); !isLast; piece++, await Task.Delay(33).ConfigureAwait(false))
        {
            isLast = killing.IsCompleted;
            text.Append(piece).Append(' ');
            var body = $$"""{"piece":{{piece}},"text":"{{piece}} ","last":{{(isLast ? "true" : "false")}}}""";
            await writer.SendAsync(HttpMethod.Post, $"messages/{seq}/pieces", body).ConfigureAwait(false);
        }

        await killing.ConfigureAwait(false);
        foreach (var reader in readers)
            await reader.ExpectAsync(text.ToString()).ConfigureAwait(false);
        return new Figure("stream-kill", readers.Max(reader => reader.LongestPause.TotalMilliseconds), "ms")
        {
            More = new Dictionary<string, double>
            {
                ["characters"] = text.Length,
                ["identical_readers"] = readers.Length,
            },
        };
    }

    private static async Task KillInTurnAsync(NodeSet nodes)
    {
        for (var node = 0; node < nodes.Count; node++)
        {
            await Task.Delay(TimeSpan.FromSeconds(2)).ConfigureAwait(false);
            await nodes.KillAsync(node).ConfigureAwait(false);
            await nodes.StartAsync(node, default).ConfigureAwait(false);
        }
    }

    /// <summary>It repeats a request on the next node until one answers.</summary>
    private sealed class Writer(NodeSet nodes) : IDisposable
    {
        private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
        private int _node;

        public async Task SendAsync(HttpMethod method, string path, string body)
        {
            using var limit = new CancellationTokenSource(s_patience);
            for (; ; _node = (_node + 1) % nodes.Count, await Task.Delay(50, limit.Token).ConfigureAwait(false))
            {
                using var request = new HttpRequestMessage(
                    method,
                    new Uri(nodes[_node].Clients, $"/api/chat/rooms/{Room}/{path}?user=bot")
                );
                request.Content = new StringContent(body, Encoding.UTF8, "application/json");
                try
                {
                    using var response = await _http.SendAsync(request, limit.Token).ConfigureAwait(false);
                    if (response.IsSuccessStatusCode)
                        return;
                    if ((int)response.StatusCode != 503)
                        throw new InvalidOperationException(
                            await response.Content.ReadAsStringAsync(limit.Token).ConfigureAwait(false)
                        );
                }
                catch (HttpRequestException)
                {
                    // The node is dead.
                }
            }
        }

        public void Dispose() => _http.Dispose();
    }

    private sealed class Reader(ClusterClient client)
    {
        private readonly TaskCompletionSource<RoomItem> _end = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private string _soFar = "";
        private long _grewAt;

        public TimeSpan LongestPause { get; private set; }

        public static async Task<Reader> JoinAsync(NodeSet nodes, int first)
        {
            Uri[] hosts = [.. Enumerable.Range(first, nodes.Count).Select(node => nodes[node % nodes.Count].Clients)];
            var client = new ClusterClient(new() { Hosts = hosts, User = $"reader{first}" });
            var reader = new Reader(client);
            client.MessageGrew += reader.Take;
            client.ItemsReceived += received =>
            {
                if (received.Items[^1] is { Kind: RoomItemKind.Edited } end)
                    reader._end.TrySetResult(end);
            };
            await client.ConnectAsync().ConfigureAwait(false);
            await client.JoinAsync(Room).ConfigureAwait(false);
            return reader;
        }

        public async Task ExpectAsync(string text)
        {
            var end = await _end.Task.WaitAsync(s_patience).ConfigureAwait(false);
            await client.DisposeAsync().ConfigureAwait(false);
            if (
                end.Stream != StreamState.Complete
                || end.Text != text
                || !text.StartsWith(_soFar, StringComparison.Ordinal)
            )
                throw new InvalidOperationException($"{client.User} ended as {end.Stream} with: {end.Text}");
        }

        private void Take(MessageGrowth growth)
        {
            if (_grewAt > 0 && Stopwatch.GetElapsedTime(_grewAt) > LongestPause)
                LongestPause = Stopwatch.GetElapsedTime(_grewAt);
            _soFar = growth.Text;
            _grewAt = Stopwatch.GetTimestamp();
        }
    }
}
