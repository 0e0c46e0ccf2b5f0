using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Import;
using ActorCluster.Membership;

namespace ActorCluster.Cli.Verbs;

/// <summary>What a node would make of other products' files.</summary>
internal static class ImportVerb
{
    private const string Witnesses = "Cluster:Downing:Witnesses";

    public static Command Make()
    {
        var files = new Argument<string[]>("file") { Arity = ArgumentArity.OneOrMore };
        var node = new Option<string>("--node")
        {
            Description = "Adds the settings of this one of the hosts; else of the one that factory.xml names.",
        };
        var verb = new Command(
            "import",
            "Shows what cam.ini, loadbalance.xml and factory.xml become. Starts and changes nothing."
        )
        {
            files,
            node,
        };
        verb.SetAction(given =>
        {
            var imported = Imported.Of([.. given.GetRequiredValue(files).Select(ForeignFile.Read)]);
            if ((given.GetValue(node) ?? imported.Node) is { } name)
                imported.BeNode(name);
            RefuseWhatNodesWould(imported);
            if (imported.Settings.TryGetValue(Witnesses, out var witness))
                imported.Settings[Witnesses] = WitnessAddress.Shown(witness);
            var folder = imported.FolderFault(imported.Settings.GetValueOrDefault("Cluster:Backup:Folder") ?? "");
            List<string> warnings =
            [
                .. imported.Warnings,
                .. folder is null ? [] : (string[])[$"A node on this machine would refuse to start: {folder}"],
            ];
            var found = new JsonObject
            {
                ["settings"] = new JsonObject(
                    imported.Settings.Select(s => KeyValuePair.Create(s.Key, (JsonNode?)s.Value))
                ),
                ["keys"] = Shown.Table(imported.Keys, key => new()
                    {
                        ["key"] = key.Key,
                        ["value"] = key.Value,
                        ["became"] = key.Became,
                        ["why"] = key.Why,
                    }),
                ["warnings"] = Output.List(warnings),
            };
            Output
                .Of(given)
                .Show(found, people =>
                {
                    people.Table("keys", found["keys"]);
                    people.Table(
                        "settings",
                        Shown.Table(imported.Settings, s => new() { ["key"] = s.Key, ["value"] = s.Value })
                    );
                    if (imported.HasSeveralMachines)
                        people.Line(
                            "These are several machines: each also needs Cluster:Store:Postgres, and the same Cluster:Secret."
                        );
                    warnings.ForEach(people.Line);
                });
            return warnings.Count > 0 ? 1 : 0;
        });
        return verb;
    }

    private static void RefuseWhatNodesWould(Imported imported)
    {
        var options = new ClusterOptions();
        var anyway = ClusterOptionsValidator.Faults(options);
        string[] faults =
        [
            .. ClusterOptionsBinder.Bind(options, imported.Settings),
            .. ClusterOptionsValidator.Faults(options).Except(anyway),
        ];
        if (faults.Length > 0)
            throw new RefusalException($"a node would refuse what these files become: {string.Join(' ', faults)}");
    }
}
