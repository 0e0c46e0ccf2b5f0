using System.Diagnostics;
using ActorCluster.Cli;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis.Mirror;

/// <summary>
/// The scenario <c>farm</c>: users with default settings talk at the address that three servers share, by the files of
/// <c>actorcluster farm</c>. The server with the address loses its power, then another, and both return. Every second
/// round spreads the clients by their address, which the installer switches to while they talk.
/// </summary>
internal static class FarmRun
{
    public const string Scenario = "farm";

    private static readonly TimeSpan s_waitMax = TimeSpan.FromSeconds(10);

    public static async Task<NemesisReport> RunAsync(NemesisOptions options, string folder, NemesisNetwork network)
    {
        using var run = new SteppedRun(options);
        await using var store = await PostgresHost.StartNewAsync(folder);
        List<MirrorMachine> servers =
        [
            .. Enumerable.Range(0, 3).Select(i => new MirrorMachine(i, $"server{i + 1}", folder, network)),
        ];
        await GenerateAsync("mirror");
        foreach (var server in servers)
        {
            await server.InstallAsync();
            await MirrorSite.StartNodeAsync(server, isBalanced: true);
        }

        await WholeAsync();
        await using var crowd = await Crowd.GatherAsync(
            [new($"https://{MirrorSite.Address}")],
            options.Users,
            options.Pause,
            isImpatient: false,
            MirrorSite.UserHeader
        );
        if (crowd.Nodes.Count < Math.Min(servers.Count, options.Users))
            run.Findings.Add($"The users are only on {string.Join(", ", crowd.Nodes)}.");

        for (var round = 0; round < options.Runs; round++)
        {
            if (round > 0)
                await StepAsync("reinstall", () =>
                    ReinstallAsync($"round{round}", round % 2 == 1 ? "address" : "connection")
                );
            var first = await HolderAsync(servers);
            await StepAsync("holder-dies", first.PowerOffAsync);
            var holder = await HolderAsync([.. servers.Except([first])]);
            var second = servers.Except([first, holder]).Single();
            await StepAsync("another-dies", second.PowerOffAsync);
            await StepAsync("both-return", async () =>
            {
                await first.PowerOnAsync();
                await second.PowerOnAsync();
                await WholeAsync();
            });
        }

        return await run.JudgeAsync(crowd, store.OpenAsync, servers.Count);

        async Task GenerateAsync(string name, params string[] more)
        {
            string[] words =
            [
                "farm",
                Path.Combine(folder, name),
                $"--servers={string.Join(',', servers.Select(server => server.Address))}",
                $"--address={MirrorSite.Address}",
                "--store",
                $"postgres:{PostgresHost.ConnectionString()}",
                .. more,
            ];
            if (await Tool.RunAsync(words, TextWriter.Null, Console.Error) != 0)
                throw new InvalidOperationException("The tool wrote no files.");
        }

        async Task ReinstallAsync(string name, string balance)
        {
            await GenerateAsync(name, "--balance", balance, "--secret-file", Path.Combine(servers[0].Files, "secret"));
            foreach (var server in servers)
            {
                await server.RunAsync($"sh {folder}/{name}/{server.Name}/install.sh");
                await WholeAsync();
            }
        }

        Task WholeAsync() =>
            Await.UntilAsync(
                "all nodes are ready, and each balancer knows that",
                MirrorSite.Limit,
                async () =>
                {
                    foreach (var server in servers)
                        if (
                            !await server.IsReadyAsync()
                            || await server.RunAsync("curl -so /dev/null -w %{http_code} 127.0.0.1:8079 || true")
                                != "200"
                        )
                            return false;
                    await Task.Delay(TimeSpan.FromSeconds(1.5)); // HAProxy checks each node once a second.
                    return true;
                },
                () => servers[0].RunAsync("tail $LOGS/*.log")
            );

        async Task StepAsync(string name, Func<Task> act)
        {
            crowd.ForgetWaits();
            await run.InjectAsync(name, act);
            if (await crowd.RecoveredAsync(Stopwatch.GetTimestamp(), SteppedRun.Settles) is null)
                run.Findings.Add($"{name}: not all users were served afterwards.");
            run.NoteWait(name, crowd.LongestWait);
            if (crowd.LongestWait > s_waitMax)
                run.Findings.Add($"{name}: a message waited for {crowd.LongestWait.TotalMilliseconds:0} ms.");
        }
    }

    private static async Task<MirrorMachine> HolderAsync(List<MirrorMachine> running)
    {
        List<MirrorMachine> holders = [];
        await Await.UntilAsync(
            "exactly one server has the address",
            MirrorSite.Limit,
            async () =>
            {
                holders = await running
                    .ToAsyncEnumerable()
                    .Where(async (server, _) => await server.HasAddressAsync())
                    .ToListAsync();
                return holders.Count == 1;
            },
            () => Task.FromResult(string.Join(", ", holders.Select(server => server.Name)))
        );
        return holders[0];
    }
}
