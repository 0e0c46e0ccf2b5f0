using System.Text.Json.Nodes;
using ActorCluster.Tests.Cli;

namespace ActorCluster.Tests.History;

/// <summary>A folder with sources and a database, on which the tool runs.</summary>
internal sealed class HistoryFiles : IDisposable
{
    public static readonly DateTimeOffset Start = new(DateTime.UtcNow.Date.AddDays(-30));

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-history-");
    private int _exports;

    public string Store
    {
        get => field ?? $"sqlite:{PathOf("cluster.db")}";
        set;
    }

    public static string Message(long id, string user, string text, string more = "") =>
        $$"""{"kind":"message","id":{{id}},"at":"{{Start.AddSeconds(id):O}}","user":"{{user}}","text":"{{text}}"{{more}}}""";

    public static string Room(string name, string more = "") =>
        $$"""{"kind":"room","room":"{{name}}","members":[{"user":"ann","role":"owner"},{"user":"bob"}]{{more}}}""";

    public static string Text(IEnumerable<string> lines) =>
        string.Join('\n', ["""{"kind":"archive","version":1}""", .. lines, """{"kind":"end"}"""]);

    public static string[] TextsOf(IEnumerable<JsonNode> lines) =>
        [.. lines.Where(line => $"{line["kind"]}" == "message").Select(line => $"{line["text"]}")];

    public string PathOf(string name) => Path.Combine(_folder.FullName, name);

    public string Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllBytes(PathOf(name), System.Text.Encoding.UTF8.GetBytes(text));
        return PathOf(name);
    }

    public string Archive(params IEnumerable<string> lines) =>
        Path.GetDirectoryName(Write("in/history.jsonl", Text(lines)))!;

    public Task<JsonNode> ImportAsync(string path, params string[] flags) =>
        ToolTests.JsonAsync(["history", "import", path, "--store", Store, .. flags]);

    public Task<(int Code, string Said)> TryImportAsync(string path, params string[] flags) =>
        ToolTests.RunAsync(["history", "import", path, "--store", Store, .. flags]);

    public async Task<List<JsonNode>> ExportAsync(params string[] flags)
    {
        var folder = PathOf($"out{++_exports}");
        await ToolTests.JsonAsync(["history", "export", folder, "--store", Store, .. flags]);
        return [.. File.ReadLines(Path.Combine(folder, "history.jsonl")).Select(line => JsonNode.Parse(line)!)];
    }

    public void Dispose()
    {
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        _folder.Remove();
    }
}
