using System.CommandLine;
using ActorCluster.Admin;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>What all nodes share: through a node, or in the store itself, which works where no node can start.</summary>
internal static class SettingsVerb
{
    public static Command Make()
    {
        var (pairs, keys) = (
            new Argument<string[]>("KEY VALUE") { Arity = ArgumentArity.OneOrMore },
            new Argument<string[]>("KEY") { Arity = ArgumentArity.OneOrMore }
        );
        var set = new Command("set", "Changes some, all or none of them.") { pairs, StoreOption.Store };
        var reset = new Command("reset", "Takes back an operator's value, or else the one that a node has brought.")
        {
            keys,
            StoreOption.Store,
        };
        var verb = new Command("settings", "Shows what all nodes share; set and reset change it while they run.")
        {
            set,
            reset,
            StoreOption.Store,
        };
        verb.SetAction((given, _) => RunAsync(given, []));
        set.SetAction((given, _) => RunAsync(given, Pairs(given.GetRequiredValue(pairs))));
        reset.SetAction(
            (given, _) =>
                RunAsync(
                    given,
                    [.. given.GetRequiredValue(keys).Select(key => new KeyValuePair<string, string?>(key, null))]
                )
        );
        return NodeCall.WithOptions(verb);
    }

    private static List<KeyValuePair<string, string?>> Pairs(string[] words) =>
        [
            .. (
                words[0].Contains('=', StringComparison.Ordinal)
                    ? words.Select(word => word.Split('=', 2))
                    : words.Chunk(2)
            ).Select(pair =>
                pair is [var key, var value]
                    ? new KeyValuePair<string, string?>(key, value)
                    : throw new RefusalException($"{pair[0]} has no value; give KEY VALUE.")
            ),
        ];

    private static async Task<int> RunAsync(ParseResult given, List<KeyValuePair<string, string?>> changes)
    {
        var isNamed = given.GetValue(StoreOption.Store) is not null;
        if (isNamed && given.GetValue(NodeCall.Url) is not null)
            throw new RefusalException("give --store or --url, not both.");
        var isOfStore = isNamed || (NodeCall.Named(given) is null && StoreOption.Named(given) is not null);
        if (!isOfStore && changes.Count > 0)
            return await new NodeCall(given).ActAsync("settings", changes).ConfigureAwait(false);
        Output
            .Of(given)
            .ShowTables(
                isOfStore
                    ? Shown.Settings(await InStoreAsync(StoreOption.AddressOf(given), changes).ConfigureAwait(false))
                    : await new NodeCall(given).ViewAsync("settings", []).ConfigureAwait(false)
            );
        return 0;
    }

    private static async Task<LiveSettings> InStoreAsync(
        StoreAddress store,
        List<KeyValuePair<string, string?>> changes
    )
    {
        var present = await StoreOption
            .ReadAsync(store, view => new SettingTable(store, view.Db).ReadAsync())
            .ConfigureAwait(false);
        if (changes.Count == 0)
            return present;
        await using var line = new StoreLine(store);
        try
        {
            return await line.TransactAsync(async db =>
                {
                    var changed = await new SettingTable(store, db).OrderAsync(_ => changes).ConfigureAwait(false);
                    await new AuditTable(store, db)
                        .WriteAsync(
                            Guid.CreateVersion7(),
                            $"tool of {NodeCall.Who}",
                            "the database",
                            Actions.WordsFor(changes),
                            "done."
                        )
                        .ConfigureAwait(false);
                    return changed;
                })
                .ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is ArgumentException or StoreUnavailableException)
        {
            throw new RefusalException(cause.Message);
        }
    }
}
