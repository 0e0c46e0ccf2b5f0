using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Files;
using Spectre.Console;

namespace ActorCluster.Cli;

/// <summary>Prints what a verb has found: one line of JSON for programs, or tables of the same for people.</summary>
internal sealed class Output(TextWriter writer, bool isJson)
{
    public static readonly Option<bool> Json = new("--json")
    {
        Description = "One line of JSON, for programs.",
        Recursive = true,
    };

    public static Output Of(ParseResult given) => new(given.InvocationConfiguration.Output, given.GetValue(Json));

    /// <summary>Without what a terminal would obey: people choose the names of their rooms.</summary>
    public static string Plain(string text) => OneLine.Of(text, int.MaxValue);

    public static JsonArray List(IEnumerable<JsonNode?> values) => [.. values];

    public static JsonArray List(IEnumerable<string> values) => List(values.Select(v => (JsonNode?)v));

    public void Show(JsonObject found, Action<Output> forPeople)
    {
        if (isJson)
            writer.WriteLine(found.ToJsonString());
        else
            forPeople(this);
    }

    /// <summary>For people each list as a table, and each other value as a line.</summary>
    public void ShowTables(JsonObject found) => Show(found, _ =>
        {
            foreach (var (name, value) in found.Where(field => field.Key != "node"))
            {
                if (value is JsonArray { Count: > 0 })
                    Table(name, value);
                else if ($"{value}".Length > 0)
                    Line($"{name}: {(value is JsonArray ? "none" : value)}");
            }
        });

    public void Line(string text) => writer.WriteLine(Plain(text));

    /// <summary>Why files were skipped, and how many more were.</summary>
    public void Problems(FileTally tally)
    {
        var problems = tally.Problems;
        foreach (var problem in problems)
            Line(problem);
        if (tally.Skipped > problems.Count)
            Line($"and {tally.Skipped - problems.Count:N0} more");
    }

    /// <summary>Objects with the same fields, of which those are shown that any has a value for. Nothing where there are none.</summary>
    public void Table(string title, JsonNode? objects)
    {
        if (objects is not JsonArray { Count: > 0 } rows)
            return;
        var columns = rows[0]!
            .AsObject()
            .Select(field => field.Key)
            .Where(key => rows.Any(row => $"{row![key]}".Length > 0))
            .ToList();
        var table = new Table()
            .Border(TableBorder.Rounded)
            .AddColumns([.. columns.Select(name => Markup.Escape(Plain(name)))]);
        foreach (var row in rows)
            table.AddRow(columns.Select(key => new Text(Plain($"{row![key]}"))));
        var console = AnsiConsole.Create(
            new AnsiConsoleSettings
            {
                Out = new AnsiConsoleOutput(writer),
                Ansi = AnsiSupport.No,
                ColorSystem = ColorSystemSupport.NoColors,
            }
        );
        if (!console.Profile.Out.IsTerminal)
            console.Profile.Width = 1_000; // A row a line, for grep.
        Line(title);
        console.Write(table);
    }
}
