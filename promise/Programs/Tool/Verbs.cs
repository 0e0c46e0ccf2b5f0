using System.Diagnostics;
using System.Text.Json;
using ActorCluster.TestKit.Simulation;
using Promise.Servers;
using Promise.Stores;

namespace Promise.Tool;

/// <summary>The verbs of <c>actorcluster</c> with their options, as operators have them in scripts, on copies of released stores.</summary>
/// <param name="tool">Its program.</param>
/// <param name="released">Stores of a release.</param>
/// <param name="folder">Where copies go.</param>
internal sealed class Verbs(string tool, string released, string folder)
{
    private const int Refused = 64;

    public static IEnumerable<Check> Checks(string tool, string released, string folder)
    {
        var verbs = new Verbs(tool, released, folder);
        return
        [
            new("--help names every verb, and what there is not is refused", verbs.HelpAsync),
            new("version, status and settings tell", verbs.TellAsync),
            new("check tells a store that is whole from one that is not", verbs.CheckAsync),
            new("settings set changes what all nodes share, and refuses what cannot be", verbs.SetAsync),
            new("move takes a SQLite file to PostgreSQL", verbs.MoveAsync),
            new("recover and reappend give back what a store had lost", verbs.GiveBackAsync),
            new("explain walks all cuts", verbs.ExplainAsync),
            new("simulate and replay make the same runs", verbs.SimulateAsync),
        ];
    }

    private async Task HelpAsync()
    {
        var help = await RunAsync(0, "--help");
        foreach (var verb in new[] { "check", "explain", "move", "reappend", "recover", "replay", "settings", "simulate", "status", "version" })
            Expect.True(help.Contains($"\n  {verb} ", StringComparison.Ordinal), $"--help names {verb}");
        await RunAsync(Refused, "no-such-verb");
        await RunAsync(Refused, "status", "--no-such-option");
        await RunAsync(Refused, "status", "--store", $"sqlite:{Path.Combine(folder, "nowhere.db")}");
    }

    private async Task TellAsync()
    {
        Expect.True(Version.TryParse((await RunAsync(0, "version")).Split('-', '+')[0], out _), "version prints a version");
        var store = Copy("sqlite");
        // The tool shows members that went down in the last seven days: the copy is made as young as the store was at its release.
        SqliteFile.Execute(
            store["sqlite:".Length..],
            "UPDATE member SET down_at = down_at + unixepoch() * 1000 - (SELECT max(down_at) FROM member) WHERE status = 'down'");
        Contains(await RunAsync(0, "status", "--store", store), "node2#2", "crashed", "room");
        using var status = JsonDocument.Parse(await RunAsync(0, "status", $"--store={store}", "--json"));
        Expect.Sequence(["node1", "node2", "node1"], status.RootElement.GetProperty("members").EnumerateArray().Select(m => m.GetProperty("name").GetString()));
        Contains(await RunAsync(0, "settings", "--store", store), "Cluster:Downing:Strategy", "keep-majority");
        using var settings = JsonDocument.Parse(await RunAsync(0, "settings", "--store", store, "--json"));
        Expect.Equal("00:00:08", settings.RootElement.GetProperty("values").GetProperty("Cluster:Times:LeaseTtl").GetString());
    }

    private async Task CheckAsync()
    {
        var store = Copy("sqlite");
        Contains(await RunAsync(0, "check", "--store", store), "clean");
        SqliteFile.Execute(store["sqlite:".Length..], "DELETE FROM journal WHERE entity='room/lobby' AND entity_seq=5");
        Contains(await RunAsync(1, "check", "--store", store), "room/lobby");
        using var report = JsonDocument.Parse(await RunAsync(1, "check", "--store", store, "--json"));
        Expect.True(report.RootElement.GetProperty("violations").GetArrayLength() > 0);
    }

    private async Task SetAsync()
    {
        var store = Copy("sqlite");
        Contains(await RunAsync(0, "settings", "set", "Cluster:Downing:Strategy", "keep-oldest", "Cluster:Times:LeaseTtl", "00:00:12", "--store", store), "keep-oldest", "00:00:12", "version 2");
        Contains(await RunAsync(Refused, "settings", "set", "Cluster:Times:LeaseTtl", "00:00:00", "--store", store), "Cluster:Times:LeaseTtl");
    }

