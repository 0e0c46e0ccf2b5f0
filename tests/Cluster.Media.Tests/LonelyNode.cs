using ActorCluster.Media.Janus;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Media.Tests;

/// <summary>A process with a Janus beside it, to be killed. Prints the number of Janus's process.</summary>
internal static class LonelyNode
{
    public static async Task<int> RunAsync(string data)
    {
        await using var server = new JanusMediaServer(new() { Janus = "janus" }, data, NullLogger.Instance);
        while (server.ProcessId == 0)
            await Task.Delay(5);
        Console.WriteLine(server.ProcessId);
        await Task.Delay(TimeSpan.FromMinutes(1));
        return 1;
    }
}
