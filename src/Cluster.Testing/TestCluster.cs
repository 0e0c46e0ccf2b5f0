using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Akka.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Testing;

/// <summary>
/// Runs real nodes with rooms and presence in the test process, linked over loopback and on their own SQLite file. Timings are
/// the same as in production.
/// </summary>
/// <param name="output">Receives the nodes' log at the end.</param>
public class TestCluster(ITestOutputHelper? output = null) : IAsyncDisposable
{
    internal static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private const int NotesMax = 10_000;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-test-");
    private readonly ConcurrentQueue<TestNode> _nodes = [];
    private readonly ConcurrentQueue<string> _notes = [];

    /// <summary>What your application adds after <c>WithClusterNode</c>. It runs for each incarnation of each node.</summary>
    public Action<AkkaConfigurationBuilder> With { get; init; } = _ => { };

    /// <summary>Adds your application's services, given the node's name.</summary>
    public Action<string, IServiceCollection> Services { get; init; } = (_, _) => { };

    /// <summary>Changes the settings, given the node's name.</summary>
    public Action<string, ClusterOptions> Settings { get; init; } = (_, _) => { };

    /// <summary>The newest 10,000 lines that nodes have logged, with what was done to them in between.</summary>
    public IReadOnlyCollection<string> Notes => _notes;

    /// <summary>Path of the SQLite file.</summary>
    public string Store => Path.Combine(Folder, "cluster.db");

    internal string Folder => _folder.FullName;

    internal Func<NodeTimes, NodeTimes> Times { get; init; } = times => times;

    internal IEnumerable<TestNode> Nodes => _nodes;

    /// <summary>Waits until all the given nodes serve together, and with no other node.</summary>
    /// <exception cref="TimeoutException">Not within a minute.</exception>
    public static async Task ServeAsync(params TestNode[] nodes)
    {
        await foreach (
            var served in Task.WhenEach(nodes.Select(node => node.ServesWithAsync([.. nodes.Where(n => n != node)])))
                .ConfigureAwait(false)
        )
            await served.ConfigureAwait(false);
    }

    /// <summary>Polls until a condition holds, and returns the value found. A poll that throws counts as not yet satisfied.</summary>
    /// <param name="expected">A description of the condition, for the error message.</param>
    /// <param name="look">Reads the current value.</param>
    /// <param name="isSo">Tests the value.</param>
    /// <param name="within">A minute by default.</param>
    /// <exception cref="TimeoutException">
    /// The condition did not hold in time. The message gives the expectation and the last value.
    /// </exception>
    public static async Task<T> UntilAsync<T>(
        string expected,
        Func<Task<T>> look,
        Func<T, bool> isSo,
        TimeSpan? within = null
    )
    {
        ArgumentNullException.ThrowIfNull(look);
        ArgumentNullException.ThrowIfNull(isSo);
        using var limit = new CancellationTokenSource(within ?? Patience);
        var (found, failure) = ("no answer", (Exception?)null);
        for (; !limit.IsCancellationRequested; await Task.Delay(20).ConfigureAwait(false))
        {
            try
            {
                var value = await look().WaitAsync(limit.Token).ConfigureAwait(false);
                if (isSo(value))
                    return value;
                (found, failure) = (
                    value is System.Collections.IEnumerable many and not string
                        ? $"[{string.Join(", ", many.Cast<object>().Take(100))}]"
                        : $"{value}",
                    null
                );
            }
            catch (Exception cause)
            {
                if (!limit.IsCancellationRequested)
                    (found, failure) = ($"{cause.GetType().Name}: {cause.Message}", cause);
            }
        }
        throw new TimeoutException(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Expected within {(within ?? Patience).TotalSeconds} s: {expected}. Found: {found}"
            ),
            failure
        );
    }

    /// <inheritdoc cref="UntilAsync{T}(string, Func{Task{T}}, Func{T, bool}, TimeSpan?)" />
    public static Task<T> UntilAsync<T>(string expected, Func<T> look, Func<T, bool> isSo, TimeSpan? within = null) =>
        UntilAsync<T>(expected, () => Task.FromResult(look()), isSo, within);

    /// <summary>Waits until something is true.</summary>
    /// <exception cref="TimeoutException">What was expected.</exception>
    public static Task UntilAsync(string expected, Func<bool> isSo, TimeSpan? within = null) =>
        UntilAsync(expected, isSo, so => so, within);

    /// <summary>Starts a node, without waiting for it.</summary>
    /// <param name="name">
    /// The node's name. The name of a crashed or stopped node restarts that node, without its network partitions.
    /// </param>
    /// <param name="store">A connection string of PostgreSQL, or another file.</param>
    /// <param name="port">The port for its links; a free one by default.</param>
    public TestNode Start(string name, string? store = null, int? port = null)
    {
        var node = new TestNode(this, name, store ?? Store, port ?? TestPorts.Next());
        _nodes.Enqueue(node);
        return node;
    }

    /// <summary>Starts nodes one after the other, so that the first is the oldest; returns when all serve.</summary>
    public async Task<TestNode[]> StartInOrderAsync(params string[] names)
    {
        ArgumentNullException.ThrowIfNull(names);
        var (nodes, started) = (new List<TestNode>(), Stopwatch.StartNew());
        foreach (var name in names)
        {
            nodes.Add(Start(name));
            await ServeAsync([.. _nodes.Where(n => !n.Ended.IsCompleted).Union(nodes)]).ConfigureAwait(false);
        }
        Note($"-- all serve after {started.Elapsed.TotalSeconds:0.0} s");
        return [.. nodes];
    }

    /// <summary>Adds a line to <see cref="Notes"/>.</summary>
    public void Note(string text)
    {
        _notes.Enqueue(string.Create(CultureInfo.InvariantCulture, $"{DateTime.UtcNow:mm:ss.fff} {text}"));
        if (_notes.Count > NotesMax)
            _notes.TryDequeue(out _);
    }

    /// <summary>Waits until a node has logged the given text.</summary>
    public Task NotedAsync(string text) =>
        UntilAsync($"a node says '{text}'", () => _notes.Any(n => n.Contains(text, StringComparison.Ordinal)));

    /// <summary>Ends all nodes and removes their files.</summary>
    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        try
        {
            await Task.WhenAll(_nodes.Select(n => n.CrashAsync())).ConfigureAwait(false);
        }
        finally
        {
            foreach (var note in _notes)
                output?.WriteLine(note);
        }
        using (var own = new SqliteConnection(StoreLocation.Of(new StoreOptions { Sqlite = Store }).ConnectionString))
            SqliteConnection.ClearPool(own);
        if (Directory.Exists(Folder))
            _folder.Remove();
    }
}
