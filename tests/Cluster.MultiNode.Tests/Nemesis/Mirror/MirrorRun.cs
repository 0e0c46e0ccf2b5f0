using System.Diagnostics;
using ActorCluster.Demo;
using ActorCluster.Demo.Checking;
using Xunit.Sdk;

namespace ActorCluster.MultiNode.Tests.Nemesis.Mirror;

/// <summary>
/// The scenario <c>mirror</c>: users with default settings talk at the virtual address, while faults come in turn.
/// </summary>
internal static class MirrorRun
{
    public const string Scenario = "mirror";

    private static readonly TimeSpan s_settles = TimeSpan.FromSeconds(45);

    public static async Task<NemesisReport> RunAsync(NemesisOptions options, string folder, NemesisNetwork network)
    {
        var kinds = options.Only.Count > 0 ? options.Only : [.. MirrorFaults.All.Keys];
        if (kinds.Except(MirrorFaults.All.Keys).FirstOrDefault() is { } unknown)
            throw new CouldNotRunException(
                $"--only names '{unknown}'; a mirror has {string.Join(", ", MirrorFaults.All.Keys)}."
            );
        var watch = Stopwatch.StartNew();
        using var feed = new FeedWitness();
        var site = new MirrorSite(folder, network);
        await site.BuildAsync();
        await using var crowd = await Crowd.GatherAsync(
            [new($"https://{MirrorSite.Address}")],
            options.Users,
            options.Pause,
            isImpatient: false
        );

        SortedDictionary<string, List<long>> waits = new(StringComparer.Ordinal);
        var faults = new MirrorFaults(site, crowd, (step, wait) =>
        {
            waits.TryAdd(step, []);
            waits[step].Add((long)wait.TotalMilliseconds);
            Console.Error.WriteLine(
                $"nemesis: {watch.Elapsed.TotalSeconds, 6:0.0} s  {step}: the longest wait was {wait.TotalMilliseconds:0} ms"
            );
        });
        List<string> findings = [];
        List<string> done = [];
        try
        {
            foreach (var kind in Enumerable.Repeat(kinds, options.Runs).SelectMany(round => round))
            {
                done.Add(kind);
                await faults.RunAsync(kind);
            }
        }
        catch (Exception cause) when (cause is InvalidOperationException or XunitException)
        {
            throw new CouldNotRunException($"{done[^1]}: {cause.Message}");
        }

        if (!await crowd.StopTalkingAsync(s_settles))
            findings.Add($"Commands were not answered at the end: {crowd.Describe(0)}");
        await using var store = await site.OpenAsync();
        if (!await crowd.ReachAsync(JournalReader.ReadHeads(store), s_settles))
            findings.Add("Somebody was not delivered all there is at the end.");
        await crowd.DisposeAsync();
        findings.AddRange(await feed.JudgeAsync(store, s_settles));
        var result = HistoryChecker.Check(crowd.Histories, crowd.Observed, JournalReader.Read(store));
        return new NemesisReport
        {
            Seconds = Math.Round(watch.Elapsed.TotalSeconds, 1),
            Faults = done.Count,
            ByKind = new(done.CountBy(kind => kind).ToDictionary(), StringComparer.Ordinal),
            NotInjected = [],
            Sent = result.Sent,
            Acknowledged = result.Acknowledged,
            Lost = result.Lost,
            Duplicates = result.Duplicated,
            OutOfOrder = result.OutOfOrder,
            MaxRecoveryMs = waits.Values.Max(some => some.Max()),
            LongestWaitMs = waits.Values.Max(some => some.Max()),
            Violations = findings.Count + (result.Clean ? 0 : 1),
            Findings = [.. findings, .. result.Notes],
            Seed = options.Seed,
            Nodes = site.Servers.Count,
            Delivered = result.Delivered,
            ClientErrors = crowd.Errors.Count,
            WaitsMs = waits,
            FeedEvents = feed.Events,
            FeedRepeats = feed.Repeats,
        };
    }
}
