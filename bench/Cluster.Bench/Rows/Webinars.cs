using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// The signalling bytes that each client receives while a webinar fills, against one of a tenth of the size.
/// </summary>
/// <remarks>
/// Users arrive at 50 a second, through both nodes. The first is the host, who brings the next four on stage.
/// </remarks>
internal static class Webinars
{
    private const int OnStage = 5;
    private static readonly TimeSpan s_arrivalsEvery = TimeSpan.FromMilliseconds(20);

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var users = Math.Max(options.Users ?? 1_000, 10 * OnStage);
        await using var nodes = new NodeSet(2, Servers.Sample, folder.Path);
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        var few = await FillAsync(nodes, "few", users / 10, isWebinar: true).ConfigureAwait(false);
        var many = await FillAsync(nodes, "many", users, isWebinar: true).ConfigureAwait(false);
        var plain = await FillAsync(nodes, "plain", users, isWebinar: false).ConfigureAwait(false);
        return new Figure("webinar", many.Average(), "bytes")
        {
            Yardstick = few.Average(),
            Ratio = many.Average() / few.Average(),
            More = new Dictionary<string, double>
            {
                ["stage"] = many[..OnStage].Average(),
                ["stage_ratio"] = many[..OnStage].Average() / few[..OnStage].Average(),
                ["most_ratio"] = many.Max() / few.Max(),
                ["plain_conference"] = plain.Average(),
            },
            Config = new Dictionary<string, JsonNode?> { ["users"] = users },
        };
    }

    private static async Task<double[]> FillAsync(NodeSet nodes, string name, int users, bool isWebinar)
    {
        var clients = Enumerable
            .Range(0, users)
            .Select(i => new Client(nodes[i % 2].Clients, $"user{i:0000}", name))
            .ToList();
        try
        {
            await clients[0]
                .JoinAsync(plan: new() { ["webinar"] = isWebinar, ["lobby"] = false })
                .ConfigureAwait(false);
            foreach (var speaker in clients[1..OnStage])
            {
                await speaker.JoinAsync().ConfigureAwait(false);
                await speaker.AskAsync("do", new() { ["act"] = "hand" }).ConfigureAwait(false);
                await clients[0]
                    .AskAsync("do", new() { ["act"] = "stage", ["whom"] = speaker.User })
                    .ConfigureAwait(false);
            }

            await Task.WhenAll(
                    clients
                        .Skip(OnStage)
                        .Select(
                            async (client, i) =>
                            {
                                await Task.Delay(i * s_arrivalsEvery).ConfigureAwait(false);
                                await client.JoinAsync().ConfigureAwait(false);
                            }
                        )
                )
                .ConfigureAwait(false);
            await clients[0].AskAsync("say", new() { ["text"] = Client.LastWords }).ConfigureAwait(false);
            return await Task.WhenAll(clients.Select(client => client.Bytes))
                .WaitAsync(TimeSpan.FromMinutes(1))
                .ConfigureAwait(false);
        }
        finally
        {
            clients.ForEach(client => client.Dispose());
        }
    }

    private sealed class Client(Uri node, string user, string conference) : IDisposable
    {
        public const string LastWords = "Everybody is here.";

        private readonly ClientWebSocket _socket = new();
        private TaskCompletionSource<string> _answer = new();
        private int _id;

        public string User => user;

        /// <summary>All that it has received up to the host's message, which follows all counts.</summary>
        public Task<double> Bytes { get; private set; } = Task.FromResult(0.0);

        public async Task JoinAsync(JsonObject? plan = null)
        {
            _socket.Options.Proxy = null;
            await _socket.ConnectAsync(new Uri($"ws://{node.Authority}/ws?user={user}"), default).ConfigureAwait(false);
            Bytes = ReadAsync();
            await SendAsync(
                    new()
                    {
                        ["op"] = "hello",
                        ["v"] = 1,
                        ["rooms"] = new JsonArray(),
                    }
                )
                .ConfigureAwait(false);
            if (plan is not null)
                await AskAsync("schedule", plan).ConfigureAwait(false);
            await AskAsync("join", []).ConfigureAwait(false);
            await AskAsync("state", []).ConfigureAwait(false);
        }

        public Task AskAsync(string command, JsonObject fields)
        {
            fields["op"] = "cmd";
            fields["id"] = ++_id;
            fields["cmd"] = command;
            fields["conference"] = conference;
            return SendAsync(fields);
        }

        public void Dispose() => _socket.Dispose();

        private async Task SendAsync(JsonObject frame)
        {
            _answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
            await _socket
                .SendAsync(Encoding.UTF8.GetBytes(frame.ToJsonString()), WebSocketMessageType.Text, true, default)
                .ConfigureAwait(false);
            var answer = await _answer.Task.WaitAsync(TimeSpan.FromSeconds(30)).ConfigureAwait(false);
            if (answer.StartsWith("{\"op\":\"err\"", StringComparison.Ordinal))
                throw new InvalidOperationException($"{user} got {answer}");
        }

        private async Task<double> ReadAsync()
        {
            var (buffer, bytes, hasLastWords) = (new byte[8_192], 0.0, false);
            while (!hasLastWords || !_answer.Task.IsCompleted)
            {
                var frame = new StringBuilder();
                WebSocketReceiveResult part;
                do
                {
                    part = await _socket.ReceiveAsync(buffer, default).ConfigureAwait(false);
                    frame.Append(Encoding.ASCII.GetString(buffer, 0, part.Count));
                } while (!part.EndOfMessage);

                var text = frame.ToString();
                bytes += text.Length;
                hasLastWords |= text.Contains(LastWords, StringComparison.Ordinal);
                if (text.Split('"', 5) is [_, "op", _, "welcome" or "ok" or "err", _])
                    _answer.TrySetResult(text);
            }
            return bytes;
        }
    }
}
