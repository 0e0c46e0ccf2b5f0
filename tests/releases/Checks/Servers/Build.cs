using System.Diagnostics;

namespace ActorCluster.Releases;

/// <summary>The sample server, the tool and the application of one checkout, built in Release.</summary>
/// <param name="Root">The checkout.</param>
internal sealed record Build(string Root)
{
    public const string Secret = "the secret of the recorded databases";

    /// <summary>The HTTP proxy of its nodes; empty for none.</summary>
    public string Proxy { get; init; } = "";

    private string Sample => Path.Combine(Root, "src/Cluster.Sample/bin/Release/net11.0/Cluster.Sample.dll");

    private string Tool => Path.Combine(Root, "src/Cluster.Cli/bin/Release/net11.0/actorcluster.dll");

    private string Application =>
        Path.Combine(Root, "tests/releases/Application/bin/Release/net11.0/Promise.Application.dll");

    /// <summary>The file store of the nodes that have this data folder. Nodes get it if it exists.</summary>
    public static string FilesIn(string folder) => Path.Combine(folder, "files");

    /// <summary>What the tool needs to reach <see cref="FilesIn"/>.</summary>
    public static string[] FilesOption(string folder) =>
        Directory.Exists(FilesIn(folder)) ? ["--files", $"Folder={FilesIn(folder)}"] : [];

    /// <summary>Starts a node of the sample and waits until it is ready.</summary>
    /// <param name="name">Of the node.</param>
    /// <param name="folder">Takes its data and its log.</param>
    /// <param name="store">As the tool takes it: <c>sqlite:FILE</c> or <c>postgres:CONNECTION</c>.</param>
    /// <param name="settings">Come before the others, which override them.</param>
    public Task<ServerProcess> StartAsync(
        string name,
        string folder,
        string store,
        params IEnumerable<string> settings
    ) => LaunchAsync(Sample, name, folder, store, ["--TrustThisMachine=true", .. settings]);

    /// <summary>Starts <c>tests/releases/Application</c>, which cannot share a cluster with the sample, and waits until it is ready.</summary>
    public Task<ServerProcess> StartApplicationAsync(
        string folder,
        string store,
        params IEnumerable<string> settings
    ) => LaunchAsync(Application, "application", folder, store, settings);

    /// <summary>Runs the tool, which must succeed, and returns its output.</summary>
    public Task<string> ToolAsync(params IEnumerable<string> arguments) => RunAsync("dotnet", [Tool, .. arguments]);

    /// <summary>Imports an archive of history into the database of the nodes that have this data folder.</summary>
    public Task ImportAsync(string archive, string store, string folder) =>
        ToolAsync([
            "history",
            "import",
            archive,
            "--users",
            Path.Combine(archive, "users.csv"),
            "--store",
            store,
            .. FilesOption(folder),
        ]);

    /// <summary>What pages can use of the browser SDK, one line each.</summary>
    public async Task<string[]> BrowserSdkAsync() =>
        (
            await RunAsync(
                "node",
                [
                    Path.Combine(AppContext.BaseDirectory, "browser-sdk.mjs"),
                    Path.Combine(Root, "src/Cluster.Gateway/wwwroot"),
                ]
            )
        ).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    private static async Task<string> RunAsync(string program, string[] arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;
        var said = string.Concat(
            await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync())
        );
        await process.WaitForExitAsync();
        Expect.Equal(
            0,
            process.ExitCode,
            $"{Path.GetFileName(arguments[0])} {arguments[1]}, which says\n{said}\nand whose exit code"
        );
        return said;
    }

    private Task<ServerProcess> LaunchAsync(
        string program,
        string name,
        string folder,
        string store,
        IEnumerable<string> settings
    )
    {
        var place = store.Split(':', 2);
        var url = ReservedPorts.NewUrl();
        if (Directory.Exists(FilesIn(folder)))
            settings = settings.Append($"--Cluster:Files:Folder={FilesIn(folder)}");
        return ServerProcess.StartAsync(
            program,
            Path.Combine(Directory.CreateDirectory(folder).FullName, $"{name}.log"),
            url,
            [
                .. settings,
                $"--Cluster:Node:Name={name}",
                $"--Cluster:Node:Clients={url}",
                $"--Cluster:Data={folder}",
                $"--Cluster:Store:{place[0]}={place[1]}",
                $"--Cluster:Secret={Secret}",
                "--Cluster:Retention:JournalAge=0", // Recorded databases are kept for longer than any retention.
            ],
            Proxy
        );
    }
}
