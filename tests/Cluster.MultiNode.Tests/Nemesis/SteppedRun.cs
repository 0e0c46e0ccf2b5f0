using System.Diagnostics;
using ActorCluster.Demo;
using ActorCluster.Demo.Checking;
using Npgsql;
using Xunit.Sdk;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>Records and judges a scenario whose faults come one after another.</summary>
internal sealed class SteppedRun(NemesisOptions options) : IDisposable
{
    public static readonly TimeSpan Settles = TimeSpan.FromSeconds(45);

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly FeedWitness _feed = new();
    private readonly SortedDictionary<string, List<long>> _waits = new(StringComparer.Ordinal);
    private readonly List<string> _done = [];

    public List<string> Findings { get; } = [];

    public void Dispose() => _feed.Dispose();

    public async Task InjectAsync(string kind, Func<Task> inject)
    {
        _done.Add(kind);
        try
        {
            await inject();
        }
        catch (Exception cause) when (cause is InvalidOperationException or XunitException)
        {
            throw new CouldNotRunException($"{kind}: {cause.Message}");
        }
    }

    public void NoteWait(string step, TimeSpan wait)
    {
        _waits.TryAdd(step, []);
        _waits[step].Add((long)wait.TotalMilliseconds);
        Console.Error.WriteLine(
            $"nemesis: {_watch.Elapsed.TotalSeconds, 6:0.0} s  {step}: the longest wait was {wait.TotalMilliseconds:0} ms"
        );
    }

    public async Task<NemesisReport> JudgeAsync(Crowd crowd, Func<Task<NpgsqlConnection>> openStore, int nodes)
    {
        if (!await crowd.StopTalkingAsync(Settles))
            Findings.Add($"Commands were not answered at the end: {crowd.Describe(0)}");
        await using var store = await openStore();
        if (!await crowd.ReachAsync(JournalReader.ReadHeads(store), Settles))
            Findings.Add("Somebody was not delivered all there is at the end.");
        await crowd.DisposeAsync();
        Findings.AddRange(await _feed.JudgeAsync(store, Settles));
        var result = HistoryChecker.Check(crowd.Histories, crowd.Observed, JournalReader.Read(store));
        return new NemesisReport
        {
            Seconds = Math.Round(_watch.Elapsed.TotalSeconds, 1),
            Faults = _done.Count,
            ByKind = new(_done.CountBy(kind => kind).ToDictionary(), StringComparer.Ordinal),
            NotInjected = [],
            Sent = result.Sent,
            Acknowledged = result.Acknowledged,
            Lost = result.Lost,
            Duplicates = result.Duplicated,
            OutOfOrder = result.OutOfOrder,
            MaxRecoveryMs = _waits.Values.Max(some => some.Max()),
            LongestWaitMs = _waits.Values.Max(some => some.Max()),
            Violations = Findings.Count + (result.Clean ? 0 : 1),
            Findings = [.. Findings, .. result.Notes],
            Seed = options.Seed,
            Nodes = nodes,
            Delivered = result.Delivered,
            ClientErrors = crowd.Errors.Count,
            WaitsMs = _waits,
            FeedEvents = _feed.Events,
            FeedRepeats = _feed.Repeats,
        };
    }
}
