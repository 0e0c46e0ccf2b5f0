using ActorCluster.Demo;
using ActorCluster.MultiNode.Tests.Nemesis.Mirror;
using ActorCluster.MultiNode.Tests.Nemesis.Replicas;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>The command line: once around the namespaces, once inside.</summary>
internal static class NemesisCommand
{
    /// <returns>0 clean, 1 not, 2 could not run.</returns>
    public static async Task<int> RunAsync(string[] arguments)
    {
        try
        {
            var options = NemesisOptions.Parse(arguments);
            if (options.Inside is not { } folder)
                return await Sandbox.RunAsync(options, arguments);
            EndWithInput();
            var network = await NemesisNetwork.BuildAsync(
                options.Scenario == ReplicasRun.Scenario ? Deployment.Places : options.Nodes
            );
            var report = options.Scenario switch
            {
                FarmRun.Scenario => await FarmRun.RunAsync(options, folder, network),
                MirrorRun.Scenario or MirrorRun.BalancedScenario => await MirrorRun.RunAsync(options, folder, network),
                ReplicasRun.Scenario => await ReplicasRun.RunAsync(options, folder, network),
                _ => await NemesisRun.RunAsync(options, folder, network),
            };
            await NemesisJson.SaveAsync(folder, report);
            foreach (var finding in report.Findings)
                await Console.Error.WriteLineAsync($"nemesis: {finding}");
            if (report.Auctions is not null)
                Console.WriteLine(report.Auctions);
            if (report.Orders is not null)
                Console.WriteLine(report.Orders);
            Console.WriteLine(options.Json ? NemesisJson.OneLine(report) : Summary(report));
            return report.IsClean ? 0 : 1;
        }
        catch (Exception cause) when (cause is FormatException or CouldNotRunException or InvalidOperationException)
        {
            await Console.Error.WriteLineAsync($"nemesis: {cause.Message}");
            return 2;
        }
    }

    private static string Summary(NemesisReport report) =>
        $"{report.Faults} faults in {report.Seconds:0} s (seed {report.Seed}): {report.Acknowledged} of {report.Sent} messages acknowledged, "
        + $"{report.Lost} lost, {report.Duplicates} duplicates, {report.OutOfOrder} out of order, longest recovery {report.MaxRecoveryMs} ms, "
        + $"{report.FeedEvents} events in the feed, {report.Violations} violations.";

    // A parent that was killed can say nothing; its end of the pipe closes all the same.
    private static void EndWithInput() =>
        new Thread(() =>
        {
            using var input = Console.OpenStandardInput();
            while (input.Read(new byte[1]) > 0) { }
            Environment.Exit(2);
        })
        {
            IsBackground = true,
            Name = "parent",
        }.Start();
}
