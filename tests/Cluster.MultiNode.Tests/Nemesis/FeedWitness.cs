using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>Receives the cluster's feed as webhooks, and compares it with the journal.</summary>
internal sealed class FeedWitness : IDisposable
{
    private const string Url = $"http://{NemesisNetwork.OwnAddress}:8099/";

    private readonly HttpListener _listener = new() { Prefixes = { Url } };
    private readonly Dictionary<string, long> _heads = [];
    private readonly List<string> _findings = [];

    public FeedWitness()
    {
        _listener.Start();
        _ = Task.Run(async () =>
        {
            while (true)
                _ = ReceiveAsync(await _listener.GetContextAsync());
        });
    }

    public static string[] Settings =>
        [$"--Cluster:Webhooks:witness:Url={Url}", "--Cluster:Webhooks:witness:Secret=the secret of the witness"];

    /// <summary>Those that came at least once.</summary>
    public long Events { get; private set; }

    public long Repeats { get; private set; }

    /// <summary>Waits until the feed has reached the journal's end, and returns what is wrong.</summary>
    public async Task<IReadOnlyList<string>> JudgeAsync(NpgsqlConnection store, TimeSpan within)
    {
        var heads = await StoreSession
            .On(store)
            .ReadAsync(
                row => (Room: row.GetString(0), Seq: row.GetInt64(1)),
                """
                SELECT persistence_id, max(sequence_number)
                FROM ac_journal
                WHERE strpos(persistence_id, chr(1)) = 0 AND NOT starts_with(persistence_id, 'entity/')
                GROUP BY 1
                """
            );
        for (var since = Stopwatch.StartNew(); since.Elapsed < within && Behind().Count > 0; )
            await Task.Delay(100);
        lock (_heads)
            return [.. _findings.Take(10), .. Behind()];

        List<string> Behind()
        {
            lock (_heads)
            {
                return
                [
                    .. heads
                        .Where(head => _heads.GetValueOrDefault(head.Room) < head.Seq)
                        .Select(head =>
                            $"The feed has brought {head.Room} up to {_heads.GetValueOrDefault(head.Room)} of {head.Seq}."
                        ),
                ];
            }
        }
    }

    public void Dispose() => _listener.Close();

    private async Task ReceiveAsync(HttpListenerContext context)
    {
        var data = (await JsonNode.ParseAsync(context.Request.InputStream))!["data"]!;
        var room =
            $"{((string?)data["room"]!["kind"] == "public" ? "room" : data["room"]!["kind"])}/{data["room"]!["name"]}";
        var seq = (long)data["seq"]!;
        lock (_heads)
        {
            var head = _heads.GetValueOrDefault(room);
            if (seq > head + 1)
                _findings.Add($"The feed brought event {seq} of {room} after {head}.");
            if (seq > head)
                Events++;
            else
                Repeats++;
            _heads[room] = Math.Max(head, seq);
        }
        context.Response.Close();
    }
}
