using System.CommandLine;
using System.Reflection;
using System.Text.Json.Nodes;
using ActorCluster.Cli.Verbs;
using ActorCluster.Hosting;

namespace ActorCluster.Cli;

/// <summary>Finds the verb that was named, or says in one line what is wrong.</summary>
internal static class Tool
{
    /// <returns>0 done, 1 something was found or not done, 64 refused.</returns>
    public static async Task<int> RunAsync(string[] words, TextWriter output, TextWriter error)
    {
        try
        {
            if (FormerTool.IsMeant(words)) return await FormerTool.RunAsync(words).ConfigureAwait(false);
            var root = new RootCommand("Looks after a cluster and its store.") { ExplainVerb.Make(), StatusVerb.Make(), CheckVerb.Make(), Version() };
            foreach (var verb in NodeVerbs.Make().Concat([SettingsVerb.Make(), ImportVerb.Make(), .. BackupVerbs.Make()])) root.Add(verb);
            foreach (var (name, does) in FormerTool.Verbs) root.Add(new Command(name, $"Former engine: {does}"));
            root.Add(Output.Json);
            root.Add(FormerTool.Flag);
            var parsed = root.Parse(words is ["help", ..] ? ["--help"] : words, new ParserConfiguration { ResponseFileTokenReplacer = null });
            if (parsed.Errors is [.., var wrong]) throw new RefusalException($"{wrong.Message} See: actorcluster --help");
            return await parsed.InvokeAsync(new InvocationConfiguration { Output = output, Error = error, EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null }).ConfigureAwait(false);
        }
        catch (FormerStoreException)
        {
            return await FormerTool.RunAsync(words).ConfigureAwait(false);
        }
        catch (Exception refusal) when (refusal is RefusalException or ClusterStartException)
        {
            await error.WriteLineAsync($"actorcluster: {Output.Plain(refusal.Message)}").ConfigureAwait(false);
            return ExitCodes.Refused;
        }
    }

    private static Command Version()
    {
        var verb = new Command("version", "Prints the version of this tool.");
        verb.SetAction(given =>
        {
            var version = typeof(Tool).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
            Output.Of(given).Show(new JsonObject { ["version"] = version }, people => people.Line(version));
        });
        return verb;
    }
}