    private async Task MoveAsync()
    {
        var database = await SharedPostgres.NewDatabaseAsync();
        var to = $"postgres:{database};Search Path=moved";
        Contains(await RunAsync(0, "move", "--from", Copy("sqlite"), "--to", to), "Moved", "journal");
        Contains(await RunAsync(0, "check", "--store", to), "clean");
        Contains(await RunAsync(Refused, "move", "--from", Copy("sqlite"), "--to", to), "moved");
    }

    private async Task GiveBackAsync()
    {
        var (store, files) = (Copy("loss"), Path.Combine(released, "loss"));
        Contains(await RunAsync(Refused, "recover", "--store", store), "--yes");
        Contains(await RunAsync(0, "recover", "--store", store, "--generation", "3", "--yes"), "generation 1 to 3");
        Contains(await RunAsync(0, "reappend", "--store", store, "--dry-run", files), "2 rows would be appended");
        using var report = JsonDocument.Parse(await RunAsync(0, "reappend", "--store", store, "--json", "--without-unusable", files));
        Expect.Equal(2, report.RootElement.GetProperty("appended").GetInt32());
        Contains(await RunAsync(0, "check", "--store", store), "clean", "4 journal rows");
    }

    private async Task ExplainAsync()
    {
        Contains(await RunAsync(0, "explain"), "n1 n2 | n3", "recommended: ");
        using var cuts = JsonDocument.Parse(await RunAsync(0, "explain", "--nodes", "4", "--resolver", "static-quorum", "--quorum", "3", "--minority", "stop", "--json"));
        Expect.Equal(14, cuts.RootElement.GetProperty("cuts").GetArrayLength());
        var page = Path.Combine(folder, "cuts.html");
        await RunAsync(0, "explain", "--resolver", "keep-referee", "--witness", "url", "--strict", "--stores", "--html", page);
        Contains(await File.ReadAllTextAsync(page), "<html", "keep-referee");
        await RunAsync(0, "explain", "--resolver", "keep-referee", "--referee", "n2");
    }

    private async Task SimulateAsync()
    {
        using var report = JsonDocument.Parse(await RunAsync(0, "simulate", "--seeds", "3", "--from", "5", "--scenario", "process", "--shrink", "0", "--plans", folder, "--json"));
        Expect.Equal((3, 0), (report.RootElement.GetProperty("seeds").GetInt32(), report.RootElement.GetProperty("violations").GetInt32()));
        var trace = (await RunAsync(0, "replay", "--seed", "5", "--scenario", "process")).Split('\n')[^1];
        Contains(await RunAsync(0, "replay", "--seed", "5", "--scenario", "process", "--trace"), trace);
        var plan = Path.Combine(folder, "plan.json");
        await File.WriteAllTextAsync(plan, SimulationPlan.Draw(5, SimulationScenario.All["process"]).ToJson());
        Contains(await RunAsync(0, "replay", "--plan", plan), trace);
    }

    /// <summary>An address of a copy that nobody else has.</summary>
    private string Copy(string store)
    {
        var file = Path.Combine(Directory.CreateDirectory(Path.Combine(folder, Path.GetRandomFileName())).FullName, "cluster.db");
        SqliteFile.Unpack(Path.Combine(released, store, "cluster.db.gz"), file);
        return $"sqlite:{file}";
    }

    private static void Contains(string text, params IEnumerable<string> parts)
    {
        foreach (var part in parts) Expect.True(text.Contains(part, StringComparison.Ordinal), $"'{part}' in\n{text}");
    }

    private async Task<string> RunAsync(int exitCode, params IEnumerable<string> arguments)
    {
        using var process = Process.Start(new ProcessStartInfo("dotnet", [tool, .. arguments]) { RedirectStandardOutput = true, RedirectStandardError = true })!;
        var said = string.Concat(await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync())).TrimEnd();
        await process.WaitForExitAsync();
        Expect.Equal(exitCode, process.ExitCode, $"actorcluster {string.Join(' ', arguments)}, which says\n{said}\nand whose exit code");
        return said;
    }
}
