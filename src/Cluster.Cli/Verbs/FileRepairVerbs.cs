using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Files;
using static ActorCluster.Cli.Verbs.FileVerbSupport;

namespace ActorCluster.Cli.Verbs;

/// <summary>The verbs of <c>files</c> for files without a content, and for objects without a file.</summary>
internal static class FileRepairVerbs
{
    private static readonly Option<bool> s_despiteEarlier = new("--despite-earlier-use")
    {
        Description = "Prunes although the store had objects before this database used it.",
    };
    private static readonly Option<bool> s_despiteLost = new("--despite-lost-files")
    {
        Description = "Prunes although files are lost.",
    };
    private static readonly Option<string[]> s_replaceChanged = new("--replace-changed")
    {
        Description =
            $"Also replaces this file from before 0.4.0, which differs from its backup; or {FilePutBack.All}. May be repeated.",
        HelpName = "ID",
    };
    private static readonly Option<string[]> s_take = new("--take")
    {
        Description =
            "Takes this unknown object for this lost file from before 0.4.0, if it has its length. May be repeated.",
        HelpName = "ID=KEY",
    };
    private static readonly Argument<string?> s_backups = new("FOLDER")
    {
        Description = "One backup, or the folder that has all. Without it, only the stores are searched.",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private static readonly Argument<string[]> s_ids = new("ID")
    {
        Description = $"Files that check names, or {FilePutBack.All} for those of forgotten stores.",
        Arity = ArgumentArity.OneOrMore,
    };

    public static IEnumerable<Command> Make() =>
        [
            With(
                new("put-back", "Gets lost and damaged files from backups, while nodes run.")
                {
                    s_backups,
                    s_replaceChanged,
                    s_take,
                    SameStore,
                },
                PutBackAsync,
                given => $"put-back {given.GetValue(s_backups)}".TrimEnd()
            ),
            With(
                new("give-up", "Accepts that files stay lost or damaged, so that they are no fault any more.")
                {
                    s_ids,
                    Yes,
                    SameStore,
                },
                GiveUpAsync,
                given =>
                    given.GetValue(Yes) ? $"give-up {string.Join(' ', given.GetRequiredValue(s_ids).Take(10))}" : null
            ),
            With(
                new("prune", "Deletes the objects that the database does not know.")
                {
                    Yes,
                    s_despiteLost,
                    s_despiteEarlier,
                    SameStore,
                },
                PruneAsync,
                given => given.GetValue(Yes) ? "prune" : null
            ),
        ];

    private static async Task<int> PutBackAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var backups = given.GetValue(s_backups) is { } folder
            ? await BackupsInAsync(given, folder).ConfigureAwait(false)
            : [];
        await using var alone = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = LongWork.TallyThatNamesAll(given);
        var replaceable = (given.GetValue(s_replaceChanged) ?? [])
            .Select(id => id.Trim())
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var putBack = new FilePutBack(contents, backups, tally)
        {
            Replaceable = replaceable,
            Recognised = Recognised(given),
        };
        await new LongWork(given, tally, Resume).RunAsync(putBack.RunAsync).ConfigureAwait(false);
        var json = new JsonObject
        {
            ["putBack"] = tally.Files,
            ["bytes"] = tally.Bytes,
            ["lost"] = tally.Skipped,
        };
        return ToldOfRepair(given, tally, json, "put back", "files are not put back.");
    }

    private static Dictionary<string, string> Recognised(ParseResult given)
    {
        Dictionary<string, string> keys = [];
        foreach (var pair in given.GetValue(s_take) ?? [])
        {
            if (
                pair.ToLowerInvariant().Split('=', StringSplitOptions.TrimEntries) is not [var id, var key]
                || !keys.TryAdd(id, key)
            )
                throw new RefusalException($"{s_take.Name} is '{pair}'; give ID=KEY, once for each file.");
        }

        return keys;
    }

    private static int ToldOfRepair(ParseResult given, FileTally tally, JsonObject json, string done, string ofSkipped)
    {
        var exitCode = Told(given, tally, json, done, ofSkipped);
        if (tally.Files > 0 && !given.GetValue(Output.Json))
            Output.Of(given).Line(WarningsLag);
        return exitCode;
    }

    private static async Task<List<Backup>> BackupsInAsync(ParseResult given, string folder)
    {
        if (File.Exists(Path.Combine(folder, Manifest.Name)) || Manifest.IsDenied(folder))
            return [Backup.At(folder)];
        var search = new BackupSearch(folder);
        foreach (var skipped in search.Skipped)
            await NoteAsync(given, skipped).ConfigureAwait(false);
        return search.Found is [_, ..] backups
            ? backups
            : throw new RefusalException(
                $"{folder} has no backup. Name one backup or the folder that has all, or name none to search only the stores."
            );
    }

    private static async Task<int> GiveUpAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var ids = given.GetRequiredValue(s_ids).Select(id => id.Trim().ToLowerInvariant()).Distinct().ToList();
        if (ids.Count > 1 && ids.Contains(FilePutBack.All))
            throw new RefusalException($"give ids or {FilePutBack.All}, not both.");
        await using var alone = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = new FileTally();
        var giveUp = new FileGiveUp(contents, tally);
        tally.Begin("looking for lost files");
        await new LongWork(given, tally, Resume) { HasBegun = () => tally.Files > 0 }
            .RunAsync(async stop =>
            {
                if (
                    await giveUp.ChooseAsync(ids.Contains(FilePutBack.All) ? null : ids, stop).ConfigureAwait(false) is
                    { } why
                )
                    throw new RefusalException(why);
                if (given.GetValue(Yes))
                    await giveUp.RunAsync(stop).ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        if (giveUp.Count > tally.Files)
        {
            throw new RefusalException(
                $"{giveUp.Count:N0} files would no longer be reported as lost. No sound copy is deleted, and put-back can still bring "
                    + "them back. Confirm with --yes."
            );
        }

        if (tally.Files > 0)
            tally.Note("Make a new backup: earlier ones, and a node's warning about them, still count the loss.");
        return ToldOfRepair(given, tally, new JsonObject { ["givenUp"] = tally.Files }, "given up", "");
    }

    private static async Task<int> PruneAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        if (contents.Stores.Others.Count == 0)
            throw new RefusalException("name the store, as in --files Folder=/mnt/chat.");
        var (tally, isConfirmed) = (new FileTally(), given.GetValue(Yes));
        var prune = new FilePrune(contents, tally)
        {
            DespiteEarlierUse = given.GetValue(s_despiteEarlier),
            DespiteLostFiles = given.GetValue(s_despiteLost),
        };
        tally.Begin("looking for objects that the database does not know");
        await new LongWork(given, tally, Resume) { HasBegun = () => isConfirmed }
            .RunAsync(async stop =>
            {
                if (await prune.ObstacleAsync(stop).ConfigureAwait(false) is { } why)
                    throw new RefusalException(why);
                await prune.RunAsync(isConfirmed, stop).ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        if (!isConfirmed && tally.Files > 0)
        {
            throw new RefusalException(
                $"{tally.Files:N0} objects would be deleted for good. No other cluster may use these stores. Confirm with --yes."
            );
        }

        var json = new JsonObject { ["pruned"] = tally.Files, ["left"] = tally.Skipped };
        return ToldOfRepair(given, tally, json, isConfirmed ? "pruned" : "to prune", "objects are left.");
    }
}
