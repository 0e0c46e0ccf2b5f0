using System.CommandLine;
using System.CommandLine.Parsing;
using System.Reflection;
using System.Text.Json.Nodes;
using ActorCluster.Cli.Verbs;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Hosting;

namespace ActorCluster.Cli;

/// <summary>
/// The entry point of the <c>actorcluster</c> tool. It parses the command line, runs the verb, and reports an error in
/// one line.
/// </summary>
internal static class Tool
{
    /// <summary>
    /// The root command is built only once, because the verbs share static options, and each option keeps a reference
    /// to every command that it was added to.
    /// </summary>
    private static readonly Lazy<RootCommand> s_root = new(CreateRoot);

    /// <summary>The tree of all commands, from which docs/reference/tool.md is generated.</summary>
    public static RootCommand Root => s_root.Value;

    /// <summary>Runs a command line.</summary>
    /// <returns>
    /// The exit code: 0 for success, 1 if a problem was found or the work is unfinished, 64 if the request was
    /// rejected, and 130 or 143 after SIGINT or SIGTERM.
    /// </returns>
    public static async Task<int> RunAsync(string[] args, TextWriter output, TextWriter error)
    {
        try
        {
            var parsed = Root.Parse(
                args is ["help", ..] ? ["--help"] : args,
                new ParserConfiguration { ResponseFileTokenReplacer = null }
            );
            // The parser treats an unknown flag as an operand, and its error would echo the value after it, which may
            // be a secret.
            var operands = parsed
                .Tokens.TakeWhile(t => t.Type != TokenType.DoubleDash)
                .Where(t => t.Type == TokenType.Argument)
                .Select(t => t.Value.Split('=')[0]);
            if (operands.FirstOrDefault(arg => arg.StartsWith("--", StringComparison.Ordinal)) is { } flag)
                throw new RejectionException($"{flag} is not a flag of this command. See: actorcluster --help");
            if (parsed.UnmatchedTokens.Any(arg => arg.AsSpan().ContainsAny('=', '@')))
                throw new RejectionException("there are too many arguments; put a connection string in quotes.");
            if (parsed.Errors is [.., var parseError])
                throw new RejectionException($"{parseError.Message} See: actorcluster --help");
            return await parsed
                .InvokeAsync(
                    new InvocationConfiguration
                    {
                        Output = output,
                        Error = error,
                        EnableDefaultExceptionHandler = false,
                        ProcessTerminationTimeout = null,
                    }
                )
                .ConfigureAwait(false);
        }
        catch (UnfinishedException unfinished)
        {
            return await ReportErrorAsync(error, unfinished.Message, unfinished.ExitCode).ConfigureAwait(false);
        }
        catch (Exception rejection)
            when (rejection is RejectionException or ClusterStartException or CallFailedException)
        {
            return await ReportErrorAsync(error, rejection.Message, ExitCodes.Rejected).ConfigureAwait(false);
        }
        catch (IOException cause)
        {
            var message =
                $"an I/O error occurred, possibly while writing the output: {cause.Message.TrimEnd('.')}. "
                + "The work may be unfinished.";
            return await ReportErrorAsync(error, message, 1).ConfigureAwait(false);
        }
    }

    private static async Task<int> ReportErrorAsync(TextWriter error, string message, int exitCode)
    {
        try
        {
            await error.WriteLineAsync($"actorcluster: {Output.Sanitize(message)}").ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The error stream has failed too, so only the exit code can reach the caller.
        }

        return exitCode;
    }

    private static RootCommand CreateRoot()
    {
        var root = new RootCommand("Manages a cluster and its database.")
        {
            ExplainVerb.Create(),
            StatusVerb.Create(),
            CheckVerb.Create(),
            CreateVersionVerb(),
        };
        Command[] others =
        [
            SettingsVerb.Create(),
            ImportVerb.Create(),
            .. SiteVerbs.Create(),
            FilesVerb.Create(),
            HistoryVerb.Create(),
            .. BackupVerbs.Create(),
        ];
        foreach (var verb in NodeVerbs.Create().Concat(others))
            root.Add(verb);
        root.Add(Output.Json);
        return root;
    }

    private static Command CreateVersionVerb()
    {
        var verb = new Command("version", "Prints the version of this tool.");
        verb.SetAction(parseResult =>
        {
            var version = typeof(Tool)
                .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
                .InformationalVersion;
            Output.For(parseResult).Show(new JsonObject { ["version"] = version }, printer => printer.Line(version));
        });
        return verb;
    }
}
