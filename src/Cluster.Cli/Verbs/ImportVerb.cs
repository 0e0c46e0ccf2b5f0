using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Import;
using ActorCluster.Membership;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verb <c>import</c>. It shows the settings that a node would derive from the configuration files of the products
/// CAMServer and Lobster (docs/migration.md).
/// </summary>
internal static class ImportVerb
{
    private const string WitnessesKey = "Cluster:Downing:Witnesses";

    public static Command Create()
    {
        var files = new Argument<string[]>("file")
        {
            Description = "A cam.ini, loadbalance.xml or factory.xml.",
            Arity = ArgumentArity.OneOrMore,
        };
        var node = new Option<string>("--node")
        {
            Description = "Also shows the settings of the named node. Default: the node that factory.xml names.",
        };
        var encoding = new Option<string>("--encoding")
        {
            Description = "The encoding of cam.ini, such as windows-1252 or shift_jis. Default: UTF-8.",
        };
        var verb = new Command(
            "import",
            "Shows the cluster settings derived from cam.ini, loadbalance.xml and factory.xml. "
                + "It does not start a node or change anything."
        )
        {
            files,
            node,
            encoding,
        };
        verb.SetAction(parseResult =>
        {
            var imported = ImportResult.FromFiles([
                .. parseResult
                    .GetRequiredValue(files)
                    .Select(path =>
                        ForeignFile.Read(path) with
                        {
                            EncodingName = parseResult.GetValue(encoding),
                            EncodingSetting = encoding.Name,
                        }
                    ),
            ]);
            if ((parseResult.GetValue(node) ?? imported.Node) is { } name)
                imported.SelectNode(name);
            Validate(imported);
            if (imported.Settings.TryGetValue(WitnessesKey, out var witness))
                imported.Settings[WitnessesKey] = WitnessAddress.Redact(witness);
            var folderError = imported.ValidateBackupFolder(
                imported.Settings.GetValueOrDefault("Cluster:Backup:Folder") ?? ""
            );
            List<string> warnings = [.. imported.Mistakes];
            if (folderError is not null)
                warnings.Add($"A node on this machine would fail to start: {folderError}");
            var result = new JsonObject
            {
                ["settings"] = new JsonObject(
                    imported.Settings.Select(s => KeyValuePair.Create(s.Key, (JsonNode?)s.Value))
                ),
                ["keys"] = ViewFormat.Table(imported.Keys, key => new()
                    {
                        ["key"] = key.Key,
                        ["value"] = key.Value,
                        ["became"] = key.Became,
                        ["why"] = key.Why,
                    }),
                ["warnings"] = Output.List(warnings),
            };
            Output
                .For(parseResult)
                .Show(result, printer =>
                {
                    printer.Table("keys", result["keys"]);
                    printer.Table(
                        "settings",
                        ViewFormat.Table(imported.Settings, s => new() { ["key"] = s.Key, ["value"] = s.Value })
                    );
                    if (imported.HasSeveralMachines)
                        printer.Line(
                            "The files describe several machines: each also needs Cluster:Store:Postgres, "
                                + "and the same Cluster:Secret."
                        );
                    warnings.ForEach(printer.Line);
                });
            return warnings.Count > 0 ? 1 : 0;
        });
        return verb;
    }

    /// <summary>
    /// Rejects imported settings that a node would reject. Errors that the default options have anyway are ignored.
    /// </summary>
    private static void Validate(ImportResult imported)
    {
        var options = new ClusterOptions();
        var defaultErrors = ClusterOptionsValidator.Validate(options);
        string[] errors =
        [
            .. ClusterOptionsBinder.Bind(options, imported.Settings),
            .. ClusterOptionsValidator.Validate(options).Except(defaultErrors),
        ];
        if (errors.Length > 0)
            throw new RejectionException(
                $"a node would reject the settings from these files: {string.Join(' ', errors)}"
            );
    }
}
