using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Chat;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// The peak memory of a node that one user floods, in each of the ways of <see cref="GreedyUser"/>, and the longest
/// wait of the users who talk meanwhile.
/// </summary>
internal static class Floods
{
    /// <summary>The runtime gives itself this heap in a container of 1 GiB.</summary>
    private const string HeapLimit = "0x30000000";

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var more = new Dictionary<string, double>();
        var (peaks, waits) = (new List<double>(), new List<double>());
        foreach (var way in Enum.GetValues<GreedyUser.Way>())
        {
            await using var nodes = await StartAsync(Path.Combine(folder.Path, $"{way}")).ConfigureAwait(false);
            await using var others = await Speakers.BeginAsync([nodes[0].Clients], count: 2).ConfigureAwait(false);
            using var user = await GreedyUser.PrepareAsync(nodes[0].Clients).ConfigureAwait(false);
            others.Mark();
            await user.FloodAsync(way, TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false);
            await others.AnsweredAsync(times: 5, TimeSpan.FromSeconds(60)).ConfigureAwait(false);
            await others.EndAsync().ConfigureAwait(false);

            using var node = Process.GetProcessById(nodes.ProcessOf(0));
            peaks.Add(node.PeakWorkingSet64 / 1e6);
            waits.AddRange(others.LongestMs());
            var name = $"{way}".ToLowerInvariant();
            more[$"{name}_mb"] = peaks[^1];
            more[$"{name}_connections"] = user.Connections;
            more["others_errors"] = more.GetValueOrDefault("others_errors") + others.Errors;
        }

        more["others_longest_ms"] = waits.Max();
        return new Figure("flood", peaks.Max(), "MB")
        {
            More = more,
            Config = new Dictionary<string, JsonNode?> { ["seconds"] = options.Seconds },
        };
    }

    private static async Task<NodeSet> StartAsync(string folder)
    {
        // Without the limits for one user, the node must bound what any number of users could make it hold.
        var nodes = new NodeSet(
            1,
            Servers.Sample,
            Directory.CreateDirectory(folder).FullName,
            postgres: null,
            "--Cluster:Limits:UserConnections=0",
            "--Cluster:Limits:UserOpenMessages=0"
        );
        Environment.SetEnvironmentVariable("DOTNET_GCHeapHardLimit", HeapLimit);
        try
        {
            await nodes.StartAllAsync(default).ConfigureAwait(false);
            return nodes;
        }
        catch
        {
            await nodes.DisposeAsync().ConfigureAwait(false);
            throw;
        }
        finally
        {
            Environment.SetEnvironmentVariable("DOTNET_GCHeapHardLimit", null);
        }
    }
}
