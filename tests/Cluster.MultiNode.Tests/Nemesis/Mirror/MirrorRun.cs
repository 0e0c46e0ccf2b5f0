using ActorCluster.Demo;

namespace ActorCluster.MultiNode.Tests.Nemesis.Mirror;

/// <summary>
/// The scenario <c>mirror</c>: users with default settings talk at the virtual address, while faults come in turn.
/// </summary>
internal static class MirrorRun
{
    public const string Scenario = "mirror";

    /// <summary>The same with <c>--balance</c>. It has only the faults that the balancer changes.</summary>
    public const string BalancedScenario = "balanced-mirror";

    public static async Task<NemesisReport> RunAsync(NemesisOptions options, string folder, NemesisNetwork network)
    {
        var isBalanced = options.Scenario == BalancedScenario;
        var kinds =
            options.Only.Count > 0 ? options.Only
            : isBalanced ? ["primary-dies", "standby-dies", "certificate"]
            : [.. MirrorFaults.All.Keys];
        if (kinds.Except(MirrorFaults.All.Keys).FirstOrDefault() is { } unknown)
            throw new CouldNotRunException(
                $"--only names '{unknown}'; a mirror has {string.Join(", ", MirrorFaults.All.Keys)}."
            );
        using var run = new SteppedRun(options);
        var site = new MirrorSite(folder, network, isBalanced);
        await site.BuildAsync();
        await using var crowd = await Crowd.GatherAsync(
            [new($"https://{MirrorSite.Address}")],
            options.Users,
            options.Pause,
            isImpatient: false,
            isBalanced ? MirrorSite.UserHeader : null
        );

        var faults = new MirrorFaults(site, crowd, run.NoteWait);
        foreach (var kind in Enumerable.Repeat(kinds, options.Runs).SelectMany(round => round))
            await run.InjectAsync(kind, () => faults.RunAsync(kind));
        return await run.JudgeAsync(crowd, () => site.OpenAsync(), site.Servers.Count);
    }
}
