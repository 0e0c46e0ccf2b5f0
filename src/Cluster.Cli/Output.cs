using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Files;
using Spectre.Console;

namespace ActorCluster.Cli;

/// <summary>Prints a verb's result, either as one line of JSON or as human-readable lines and tables.</summary>
internal sealed class Output(TextWriter writer, bool isJson)
{
    public static readonly Option<bool> Json = new("--json")
    {
        Description = "Print the result as one line of JSON.",
        Recursive = true,
    };

    /// <summary>Returns a number with its noun, such as "1 file" or "2 files".</summary>
    public static string Count(long count, string noun) => $"{count:N0} {noun}{(count == 1 ? "" : "s")}";

    public static Output For(ParseResult parseResult) =>
        new(parseResult.InvocationConfiguration.Output, parseResult.GetValue(Json));

    /// <summary>
    /// Removes the control characters that a terminal would interpret. The text can contain user input, such as room
    /// names.
    /// </summary>
    public static string Sanitize(string text) => OneLine.Sanitize(text, int.MaxValue);

    public static JsonArray List(IEnumerable<JsonNode?> values) => [.. values];

    public static JsonArray List(IEnumerable<string> values) => List(values.Select(v => (JsonNode?)v));

    /// <summary>Prints the JSON object with <c>--json</c>, and otherwise calls the callback to print text.</summary>
    public void Show(JsonObject result, Action<Output> printText)
    {
        if (isJson)
            writer.WriteLine(result.ToJsonString());
        else
            printText(this);
    }

    /// <summary>
    /// Prints a result. Without <c>--json</c>, each list becomes a table and each other value a line, except for the
    /// field <c>node</c>, which is omitted.
    /// </summary>
    public void ShowTables(JsonObject result) => Show(result, _ =>
        {
            foreach (var (name, value) in result.Where(field => field.Key != "node"))
            {
                if (value is JsonArray { Count: > 0 })
                    Table(name, value);
                else if ($"{value}".Length > 0)
                    Line($"{name}: {(value is JsonArray ? "none" : value)}");
            }
        });

    public void Line(string text) => writer.WriteLine(Sanitize(text));

    /// <summary>Prints the recorded reasons why files were skipped, and the number of further skipped files.</summary>
    public void Problems(FileProgress tally)
    {
        var problems = tally.Problems;
        foreach (var problem in problems)
            Line(problem);
        if (tally.Skipped > problems.Count)
            Line($"and {tally.Skipped - problems.Count:N0} more");
    }

    /// <summary>
    /// Prints an array of objects with the same fields as a table, without the columns that are empty in every row.
    /// Prints nothing for an empty array.
    /// </summary>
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
            .AddColumns([.. columns.Select(name => Markup.Escape(Sanitize(name)))]);
        foreach (var row in rows)
            table.AddRow(columns.Select(key => new Text(Sanitize($"{row![key]}"))));
        var console = AnsiConsole.Create(
            new AnsiConsoleSettings
            {
                Out = new AnsiConsoleOutput(writer),
                Ansi = AnsiSupport.No,
                ColorSystem = ColorSystemSupport.NoColors,
            }
        );
        if (!console.Profile.Out.IsTerminal)
            console.Profile.Width = 1_000; // Keeps each row on one line, for grep.
        Line(title);
        console.Write(table);
    }
}
