using System.Diagnostics;
using System.Net;
using System.Text.Json;
using ActorCluster.Client;

namespace Promise.Servers;

/// <summary>The server of the released README, asked from outside.</summary>
internal static class ReadmeServer
{
    private const string Secret = "a secret of 32 characters or more";

    public static IEnumerable<Check> Checks(string server, string folder) =>
    [
        new("The README's server counts, tells how it is and turns strangers away", () => AskAsync(server, folder)),
        new("Without a secret it ends with 64 and a line that names the key", async () =>
        {
            using var refused = Process.Start(new ProcessStartInfo("dotnet", [server, "--urls", "http://127.0.0.1:0", "--Cluster:Node:Link", "127.0.0.1:0"])
            { WorkingDirectory = folder, RedirectStandardOutput = true, RedirectStandardError = true })!;
            var said = (await Task.WhenAll(refused.StandardOutput.ReadToEndAsync(), refused.StandardError.ReadToEndAsync())).Aggregate(string.Concat);
            await refused.WaitForExitAsync();
            Expect.Equal(64, refused.ExitCode);
            Expect.True(said.Contains("Cluster:Secret", StringComparison.Ordinal), said);
        }),
    ];

    private static async Task AskAsync(string assembly, string folder)
    {
        await using var server = await ServerProcess.StartAsync(
            assembly, Path.Combine(folder, "server.log"), ReservedPorts.NewUrl(),
            "--Cluster:Secret", Secret, "--Cluster:Node:Link", "127.0.0.1:0", "--Cluster:Data", folder, "--Cluster:Store:Sqlite", Path.Combine(folder, "cluster.db"));
        using var http = new HttpClient { BaseAddress = server.Address };
        Expect.Equal("5", await PostAsync("/count/5"));
        Expect.Equal("7", await PostAsync("/count/2"));
        Expect.Equal(HttpStatusCode.OK, (await http.GetAsync(new Uri("/health/live", UriKind.Relative))).StatusCode);

        await Expect.UntilAsync("the status shows one member that serves and owns all shards", async () =>
        {
            using var status = JsonDocument.Parse(await http.GetStringAsync(new Uri("/cluster/status", UriKind.Relative)));
            var (root, member) = (status.RootElement, status.RootElement.GetProperty("members")[0]);
            return root.GetProperty("mode").GetString() == "serving"
                && (member.GetProperty("name").GetString(), member.GetProperty("status").GetString(), member.GetProperty("clients").GetString()) == ("camserver1", "up", "http://camserver1:8080")
                && root.GetProperty("shards").EnumerateArray().Select(s => $"{s.GetProperty("type")} {s.GetProperty("owner")} {s.GetProperty("count")}").Order(StringComparer.Ordinal)
                    .SequenceEqual(["counter camserver1 256", "presence camserver1 256", "room camserver1 256"]);
        });

        await using var stranger = new ClusterClient(new ClusterClientOptions { Hosts = [server.Address] });
        Expect.Equal(ErrorCodes.NoUser, (await Expect.ThrowsAsync<ClusterClientException>(() => stranger.ConnectAsync())).Code);
        await server.StopAsync();

        async Task<string> PostAsync(string path)
        {
            using var answer = await http.PostAsync(new Uri(path, UriKind.Relative), null);
            return await answer.Content.ReadAsStringAsync();
        }
    }
}
