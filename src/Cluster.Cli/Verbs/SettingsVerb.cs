using System.CommandLine;
using ActorCluster.Admin;
using ActorCluster.Diagnosis;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verb <c>settings</c>, which shows and changes the cluster-wide settings. It works through a node, or directly on
/// the database if no node can start.
/// </summary>
internal static class SettingsVerb
{
    public static Command Create()
    {
        var pairs = new Argument<string[]>("KEY VALUE")
        {
            Description = "One or more settings, each with its new value.",
            Arity = ArgumentArity.OneOrMore,
        };
        var keys = new Argument<string[]>("KEY")
        {
            Description = "One or more settings.",
            Arity = ArgumentArity.OneOrMore,
        };
        var set = new Command("set", "Changes settings. Either all changes are applied, or none.")
        {
            pairs,
            StoreOption.Store,
        };
        var reset = new Command(
            "reset",
            "Removes the value that an operator has set or, if there is none, the value that a node has supplied."
        )
        {
            keys,
            StoreOption.Store,
        };
        var verb = new Command(
            "settings",
            "Shows the cluster-wide settings; set and reset change them while nodes run. "
                + "It works directly on the database with --store, or if the environment names one and no URL."
        )
        {
            set,
            reset,
            StoreOption.Store,
        };
        verb.SetAction((parseResult, _) => RunAsync(parseResult, []));
        set.SetAction((parseResult, _) => RunAsync(parseResult, ParsePairs(parseResult.GetRequiredValue(pairs))));
        reset.SetAction(
            (parseResult, _) =>
                RunAsync(
                    parseResult,
                    [.. parseResult.GetRequiredValue(keys).Select(key => new KeyValuePair<string, string?>(key, null))]
                )
        );
        return NodeClient.WithOptions(verb);
    }

    /// <summary>
    /// Parses either <c>KEY=VALUE</c> arguments or alternating keys and values. The first argument decides which.
    /// </summary>
    private static List<KeyValuePair<string, string?>> ParsePairs(string[] args)
    {
        var usesEquals = args[0].Contains('=', StringComparison.Ordinal);
        var pairs = usesEquals ? args.Select(arg => arg.Split('=', 2)) : args.Chunk(2);
        List<KeyValuePair<string, string?>> changes = [];
        foreach (var pair in pairs)
        {
            if (pair is not [var key, var value])
                throw new RejectionException($"{pair[0]} has no value; give KEY VALUE.");
            changes.Add(new(key, value));
        }
        return changes;
    }

    private static async Task<int> RunAsync(ParseResult parseResult, List<KeyValuePair<string, string?>> changes)
    {
        var hasStoreOption = parseResult.GetValue(StoreOption.Store) is not null;
        if (hasStoreOption && parseResult.GetValue(NodeClient.Url) is not null)
            throw new RejectionException("give --store or --url, not both.");
        var usesDatabase =
            hasStoreOption
            || (NodeClient.GetConfiguredUrl(parseResult) is null && StoreOption.GetConfigured(parseResult) is not null);
        if (!usesDatabase && changes.Count > 0)
            return await new NodeClient(parseResult).RunActionAsync("settings", changes).ConfigureAwait(false);
        Output
            .For(parseResult)
            .ShowTables(
                usesDatabase
                    ? ViewFormat.Settings(
                        await ApplyInDatabaseAsync(StoreOption.GetAddress(parseResult), changes).ConfigureAwait(false)
                    )
                    : await new NodeClient(parseResult).GetViewAsync("settings", []).ConfigureAwait(false)
            );
        return 0;
    }

    /// <summary>
    /// Applies the changes directly in the database, and returns the resulting settings. A null value resets its key.
    /// </summary>
    private static async Task<LiveSettings> ApplyInDatabaseAsync(
        StoreAddress store,
        List<KeyValuePair<string, string?>> changes
    )
    {
        var current = await StoreOption
            .ReadAsync(store, view => new SettingTable(store, view.Db).ReadAsync())
            .ConfigureAwait(false);
        if (changes.Count == 0)
            return current;
        await using var connection = new StoreConnection(store);
        try
        {
            return await connection
                .TransactAsync(async db =>
                {
                    var changed = await new SettingTable(store, db)
                        .ApplyOperatorChangesAsync(_ => changes)
                        .ConfigureAwait(false);
                    await new AuditTable(store, db)
                        .WriteAsync(
                            Guid.CreateVersion7(),
                            $"tool of {NodeClient.OperatorName}",
                            "the database",
                            AdminActions.DescribeChanges(changes),
                            "done."
                        )
                        .ConfigureAwait(false);
                    return changed;
                })
                .ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is ArgumentException or StoreUnavailableException)
        {
            throw new RejectionException(cause.Message);
        }
    }
}
