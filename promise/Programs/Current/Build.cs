using System.Diagnostics;
using System.Globalization;
using Promise.Servers;

namespace Promise.Current;

/// <summary>The sample server and the tool of one checkout, built in Release.</summary>
/// <param name="Root">The checkout.</param>
internal sealed record Build(string Root)
{
    public const string Secret = "the secret of the recorded databases";

    private string Sample => Path.Combine(Root, "src/Cluster.Sample/bin/Release/net10.0/Cluster.Sample.dll");

    private string Tool => Path.Combine(Root, "src/Cluster.Cli/bin/Release/net10.0/actorcluster.dll");

    /// <summary>Starts a node and waits until it is ready.</summary>
    /// <param name="name">Of the node.</param>
    /// <param name="folder">Takes its data and its log.</param>
    /// <param name="store">As the tool takes it: <c>sqlite:FILE</c> or <c>postgres:CONNECTION</c>.</param>
    /// <param name="settings">Come before the others, which override them.</param>
    public Task<ServerProcess> StartAsync(string name, string folder, string store, params IEnumerable<string> settings)
    {
        var place = store.Split(':', 2);
        var port = ServerProcess.FreePort();
        return ServerProcess.StartAsync(Sample, Path.Combine(Directory.CreateDirectory(folder).FullName, $"{name}.log"), port,
        [
            .. settings, $"--Cluster:Node:Name={name}", $"--Cluster:Data={folder}", $"--Cluster:Store:{place[0]}={place[1]}", $"--Cluster:Secret={Secret}",
            string.Create(CultureInfo.InvariantCulture, $"--Cluster:Node:Clients=http://127.0.0.1:{port}"),
            "--Cluster:Retention:JournalAge=0", // Recorded databases are kept for longer than any retention.
        ]);
    }

    /// <summary>Runs the tool, which must succeed, and returns its output.</summary>
    public async Task<string> ToolAsync(params IEnumerable<string> arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo("dotnet", [Tool, .. arguments]) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var said = string.Concat(await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync()));
        await process.WaitForExitAsync();
        Expect.Equal(0, process.ExitCode, $"actorcluster {arguments.First()}, which says\n{said}\nand whose exit code");
        return said;
    }
}
