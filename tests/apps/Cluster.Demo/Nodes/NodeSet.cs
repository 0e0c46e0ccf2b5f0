using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace ActorCluster.Demo.Nodes;

/// <summary>The node processes of one run: started one after another, so that the first is the oldest member.</summary>
/// <remarks>
/// Calls for one node do not overlap; calls for different nodes may. Disposing kills whatever still runs.
/// </remarks>
internal sealed class NodeSet : IAsyncDisposable
{
    private const int FirstClientPort = 8080;
    private const int FirstLinkPort = 9080;
    private const int SigCont = 18;
    private const int SigStop = 19;
    private static readonly TimeSpan s_readyLimit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_stopLimit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(100);

    private readonly string _sample;
    private readonly string _data;
    private readonly string? _postgres;
    private readonly string[] _more;
    private readonly string _secret = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
    private readonly Node[] _nodes;
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(2) };

    /// <summary>Chooses ports and names; starts nothing.</summary>
    /// <param name="count">How many nodes.</param>
    /// <param name="sample">The sample server's assembly.</param>
    /// <param name="data">Folder of the store and the logs.</param>
    /// <param name="postgres">Connection string of a store that is not there; null: a file in the folder.</param>
    /// <param name="more">Further arguments of each server.</param>
    public NodeSet(int count, string sample, string data, string? postgres = null, params string[] more)
    {
        if (!File.Exists(sample))
            throw new CouldNotRunException(
                $"The sample server is not at {sample}; build src/Cluster.Sample, or start by demo.sh, which does."
            );
        (_sample, _data, _postgres, _more) = (sample, data, postgres, more);
        var (clients, links) = (FreePorts.From(FirstClientPort, count), FreePorts.From(FirstLinkPort, count));
        _nodes = new Node[count];
        for (var i = 0; i < count; i++)
            _nodes[i] = new(new(string.Create(CultureInfo.InvariantCulture, $"node{i + 1}"), clients[i], links[i]));
    }

    private enum NodeState
    {
        Down,
        Starting,
        Up,
        Stopping,
        Frozen,
        Killed,
    }

    public int Count => _nodes.Length;

    public NodeAddress this[int index] => _nodes[index].Address;

    /// <summary>Of a node that runs.</summary>
    public int ProcessOf(int index) => _nodes[index].Process!.Id;

    public string StoreFile => Path.Combine(_data, "cluster.db");

    /// <summary>The nodes' states in one line, for progress.</summary>
    public string States()
    {
        var states = new string[_nodes.Length];
        for (var i = 0; i < states.Length; i++)
        {
            var node = _nodes[i];
            var state =
                node.State == NodeState.Up && node.Process!.HasExited
                    ? "gone"
                    : node.State.ToString().ToLowerInvariant();
            states[i] = $"{node.Address.Name} {state}";
        }
        return string.Join(", ", states);
    }

    /// <summary>Nodes that should be up and have exited, with their exit codes; null if all is well.</summary>
    public string? UnexpectedExits()
    {
        var gone = new List<string>();
        foreach (var node in _nodes)
            if (node.State == NodeState.Up && node.Process!.HasExited)
                gone.Add($"{node.Address.Name} exited with code {node.Process.ExitCode}");
        return gone.Count == 0 ? null : string.Join(", ", gone);
    }

    /// <summary>Starts all nodes that do not run, in order, each when the one before is ready.</summary>
    public async Task StartAllAsync(CancellationToken stopping)
    {
        for (var i = 0; i < _nodes.Length; i++)
            if (_nodes[i].State is NodeState.Down or NodeState.Killed)
                await StartAsync(i, stopping).ConfigureAwait(false);
    }

    /// <summary>
    /// Waits until every node serves at least half its share of the rooms that are open: only then does a kill hit
    /// something.
    /// </summary>
    /// <exception cref="CouldNotRunException">They were not spread within 60 s.</exception>
    public async Task WaitForSpreadAsync(CancellationToken stopping)
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            var owned = await RoomShardsAsync(stopping).ConfigureAwait(false);
            var all = owned.Values.Sum();
            if (all > 0 && _nodes.All(n => owned.GetValueOrDefault(n.Address.Name) >= all / (2 * _nodes.Length)))
                return;
            if (Stopwatch.GetElapsedTime(started) > s_readyLimit)
                throw new CouldNotRunException(
                    $"The rooms were not spread over the nodes within {s_readyLimit.TotalSeconds} s: {string.Join(", ", owned.Select(o => $"{o.Key} {o.Value}"))}."
                );
            await Task.Delay(s_poll, stopping).ConfigureAwait(false);
        }
    }

    /// <summary>Orders a node to be emptied.</summary>
    public Task DrainAsync(int index, CancellationToken stopping) => OrderAsync(HttpMethod.Post, index, stopping);

    /// <summary>It takes its share again.</summary>
    public Task TakeBackAsync(int index, CancellationToken stopping) => OrderAsync(HttpMethod.Delete, index, stopping);

    /// <summary>Waits until a node has no rooms.</summary>
    /// <exception cref="CouldNotRunException">It still had some after 60 s.</exception>
    public async Task WaitForEmptyAsync(int index, CancellationToken stopping)
    {
        for (var started = Stopwatch.GetTimestamp(); ; await Task.Delay(s_poll, stopping).ConfigureAwait(false))
        {
            var owned = await RoomShardsAsync(stopping).ConfigureAwait(false);
            if (owned.Count > 0 && !owned.ContainsKey(_nodes[index].Address.Name))
                return;
            if (Stopwatch.GetElapsedTime(started) > s_readyLimit)
                throw new CouldNotRunException(
                    $"{_nodes[index].Address.Name} still has rooms after {s_readyLimit.TotalSeconds} s."
                );
        }
    }

    private async Task OrderAsync(HttpMethod method, int index, CancellationToken stopping)
    {
        var node = _nodes[index].Address;
        using var order = new HttpRequestMessage(
            method,
            new Uri(node.Clients, $"/cluster/nodes/{node.Name}/drain?user=operator")
        );
        if (method == HttpMethod.Post)
            order.Content = new StringContent("{}", Encoding.UTF8, "application/json");
        using var answer = await _http.SendAsync(order, stopping).ConfigureAwait(false);
        if (!answer.IsSuccessStatusCode)
            throw new CouldNotRunException(
                $"{node.Name} refused an order: {await answer.Content.ReadAsStringAsync(stopping).ConfigureAwait(false)}"
            );
    }

    /// <summary>Indices of the members that are up, the oldest first, as one of them says.</summary>
    public async Task<IReadOnlyList<int>> ByAgeAsync(CancellationToken stopping) =>
        [
            .. (await IncarnationsAsync(stopping).ConfigureAwait(false)).Select(member =>
                Array.FindIndex(_nodes, n => n.Address.Name == member.Name)
            ),
        ];

    /// <summary>The members that are up, the oldest first, as one of them says.</summary>
    public async Task<IReadOnlyList<(long Incarnation, string? Name)>> IncarnationsAsync(CancellationToken stopping)
    {
        var witness = Array.Find(_nodes, n => n.State == NodeState.Up)
            ?? throw new CouldNotRunException("No node is up.");
        using var status = JsonDocument.Parse(
            await _http
                .GetStringAsync(new Uri(witness.Address.Clients, "/cluster/status"), stopping)
                .ConfigureAwait(false)
        );
        return
        [
            .. status
                .RootElement.GetProperty("members")
                .EnumerateArray()
                .Where(m => m.GetProperty("status").GetString() == "up")
                .Select(m => (m.GetProperty("incarnation").GetInt64(), m.GetProperty("name").GetString()))
                .Order(),
        ];
    }

    private async Task<Dictionary<string, int>> RoomShardsAsync(CancellationToken stopping)
    {
        var owned = new Dictionary<string, int>(StringComparer.Ordinal);
        var witness = Array.Find(_nodes, n => n.State == NodeState.Up) ?? _nodes[0];
        try
        {
            using var status = JsonDocument.Parse(
                await _http
                    .GetStringAsync(new Uri(witness.Address.Clients, "/cluster/status"), stopping)
                    .ConfigureAwait(false)
            );
            foreach (var line in status.RootElement.GetProperty("shards").EnumerateArray())
                if (line.GetProperty("type").GetString() == "room")
                    owned[line.GetProperty("owner").GetString()!] = line.GetProperty("count").GetInt32();
        }
        catch (Exception e) when (IsNoAnswer(e, stopping))
        {
            // Asked again; a node that is gone shows in the limit.
        }
        return owned;
    }

    /// <summary>Starts a node that is down, with its old name, ports and data, and waits until it is ready.</summary>
    /// <exception cref="CouldNotRunException">
    /// It exited, or was not ready within 60 s; the end of its log is in the message.
    /// </exception>
    public async Task StartAsync(int index, CancellationToken stopping)
    {
        var node = _nodes[index];
        if (node.Process is { } old)
            await old.DisposeAsync().ConfigureAwait(false);
        node.Process = NodeProcess.Start(Arguments(node.Address), LogFile(node));
        node.State = NodeState.Starting;
        await WaitUntilReadyAsync(node, stopping).ConfigureAwait(false);
        node.State = NodeState.Up;
    }

    private async Task WaitUntilReadyAsync(Node node, CancellationToken stopping)
    {
        var log = LogFile(node);
        var started = Stopwatch.GetTimestamp();
        while (!await IsReadyAsync(node, stopping).ConfigureAwait(false))
        {
            if (node.Process!.HasExited)
                throw new CouldNotRunException(
                    $"{node.Address.Name} exited with code {node.Process.ExitCode} before it was ready. {LastLine(log)}"
                );
            if (Stopwatch.GetElapsedTime(started) > s_readyLimit)
                throw new CouldNotRunException(
                    $"{node.Address.Name} was not ready within {s_readyLimit.TotalSeconds} s. {LastLine(log)}"
                );
            await Task.Delay(s_poll, stopping).ConfigureAwait(false);
        }
    }

    /// <summary>SIGKILLs a node.</summary>
    public Task KillAsync(int index)
    {
        _nodes[index].State = NodeState.Killed;
        return _nodes[index].Process!.KillAsync();
    }

    /// <summary>SIGSTOP: the process stands still, and its connections with it.</summary>
    public void Freeze(int index)
    {
        _nodes[index].State = NodeState.Frozen;
        _nodes[index].Process!.Signal(SigStop);
    }

    /// <summary>SIGCONT; returns when the others count the node as a member, and it is ready.</summary>
    /// <exception cref="CouldNotRunException">
    /// It exited, or was not ready within 60 s; the end of its log is in the message.
    /// </exception>
    public async Task ThawAsync(int index, CancellationToken stopping)
    {
        var node = _nodes[index];
        node.Process!.Signal(SigCont);
        while (!(await ByAgeAsync(stopping).ConfigureAwait(false)).Contains(index))
            await Task.Delay(s_poll, stopping).ConfigureAwait(false);
        await WaitUntilReadyAsync(node, stopping).ConfigureAwait(false);
        node.State = NodeState.Up;
    }

    /// <summary>Stops a node in an orderly way.</summary>
    /// <returns>Null if it exited with 0, else what it did instead.</returns>
    public async Task<string?> StopAsync(int index)
    {
        var node = _nodes[index];
        if (node.Process is not { } process || node.State is NodeState.Down or NodeState.Killed)
            return null;
        node.State = NodeState.Stopping;
        var code = await process.StopAsync(s_stopLimit).ConfigureAwait(false);
        node.State = NodeState.Down;
        return code switch
        {
            0 => null,
            null => $"{node.Address.Name} did not stop within {s_stopLimit.TotalSeconds} s of SIGTERM and was killed",
            _ => $"{node.Address.Name} answered SIGTERM with exit code {code} instead of 0",
        };
    }

    /// <summary>Stops all nodes in an orderly way, the youngest first.</summary>
    /// <returns>What went wrong, empty if all exited with 0.</returns>
    public async Task<IReadOnlyList<string>> StopAllAsync()
    {
        var faults = new List<string>();
        for (var i = _nodes.Length - 1; i >= 0; i--)
            if (await StopAsync(i).ConfigureAwait(false) is { } fault)
                faults.Add(fault);
        return faults;
    }

    /// <summary>Writes each node's view of the cluster beside its log, for who looks into a failure.</summary>
    public async Task SaveStatusAsync()
    {
        foreach (var node in _nodes)
        {
            try
            {
                var status = await _http
                    .GetStringAsync(new Uri(node.Address.Clients, "/cluster/status"))
                    .ConfigureAwait(false);
                await File.WriteAllTextAsync(Path.Combine(_data, $"{node.Address.Name}.status.json"), status)
                    .ConfigureAwait(false);
            }
            catch (Exception e) when (e is IOException || IsNoAnswer(e, CancellationToken.None))
            {
                // A node that cannot say how it is has its log.
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
            if (node.Process is { } process)
                await process.DisposeAsync().ConfigureAwait(false);
        _http.Dispose();
    }

    private string LogFile(Node node) => Path.Combine(_data, $"{node.Address.Name}.log");

    private IEnumerable<string> Arguments(NodeAddress address)
    {
        var names = new List<string>();
        foreach (var node in _nodes)
            names.Add(node.Address.Name);
        return
        [
            _sample,
            "--urls",
            address.Clients.GetLeftPart(UriPartial.Authority),
            "--TrustThisMachine=true",
            "--Cluster:Node:Name",
            address.Name,
            "--Cluster:Node:Link",
            string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{address.LinkPort}"),
            "--Cluster:Node:Clients",
            address.Clients.GetLeftPart(UriPartial.Authority),
            "--Cluster:Hosts",
            string.Join(',', names),
            _postgres is null ? "--Cluster:Store:Sqlite" : "--Cluster:Store:Postgres",
            _postgres ?? StoreFile,
            "--Cluster:Data",
            _data,
            "--Cluster:Secret",
            _secret,
            .. _more,
        ];
    }

    private async Task<bool> IsReadyAsync(Node node, CancellationToken stopping)
    {
        try
        {
            using var answer = await _http
                .GetAsync(new Uri(node.Address.Clients, "/health/ready"), stopping)
                .ConfigureAwait(false);
            return answer.StatusCode == HttpStatusCode.OK;
        }
        catch (Exception e) when (IsNoAnswer(e, stopping))
        {
            return false;
        }
    }

    /// <remarks>
    /// A connection that ends just as it was made comes out of the client as the socket's own exception.
    /// </remarks>
    private static bool IsNoAnswer(Exception e, CancellationToken stopping) =>
        e is HttpRequestException or SocketException
        || (e is TaskCanceledException && !stopping.IsCancellationRequested);

    private static string LastLine(string log)
    {
        var last = "Its log is empty.";
        try
        {
            using var reader = new StreamReader(
                new FileStream(log, FileMode.Open, FileAccess.Read, FileShare.ReadWrite)
            );
            while (reader.ReadLine() is { } line)
                if (line.Length > 0)
                    last = $"Its log ends: {line.Trim()}";
        }
        catch (IOException e)
        {
            last = e.Message;
        }
        return last;
    }

    private sealed class Node(NodeAddress address)
    {
        public NodeAddress Address { get; } = address;
        public NodeProcess? Process { get; set; }
        public volatile NodeState State;
    }
}
