using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Cli.Files;
using ActorCluster.Cli.Restoring;
using ActorCluster.Files;
using static ActorCluster.Cli.Verbs.FileVerbSupport;

namespace ActorCluster.Cli.Verbs;

/// <summary>The verb <c>files put-back</c>, which can also finish a recovery by giving up and pruning.</summary>
internal static class PutBackVerb
{
    private static readonly Option<string[]> s_replaceChanged = new("--replace-changed")
    {
        Description =
            "Also replaces a file that differs from its backup but was stored without a hash. "
            + $"Give its id, or {FilePutBack.All}. May be repeated.",
        HelpName = "ID",
    };
    private static readonly Option<string[]> s_take = new("--take")
    {
        Description =
            "Uses the unknown object KEY as the content of the lost file ID, if their lengths match. "
            + "For files that were stored without a hash. May be repeated.",
        HelpName = "ID=KEY",
    };
    private static readonly Option<bool> s_thenGiveUp = new("--give-up")
    {
        Description =
            "Then gives up the files that have no copy, such as those uploaded after the last backup. Needs --yes.",
    };
    private static readonly Option<bool> s_thenPrune = new("--prune")
    {
        Description = "Then deletes the objects that the database does not know, as files prune does. Needs --yes.",
    };
    private static readonly Argument<string?> s_backups = new("FOLDER")
    {
        Description = "One backup, or the folder with all backups. Without it, only the file stores are searched.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    public static Command Create() =>
        WithFileAction(
            new("put-back", "Restores lost and damaged files from backups, while nodes run.")
            {
                s_backups,
                s_replaceChanged,
                s_take,
                s_thenGiveUp,
                s_thenPrune,
                Yes,
                SameStore,
            },
            PutBackAsync,
            parseResult =>
                string.Join(
                    ' ',
                    FollowingSteps(parseResult).Prepend($"put-back {parseResult.GetValue(s_backups)}".TrimEnd())
                ),
            awaitsNewStore: true
        );

    private static async Task<int> PutBackAsync(
        ParseResult parseResult,
        FileContents contents,
        CancellationToken cancel
    )
    {
        if (FollowingSteps(parseResult).Any() && !parseResult.GetValue(Yes))
            throw new RejectionException(
                "--give-up accepts the loss of files, and --prune deletes objects permanently. Confirm with --yes."
            );
        var backups = parseResult.GetValue(s_backups) is { } folder
            ? await FindBackupsAsync(parseResult, folder).ConfigureAwait(false)
            : [];
        await using var toolLock = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = LongOperation.CreateVerboseTally(parseResult);
        var replaceable = (parseResult.GetValue(s_replaceChanged) ?? [])
            .Select(id => id.Trim())
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var putBack = new FilePutBack(contents, backups, tally)
        {
            Replaceable = replaceable,
            IdentifiedKeys = ParseTakeOption(parseResult),
            WithoutCopy = parseResult.GetValue(s_thenGiveUp) ? [] : null,
        };
        var (givenUp, pruned) = (new FileProgress(), new FileProgress());
        await new LongOperation(parseResult, tally, ResumeAdvice)
            .RunAsync(async stop =>
            {
                await putBack.RunAsync(stop).ConfigureAwait(false);
                if (putBack.WithoutCopy is [_, ..] ids)
                    await ThenGiveUpAsync(new FileGiveUp(contents, givenUp), ids, tally, stop).ConfigureAwait(false);
                if (parseResult.GetValue(s_thenPrune) && tally.Skipped + tally.Unreached == 0)
                    await ThenPruneAsync(new FilePrune(contents, pruned), tally, stop).ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        tally.AddSkipped(pruned);
        givenUp.Notes.ForEach(tally.Note);
        var json = new JsonObject
        {
            ["putBack"] = tally.Files,
            ["bytes"] = tally.Bytes,
            ["lost"] = tally.Skipped,
        };
        AddStep(s_thenGiveUp, "givenUp", "given up", givenUp);
        AddStep(s_thenPrune, "pruned", "pruned", pruned);
        return ReportRepair(parseResult, tally, json, "put back", "files could not be put back.");

        void AddStep(Option<bool> flag, string field, string label, FileProgress step)
        {
            if (!parseResult.GetValue(flag))
                return;
            json[field] = step.Files;
            tally.Note($"{label}: {Output.Count(step.Files, "file")}");
        }
    }

    private static IEnumerable<string> FollowingSteps(ParseResult parseResult) =>
        ((Option<bool>[])[s_thenGiveUp, s_thenPrune]).Where(parseResult.GetValue).Select(flag => flag.Name);

    private static async Task ThenGiveUpAsync(
        FileGiveUp giveUp,
        List<string> ids,
        FileProgress tally,
        CancellationToken cancel
    )
    {
        tally.Begin("giving up the files that have no copy");
        if (await giveUp.ChooseAsync(ids, cancel).ConfigureAwait(false) is { } reason)
            tally.Skip($"No file was given up. {reason}");
        else
            await giveUp.RunAsync(cancel).ConfigureAwait(false);
    }

    private static async Task ThenPruneAsync(FilePrune prune, FileProgress tally, CancellationToken cancel)
    {
        tally.Begin("looking for objects that the database does not know");
        if (await prune.FindRejectionReasonAsync(cancel).ConfigureAwait(false) is { } reason)
            tally.Skip($"Nothing was pruned. {reason}");
        else
            await prune.RunAsync(deletes: true, cancel).ConfigureAwait(false);
    }

    /// <summary>Parses the <c>--take</c> values into object keys by file id.</summary>
    private static Dictionary<string, string> ParseTakeOption(ParseResult parseResult)
    {
        Dictionary<string, string> keys = [];
        foreach (var pair in parseResult.GetValue(s_take) ?? [])
        {
            if (
                pair.ToLowerInvariant().Split('=', StringSplitOptions.TrimEntries) is not [var id, var key]
                || !keys.TryAdd(id, key)
            )
                throw new RejectionException($"{s_take.Name} is '{pair}'; give ID=KEY, once for each file.");
        }

        return keys;
    }

    private static async Task<List<Backup>> FindBackupsAsync(ParseResult parseResult, string folder)
    {
        if (File.Exists(Path.Combine(folder, Manifest.Name)) || Manifest.IsDenied(folder))
            return [Backup.Open(folder)];
        var search = new BackupSearch(folder);
        foreach (var skipped in search.Skipped)
            await NoteAsync(parseResult, skipped).ConfigureAwait(false);
        return search.Found is [_, ..] backups
            ? backups
            : throw new RejectionException(
                $"{folder} has no backup. Specify one backup or the folder with all backups, "
                    + "or omit the folder to search only the file stores."
            );
    }
}
