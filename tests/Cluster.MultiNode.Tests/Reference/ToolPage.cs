using System.CommandLine;
using ActorCluster.Cli;

namespace ActorCluster.MultiNode.Tests.Reference;

/// <summary>Lists the tool's commands, with the texts of <c>--help</c>.</summary>
internal static class ToolPage
{
    /// <summary>An option that more commands have is described only once.</summary>
    private const int RepeatsMax = 3;

    public static Page Create()
    {
        var commands = Below(Tool.Root, "").OrderBy(entry => entry.Path, StringComparer.Ordinal).ToList();
        var shared = commands
            .SelectMany(entry => entry.Command.Options)
            .GroupBy(option => (option.Name, option.Description))
            .Where(uses => uses.Count() > RepeatsMax)
            .SelectMany(uses => uses)
            .ToList();
        var page = new Page("The tool's commands", "the descriptions in src/Cluster.Cli")
            .Paragraph(
                "[Command-line tool](../operations.md#command-line-tool) says how to install `actorcluster`. A command with `--url` goes "
                    + "through a running node, and one with `--store` works directly on the database."
            )
            .Heading("Shared options");
        var global = Tool.Root.Options.Where(option => option.Recursive && option.Name != "--help");
        AddParameters(page, global.Concat(shared.DistinctBy(option => option.Name)));
        foreach (var (path, command) in commands)
        {
            string[] usage = ["actorcluster", path, .. command.Arguments.Select(UsageOf), .. OptionsOf(command)];
            page.Heading(path).Paragraph($"    {string.Join(' ', usage)}").Paragraph(DescriptionOf(command));
            AddParameters(page, [.. command.Arguments, .. command.Options.Except(shared)]);
        }
        return page;
    }

    private static IEnumerable<(string Path, Command Command)> Below(Command parent, string prefix) =>
        parent
            .Subcommands.Where(command => !command.Hidden)
            .SelectMany(command =>
                Below(command, $"{prefix}{command.Name} ").Prepend((prefix + command.Name, command))
            );

    private static IEnumerable<string> OptionsOf(Command command) =>
        command
            .Options.Concat(command.Parents.OfType<Command>().SelectMany(InheritedFrom))
            .Where(option => !option.Hidden)
            .Select(option => option.Required ? NameOf(option) : $"[{NameOf(option)}]")
            .Distinct();

    private static IEnumerable<Option> InheritedFrom(Command parent) =>
        parent is RootCommand ? [] : parent.Options.Where(option => option.Recursive);

    private static void AddParameters(Page page, IEnumerable<Symbol> parameters) =>
        page.Table(
            ["Parameter", "Meaning"],
            from parameter in parameters
            where !parameter.Hidden
            select new[] { $"`{NameOf(parameter)}`", DescriptionOf(parameter) + DefaultOf(parameter) }
        );

    private static string UsageOf(Argument argument)
    {
        var name = NameOf(argument) + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "");
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static string NameOf(Symbol parameter) =>
        parameter switch
        {
            Option<bool> => parameter.Name,
            Option option => $"{option.Name} {(option.HelpName ?? option.Name.TrimStart('-')).ToUpperInvariant()}",
            _ => parameter.Name.ToUpperInvariant(),
        };

    private static string DefaultOf(Symbol parameter) =>
        parameter is Option { HasDefaultValue: true } option and not Option<bool>
            ? $" Default: `{option.GetDefaultValue()}`."
            : "";

    private static string DescriptionOf(Symbol symbol) =>
        Page.Escape(symbol.Description ?? throw new InvalidOperationException($"{symbol.Name} needs a description."));
}
