using System.Collections.Concurrent;
using System.Diagnostics;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// Runs sequences in batches. Those of a batch share a node, and wait for each other where the node restarts or time
/// passes.
/// </summary>
/// <param name="firstSeed">The others follow.</param>
/// <param name="count">How many sequences.</param>
internal sealed class ModelRun(int firstSeed, int count)
{
    /// <summary>How long anything that is due may take.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private const int SequencesPerNode = 100;
    private const int NodesAtOnce = 3;
    private const int WarningsPerNode = 20;

    private readonly ConcurrentQueue<Finding> _findings = [];
    private readonly ConcurrentQueue<string> _warnings = [];
    private readonly Stopwatch _time = new();
    private int _steps;

    /// <summary>Makes an empty PostgreSQL database, and returns its connection string; null for SQLite.</summary>
    public Func<string>? NewDatabase { get; init; }

    /// <summary>
    /// Lets the 20 s pass after which a conference drops absent participants. That takes 9 s of each batch.
    /// </summary>
    public bool Lingers { get; init; }

    /// <summary>Takes no further steps once something was found.</summary>
    public bool StopsEarly { get; init; }

    public required Coverage Coverage { get; init; }

    public bool HasFindings => !_findings.IsEmpty;

    public string Figures =>
        $"{(NewDatabase is null ? "SQLite" : "PostgreSQL")}: {count} sequences from seed {firstSeed}, {_steps} steps, "
        + $"{Count(Violation.Forbidden)} forbidden, {Count(Violation.Missed)} missed, {Count(Violation.Differing)} differing outcomes, "
        + $"{_time.Elapsed.TotalSeconds:F0} s";

    /// <summary>How often each pattern was found, the shortest example of each, and those nodes' warnings.</summary>
    public string Report
    {
        get
        {
            var patterns = _findings
                .GroupBy(finding => finding.Pattern)
                .OrderByDescending(pattern => pattern.Count())
                .ToList();
            var examples = patterns.Take(30).Select(pattern => $"{pattern.MinBy(finding => finding.Trace.Count)}");
            return string.Join(
                '\n',
                [.. patterns.Select(pattern => $"{pattern.Count()} times: {pattern.Key}"), .. examples, .. _warnings]
            );
        }
    }

    public async Task RunAsync()
    {
        _time.Start();
        var batches = Enumerable.Range(firstSeed, count).Chunk(SequencesPerNode);
        await Parallel.ForEachAsync(batches, new ParallelOptions { MaxDegreeOfParallelism = NodesAtOnce }, (seeds, _) =>
            RunAsync(seeds)
        );
        _time.Stop();
    }

    /// <summary>
    /// Nodes tell a conference every 2 s of real time who is there, so the clock runs fast and does not jump.
    /// </summary>
    private static async Task LingerAsync(ModelClock clock)
    {
        using var second = new PeriodicTimer(TimeSpan.FromSeconds(1));
        for (var passed = 0; passed < 9; passed++)
        {
            await second.WaitForNextTickAsync();
            if (passed is > 0 and < 8)
                clock.Advance(TimeSpan.FromSeconds(3.5));
        }
    }

    private int Count(Violation kind) => _findings.Count(finding => finding.Kind == kind);

    private async ValueTask RunAsync(int[] seeds)
    {
        if (StopsEarly && HasFindings)
            return;
        await using var node = new ModelNode(NewDatabase?.Invoke(), Coverage);
        await node.StartAsync();
        var sequences = seeds.Select(seed => new Sequence(node, seed, Coverage)).ToList();
        Task AllAsync(Func<Sequence, Task> part) =>
            StopsEarly && sequences.Exists(sequence => sequence.Scene.Findings.All.Count > 0)
                ? Task.CompletedTask
                : Task.WhenAll(sequences.Select(sequence => sequence.TryAsync(part)));

        await AllAsync(sequence => sequence.BeginAsync());
        await AllAsync(sequence => sequence.StepsAsync(25));
        if (Lingers)
        {
            await AllAsync(sequence => sequence.Time.BeforeLingeringAsync());
            await LingerAsync(node.Clock);
            await AllAsync(sequence => sequence.Time.AfterLingeringAsync());
        }

        await AllAsync(sequence => sequence.StepsAsync(10));
        await AllAsync(sequence => sequence.Time.BeforeRestartAsync());
        await node.StopAsync();
        await node.StartAsync();
        await AllAsync(sequence => sequence.Time.AfterRestartAsync());
        await AllAsync(sequence => sequence.StepsAsync(15));
        await AllAsync(sequence => sequence.Scene.Feed.CatchUpAsync(withMissed: true));
        node.Clock.ExpireAll(ModelNode.Retention);
        await AllAsync(sequence => sequence.Time.AfterExpiryAsync());
        await AllAsync(sequence => sequence.StepsAsync(10));
        await AllAsync(sequence => sequence.Scene.Feed.CatchUpAsync(withMissed: false));
        foreach (var sequence in sequences)
        {
            await sequence.Scene.DisposeAsync();
            Interlocked.Add(ref _steps, sequence.Steps);
            foreach (var finding in sequence.Scene.Findings.All.DistinctBy(finding => finding.Pattern))
                _findings.Enqueue(finding);
        }

        if (!sequences.Exists(sequence => sequence.Scene.Findings.All.Count > 0))
            return;
        foreach (var warning in node.Warnings.Distinct().Take(WarningsPerNode))
            _warnings.Enqueue($"The node of seeds {seeds[0]} to {seeds[^1]} has logged: {warning}");
    }
}
