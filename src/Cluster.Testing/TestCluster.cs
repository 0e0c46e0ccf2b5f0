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
/// Runs real nodes with rooms and presence in the test process. They are linked over loopback, and share a temporary
/// SQLite file. Timings are the same as in production, but a controller has a minute to stop after its term.
/// </summary>
/// <param name="output">Receives the nodes' log at the end.</param>
public class TestCluster(ITestOutputHelper? output = null) : IAsyncDisposable
{
    internal static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(60);

    private const int NotesMax = 10_000;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-test-");
    private readonly ConcurrentQueue<TestNode> _nodes = [];
    private readonly ConcurrentQueue<string> _notes = [];

    /// <summary>
    /// Adds your application's features after <c>WithClusterNode</c>. It runs for each incarnation of each node, that
    /// is, at every start and rejoin.
    /// </summary>
    public Action<AkkaConfigurationBuilder> With { get; init; } = _ => { };

    /// <summary>Adds your application's services, given the node's name.</summary>
    public Action<string, IServiceCollection> Services { get; init; } = (_, _) => { };

    /// <summary>Changes the settings, given the node's name.</summary>
    public Action<string, ClusterOptions> Settings { get; init; } = (_, _) => { };

    /// <summary>
    /// The newest 10,000 lines that the nodes have logged, interleaved with the faults that the test has injected.
    /// </summary>
    public IReadOnlyCollection<string> Notes => _notes;

    /// <summary>Path of the SQLite file.</summary>
    public string Store => Path.Combine(Folder, "cluster.db");

    internal string Folder => _folder.FullName;

    /// <summary>Changes each node's timeouts and intervals.</summary>
    internal Func<NodeTimes, NodeTimes> Times { get; init; } = times => times;

    internal IEnumerable<TestNode> Nodes => _nodes;

    /// <summary>Waits until all the given nodes are serving, as a cluster that has no other node.</summary>
    /// <exception cref="TimeoutException">That did not happen within a minute.</exception>
    public static async Task ServeAsync(params TestNode[] nodes)
    {
        var waits = nodes.Select(node => node.ServesWithAsync([.. nodes.Where(n => n != node)]));
        await foreach (var served in Task.WhenEach(waits).ConfigureAwait(false))
            await served.ConfigureAwait(false);
    }

    /// <summary>
    /// Polls until a condition holds, and returns the value found. A poll that throws counts as not yet satisfied.
    /// </summary>
    /// <param name="expected">A description of the condition, for the error message.</param>
    /// <param name="look">Reads the current value.</param>
    /// <param name="isSo">Tests the value.</param>
    /// <param name="within">The timeout; one minute by default.</param>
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
        using var timeout = new CancellationTokenSource(within ?? DefaultTimeout);
        var found = "no answer";
        Exception? failure = null;
        for (; !timeout.IsCancellationRequested; await Task.Delay(20).ConfigureAwait(false))
        {
            try
            {
                var value = await look().WaitAsync(timeout.Token).ConfigureAwait(false);
                if (isSo(value))
                    return value;
                found = Describe(value);
                failure = null;
            }
            catch (Exception cause)
            {
                if (!timeout.IsCancellationRequested)
                {
                    found = $"{cause.GetType().Name}: {cause.Message}";
                    failure = cause;
                }
            }
        }
        throw new TimeoutException(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Expected within {(within ?? DefaultTimeout).TotalSeconds} s: {expected}. Found: {found}"
            ),
            failure
        );

        static string Describe(T value) =>
            value is System.Collections.IEnumerable items and not string
                ? $"[{string.Join(", ", items.Cast<object>().Take(100))}]"
                : $"{value}";
    }

    /// <inheritdoc cref="UntilAsync{T}(string, Func{Task{T}}, Func{T, bool}, TimeSpan?)" />
    public static Task<T> UntilAsync<T>(string expected, Func<T> look, Func<T, bool> isSo, TimeSpan? within = null) =>
        UntilAsync<T>(expected, () => Task.FromResult(look()), isSo, within);

    /// <summary>Polls until a condition is true.</summary>
    /// <exception cref="TimeoutException">
    /// The condition did not hold in time. The message gives the expectation.
    /// </exception>
    public static Task UntilAsync(string expected, Func<bool> isSo, TimeSpan? within = null) =>
        UntilAsync(expected, isSo, result => result, within);

    /// <summary>Starts a node, without waiting for it.</summary>
    /// <param name="name">
    /// The node's name. Passing the name of a crashed or stopped node restarts that node. The network partitions that
    /// were set for it no longer apply.
    /// </param>
    /// <param name="store">
    /// A PostgreSQL connection string or the path of a SQLite file; <see cref="Store"/> by default.
    /// </param>
    /// <param name="port">The port on which the node listens for other nodes; a free one by default.</param>
    public TestNode Start(string name, string? store = null, int? port = null)
    {
        var node = new TestNode(this, name, store ?? Store, port ?? TestPorts.Next());
        _nodes.Enqueue(node);
        return node;
    }

    /// <summary>
    /// Starts nodes one after another, so that the first is the oldest. Returns when all are serving.
    /// </summary>
    public async Task<TestNode[]> StartInOrderAsync(params string[] names)
    {
        ArgumentNullException.ThrowIfNull(names);
        var nodes = new List<TestNode>();
        var started = Stopwatch.StartNew();
        foreach (var name in names)
        {
            nodes.Add(Start(name));
            await ServeAsync([.. _nodes.Where(n => !n.Ended.IsCompleted).Union(nodes)]).ConfigureAwait(false);
        }
        Note($"-- all nodes are ready after {started.Elapsed.TotalSeconds:0.0} s");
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
        UntilAsync($"a node logs '{text}'", () => _notes.Any(n => n.Contains(text, StringComparison.Ordinal)));

    /// <summary>
    /// Crashes all nodes, writes <see cref="Notes"/> to the test's output, and removes the nodes' files.
    /// </summary>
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
        using (
            var connection = new SqliteConnection(
                StoreLocation.Resolve(new StoreOptions { Sqlite = Store }).ConnectionString
            )
        )
            SqliteConnection.ClearPool(connection);
        if (Directory.Exists(Folder))
            _folder.Remove();
    }
}
