using System.CommandLine;
using System.CommandLine.Parsing;
using System.Reflection;
using System.Text.Json.Nodes;
using ActorCluster.Cli.Verbs;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Hosting;

namespace ActorCluster.Cli;

/// <summary>Finds the verb that was named, or says in one line what is wrong.</summary>
internal static class Tool
{
    /// <summary>Verbs share their options, and each option remembers every command that it was added to.</summary>
    private static readonly Lazy<RootCommand> s_root = new(Root);

    /// <returns>0 done, 1 something was found or not done, 64 refused, 130 or 143 interrupted by a signal.</returns>
    public static async Task<int> RunAsync(string[] words, TextWriter output, TextWriter error)
    {
        try
        {
            if (FormerTool.IsMeant(words))
                return await FormerTool.RunAsync(words).ConfigureAwait(false);
            var parsed = s_root.Value.Parse(
                words is ["help", ..] ? ["--help"] : words,
                new ParserConfiguration { ResponseFileTokenReplacer = null }
            );
            // The parser takes a flag that it does not know for an operand, and repeats what follows, which may be a secret.
            var operands = parsed
                .Tokens.TakeWhile(t => t.Type != TokenType.DoubleDash)
                .Where(t => t.Type == TokenType.Argument)
                .Select(t => t.Value.Split('=')[0]);
            if (operands.FirstOrDefault(word => word.StartsWith("--", StringComparison.Ordinal)) is { } flag)
                throw new RefusalException($"there is no flag {flag} here. See: actorcluster --help");
            if (parsed.UnmatchedTokens.Any(word => word.AsSpan().ContainsAny('=', '@')))
                throw new RefusalException("there are words too many; put a connection string in quotes.");
            if (parsed.Errors is [.., var wrong])
                throw new RefusalException($"{wrong.Message} See: actorcluster --help");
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
        catch (FormerStoreException)
        {
            return await FormerTool.RunAsync(words).ConfigureAwait(false);
        }
        catch (UnfinishedException unfinished)
        {
            return await EndAsync(error, unfinished.Message, unfinished.ExitCode).ConfigureAwait(false);
        }
        catch (Exception refusal) when (refusal is RefusalException or ClusterStartException or HostException)
        {
            return await EndAsync(error, refusal.Message, ExitCodes.Refused).ConfigureAwait(false);
        }
        catch (IOException cause)
        {
            var message =
                $"reading or writing failed, perhaps of the output: {cause.Message.TrimEnd('.')}. The work may be unfinished.";
            return await EndAsync(error, message, 1).ConfigureAwait(false);
        }
    }

    private static async Task<int> EndAsync(TextWriter error, string message, int exitCode)
    {
        try
        {
            await error.WriteLineAsync($"actorcluster: {Output.Plain(message)}").ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The exit code is all that can still reach the caller.
        }

        return exitCode;
    }

    private static RootCommand Root()
    {
        var root = new RootCommand("Manages a cluster and its database.")
        {
            ExplainVerb.Make(),
            StatusVerb.Make(),
            CheckVerb.Make(),
            Version(),
        };
        Command[] others =
        [
            SettingsVerb.Make(),
            ImportVerb.Make(),
            MirrorVerb.Make(),
            FilesVerb.Make(),
            .. BackupVerbs.Make(),
        ];
        foreach (var verb in NodeVerbs.Make().Concat(others))
            root.Add(verb);
        foreach (var (name, does) in FormerTool.Verbs)
            root.Add(new Command(name, $"Classic engine: {does}"));
        root.Add(Output.Json);
        root.Add(FormerTool.Flag);
        return root;
    }

    private static Command Version()
    {
        var verb = new Command("version", "Prints the version of this tool.");
        verb.SetAction(given =>
        {
            var version = typeof(Tool)
                .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
                .InformationalVersion;
            Output.Of(given).Show(new JsonObject { ["version"] = version }, people => people.Line(version));
        });
        return verb;
    }
}
