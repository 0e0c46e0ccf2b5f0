using ActorCluster.Background;
using ActorCluster.Client;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Gateway;
using ActorCluster.Modules;

namespace ActorCluster.MultiNode.Tests.Reference;

/// <summary>The pages of docs/reference/, which ./docs.sh writes.</summary>
internal static class ReferencePages
{
    public static readonly string Folder = Path.Combine(Repository.Root, "docs", "reference");

    public static readonly IReadOnlyDictionary<string, Func<Page>> All = new Dictionary<string, Func<Page>>
    {
        ["settings.md"] = SettingsPage.Create,
        ["tool.md"] = ToolPage.Create,
        ["routes.md"] = RoutesPage.Create,
        ["commands.md"] = Commands,
        ["errors.md"] = Errors,
        ["tasks.md"] = Tasks,
        ["conditions.md"] = Conditions,
        ["metrics.md"] = MetricsPage,
    };

    public static int Write()
    {
        Directory.CreateDirectory(Folder);
        foreach (var (name, create) in All)
            File.WriteAllText(Path.Combine(Folder, name), create().ToString());
        Console.WriteLine($"Wrote {All.Count} pages to docs/reference/.");
        return 0;
    }

    private static Page Commands()
    {
        var page = new Page("Protocol commands", "the descriptors in src/Cluster.Gateway/Commands").Paragraph(
            "These are the values of `cmd` in the [client protocol](../client-protocol.md), which says how a command "
                + "is numbered and names its room. A command is ordered, unless it is called a query or unordered. "
                + "*A room* is any of the four address fields, and *a chat room* any but `conference`. "
                + "A rejection has one of the [error codes](errors.md)."
        );
        foreach (var field in CommandBindings.Declarations.Where(field => field.FieldType == typeof(CommandBinding)))
        {
            page.Heading(((CommandBinding)field.GetValue(null)!).Name).Paragraph(CodeDocs.Summary(field));
            if (CodeDocs.Part(field, "value") is { } fields)
                page.Paragraph($"**Fields:** {fields}");
            if (CodeDocs.Part(field, "returns") is { } reply)
                page.Paragraph($"**Reply:** {reply}");
        }
        return page;
    }

    private static Page Errors() =>
        new Page("Error codes", "ErrorCodes.cs")
            .Paragraph(
                "A rejection has one of these codes, in the [client protocol](../client-protocol.md), the "
                    + "[HTTP API](../http-api.md) and the client libraries. Unless its text says otherwise, an error "
                    + "is final, and the command had no effect. Your own filters and entities can add codes, and the "
                    + "[browser's client](../../src/Cluster.Gateway/wwwroot/actor-cluster-client.d.ts) has a few more."
            )
            .Table(
                ["Code", "Meaning"],
                CodeDocs
                    .Constants(typeof(ErrorCodes))
                    .OrderBy(code => code.Value, StringComparer.Ordinal)
                    .Select(code => new[] { $"`{code.Value}`", CodeDocs.Summary(code.Field) })
            );

    private static Page Tasks() =>
        new Page("Background tasks", "TaskNames.cs and the modules")
            .Paragraph($"{CodeDocs.Summary(typeof(TaskNames))} [Monitoring](../monitoring.md) says how to watch them.")
            .Table(
                ["Task", "What it does", "Where it runs"],
                from task in ModuleList
                    .Installed.All.SelectMany(module => CodeDocs.Constants(module.Type))
                    .Where(constant => constant.Field.Name.EndsWith("Task", StringComparison.Ordinal))
                    .Concat(CodeDocs.Constants(typeof(TaskNames)))
                orderby task.Value
                select new[]
                {
                    $"`{task.Value}{(task.Value.EndsWith('-') ? "NAME" : "")}`",
                    CodeDocs.Summary(task.Field),
                    CodeDocs.Part(task.Field, "value"),
                }
            );

    private static Page Conditions() =>
        new Page("Conditions", "Codes.cs")
            .Paragraph(
                $"{CodeDocs.Summary(typeof(Codes))} [Monitoring](../monitoring.md#conditions) says where they appear."
            )
            .Table(
                ["Code", "Severity", "Meaning"],
                from code in CodeDocs.Constants(typeof(Codes))
                select new[] { $"`{code.Value}`", CodeDocs.Part(code.Field, "value"), CodeDocs.Summary(code.Field) }
            );

    private static Page MetricsPage() =>
        new Page("Metrics", "Metrics.cs")
            .Paragraph($"{CodeDocs.Summary(typeof(Metrics))} [Monitoring](../monitoring.md) says how to export them.")
            .Table(
                ["Metric", "Unit", "Value", "Tags"],
                from metric in typeof(Metrics).GetFields().Select(field => field.GetValue(null)).OfType<Metric>()
                orderby metric.Name
                select new[]
                {
                    $"`{metric.Name}`",
                    $"`{metric.Unit}`",
                    Page.Escape(metric.Description),
                    string.Join(", ", metric.Tags.Select(tag => $"`{tag}`")),
                }
            );
}
