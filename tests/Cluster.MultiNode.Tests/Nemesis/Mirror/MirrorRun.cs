using ActorCluster.Demo;

namespace ActorCluster.MultiNode.Tests.Nemesis.Mirror;

/// <summary>
/// The scenario <c>mirror</c>: users with default settings talk at the virtual address, while faults come in turn.
/// </summary>
internal static class MirrorRun
{
    public const string Scenario = "mirror";

    public static async Task<NemesisReport> RunAsync(NemesisOptions options, string folder, NemesisNetwork network)
    {
        var kinds = options.Only.Count > 0 ? options.Only : [.. MirrorFaults.All.Keys];
        if (kinds.Except(MirrorFaults.All.Keys).FirstOrDefault() is { } unknown)
            throw new CouldNotRunException(
                $"--only names '{unknown}'; a mirror has {string.Join(", ", MirrorFaults.All.Keys)}."
            );
        using var run = new SteppedRun(options);
        var site = new MirrorSite(folder, network);
        await site.BuildAsync();
        await using var crowd = await Crowd.GatherAsync(
            [new($"https://{MirrorSite.Address}")],
            options.Users,
            options.Pause,
            isImpatient: false
        );

        var faults = new MirrorFaults(site, crowd, run.NoteWait);
        foreach (var kind in Enumerable.Repeat(kinds, options.Runs).SelectMany(round => round))
            await run.InjectAsync(kind, () => faults.RunAsync(kind));
        return await run.JudgeAsync(crowd, () => site.OpenAsync(), site.Servers.Count);
    }
}
