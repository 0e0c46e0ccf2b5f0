using System.Diagnostics;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Client;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Streamed answers that server code writes on one node, and clients read from another. All of it runs in this process.
/// </summary>
internal static class Streams
{
    private const int PieceCharacters = 20;
    private const int PiecesPerSecond = 30;
    private const int Pieces = 300;

    /// <summary>The bytes of all frames for an answer of 6,000 characters, and for 32,000 against 3,200.</summary>
    public static async Task<Figure> BytesAsync(BenchOptions options, TempFolder folder)
    {
        await using var writer = await ServingNode.StartAsync("node1", folder.Path).ConfigureAwait(false);
        await using var reader = await ServingNode.StartAsync("node2", folder.Path).ConfigureAwait(false);
        int[] lengths = options.Seconds < 3 ? [Pieces, 16, 160] : [Pieces, 160, 1_600];
        var bytes = await Task.WhenAll(
                lengths.Select((pieces, i) => BytesAsync(writer, reader, $"answers-{i}", pieces))
            )
            .ConfigureAwait(false);
        return new Figure("stream", bytes[0], "bytes")
        {
            Yardstick = Pieces * PieceCharacters,
            Ratio = bytes[0] / (Pieces * PieceCharacters),
            More = new Dictionary<string, double> { ["ten_times_the_length"] = bytes[2] / bytes[1] },
            Config = new Dictionary<string, JsonNode?> { ["longest"] = lengths[2] * PieceCharacters },
        };
    }

    /// <summary>
    /// The time from each piece to its reader, with 200 answers at once: each in a room of its own, and then all in
    /// one.
    /// </summary>
    public static async Task<Figure> LoadAsync(BenchOptions options, TempFolder folder)
    {
        await using var writer = await ServingNode.StartAsync("node1", folder.Path).ConfigureAwait(false);
        await using var reader = await ServingNode.StartAsync("node2", folder.Path).ConfigureAwait(false);
        var answers = options.Users ?? 200;
        await DelaysAsync(writer, reader, "warm", answers, 1).ConfigureAwait(false);
        var apart = await DelaysAsync(writer, reader, "apart", answers, 1).ConfigureAwait(false);
        var together = await DelaysAsync(writer, reader, "together", 1, answers).ConfigureAwait(false);
        return new Figure("stream-load", Latencies.Percentile(apart, 0.99) / 1_000, "ms")
        {
            P50Us = Latencies.Percentile(apart, 0.5),
            P99Us = Latencies.Percentile(apart, 0.99),
            More = new Dictionary<string, double>
            {
                ["one_room_p99_ms"] = Latencies.Percentile(together, 0.99) / 1_000,
            },
            Config = new Dictionary<string, JsonNode?> { ["answers"] = answers },
        };
    }

    /// <summary>Each piece is the time at which it was due, so a writer that lags counts too.</summary>
    private static async IAsyncEnumerable<string> PiecesOf(int count)
    {
        var began = Stopwatch.GetTimestamp();
        for (var i = 0; i < count; i++)
        {
            var due = began + (i * Stopwatch.Frequency / PiecesPerSecond);
            var early = Stopwatch.GetElapsedTime(Stopwatch.GetTimestamp(), due);
            if (early > TimeSpan.Zero)
                await Task.Delay(early).ConfigureAwait(false);
            yield return FormattableString.Invariant($"{due, PieceCharacters}");
        }
    }

    private static async Task WriteAsync(ServingNode writer, string room, int pieces)
    {
        var result = await writer.Rooms.StreamAsync(room, "bot", PiecesOf(pieces)).ConfigureAwait(false);
        if (result.State != ChatRooms.StreamState.Complete)
            throw new InvalidOperationException($"The answer ended as {result.State}: {result.Refusal}.");
    }

    private static async Task<double> BytesAsync(ServingNode writer, ServingNode reader, string room, int pieces)
    {
        await writer.Rooms.JoinAsync(room, "bot").ConfigureAwait(false);
        using var socket = new ClientWebSocket();
        socket.Options.Proxy = null;
        await socket
            .ConnectAsync(new Uri($"ws://{reader.Url.Authority}/ws?user={room}"), default)
            .ConfigureAwait(false);
        await AskAsync("""{"op":"hello","v":1}""", "\"welcome\"").ConfigureAwait(false);
        await AskAsync($$"""{"op":"cmd","id":1,"cmd":"join","room":"{{room}}"}""", "\"ok\"").ConfigureAwait(false);
        var reading = ReadUntilAsync("\"complete\"");
        await WriteAsync(writer, room, pieces).ConfigureAwait(false);
        return await reading.ConfigureAwait(false);

        async Task AskAsync(string frame, string answer)
        {
            await socket
                .SendAsync(Encoding.UTF8.GetBytes(frame), WebSocketMessageType.Text, true, default)
                .ConfigureAwait(false);
            await ReadUntilAsync(answer).ConfigureAwait(false);
        }

        async Task<double> ReadUntilAsync(string mark)
        {
            var (buffer, bytes, frame) = (new byte[65_536], 0, "");
            while (true)
            {
                var part = await socket.ReceiveAsync(buffer, default).ConfigureAwait(false);
                frame += Encoding.ASCII.GetString(buffer, 0, part.Count);
                if (!part.EndOfMessage)
                    continue;
                bytes += frame.Length + (frame.Length < 126 ? 2 : 4); // With the WebSocket's header.
                if (frame.Contains(mark, StringComparison.Ordinal))
                    return bytes;
                frame = "";
            }
        }
    }

    private static Task<Latencies[]> DelaysAsync(
        ServingNode writer,
        ServingNode reader,
        string name,
        int rooms,
        int answersEach
    ) =>
        Task.WhenAll(
            Enumerable
                .Range(0, rooms)
                .Select(async number =>
                {
                    var (room, delays, seen, open) = (
                        $"{name}-{number}",
                        new Latencies(),
                        new Dictionary<long, int>(),
                        answersEach
                    );
                    var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                    await using var client = new ClusterClient(
                        new()
                        {
                            Hosts = [reader.Url],
                            User = room,
                            ConnectTimeout = TimeSpan.FromSeconds(20),
                        }
                    );
                    client.MessageGrew += growth => Note(growth.Seq, growth.Text);
                    client.ItemsReceived += received =>
                    {
                        foreach (var end in received.Items.Where(item => item.Kind == RoomItemKind.Edited))
                        {
                            Note(end.Of, end.Text);
                            if (--open == 0)
                                ended.SetResult();
                        }
                    };
                    await client.ConnectAsync().ConfigureAwait(false);
                    await client.JoinAsync(room).ConfigureAwait(false);
                    await writer.Rooms.JoinAsync(room, "bot").ConfigureAwait(false);
                    await Task.WhenAll(Enumerable.Range(0, answersEach).Select(_ => WriteAsync(writer, room, Pieces)))
                        .ConfigureAwait(false);
                    await ended.Task.WaitAsync(TimeSpan.FromMinutes(1)).ConfigureAwait(false);
                    return delays;

                    void Note(long seq, string text)
                    {
                        for (var at = seen.GetValueOrDefault(seq); at < text.Length; at += PieceCharacters)
                            delays.Add(
                                Stopwatch.GetTimestamp() - long.Parse(text.AsSpan(at, PieceCharacters), provider: null)
                            );
                        seen[seq] = text.Length;
                    }
                })
        );
}
