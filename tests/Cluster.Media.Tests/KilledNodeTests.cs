using System.Diagnostics;
using System.Globalization;

namespace ActorCluster.Media.Tests;

public sealed class KilledNodeTests
{
    [Fact]
    public async Task Janus_ends_with_its_node_however_that_ends()
    {
        var data = Directory.CreateTempSubdirectory("actorcluster-media-");
        using var node = Process.Start(
            new ProcessStartInfo("dotnet", [typeof(LonelyNode).Assembly.Location, "node", data.FullName])
            {
                RedirectStandardOutput = true,
            }
        )!;
        var janus = int.Parse((await node.StandardOutput.ReadLineAsync())!, CultureInfo.InvariantCulture);
        Assert.True(Lives(janus));

        node.Kill();
        for (var watch = Stopwatch.StartNew(); Lives(janus); await Task.Delay(5))
            Assert.True(watch.Elapsed < TimeSpan.FromSeconds(5), "Janus lived on for 5 s.");
        data.Delete(recursive: true);
    }

    // One that has ended may stay in the table until somebody asks for its code.
    private static bool Lives(int process) =>
        File.Exists($"/proc/{process}/stat")
        && !File.ReadAllText($"/proc/{process}/stat").Contains(") Z ", StringComparison.Ordinal);
}
