using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Cli.Files;
using ActorCluster.Files;
using static ActorCluster.Cli.Verbs.FileVerbSupport;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verbs <c>files give-up</c> and <c>prune</c>. They handle uploaded files whose content is lost
/// or damaged, and stored objects that belong to no file. An object is a file's content as it is kept in a folder or in
/// S3.
/// </summary>
internal static class FileRepairVerbs
{
    private static readonly Option<bool> s_despiteEarlier = new("--despite-earlier-use")
    {
        Description = "Prunes even if the file store already had objects before this database began to use it.",
    };
    private static readonly Option<bool> s_despiteLost = new("--despite-lost-files")
    {
        Description = "Prunes even if files are lost, although an unknown object may be the only copy of one.",
    };
    private static readonly Argument<string[]> s_ids = new("ID")
    {
        Description =
            $"The ids of files that the check command reports, or {FilePutBack.All} for the files of all stores "
            + "that were given up with files forget.",
        Arity = ArgumentArity.OneOrMore,
    };

    public static IEnumerable<Command> Create() =>
        [
            WithFileAction(
                new(
                    "give-up",
                    "Accepts that files stay lost or damaged, so that they are no longer reported as faults."
                )
                {
                    s_ids,
                    Yes,
                    SameStore,
                },
                GiveUpAsync,
                parseResult =>
                    parseResult.GetValue(Yes)
                        ? $"give-up {string.Join(' ', parseResult.GetRequiredValue(s_ids).Take(10))}"
                        : null
            ),
            WithFileAction(
                new(
                    "prune",
                    "Permanently deletes the objects in the file stores that the database does not know. "
                        + "Make sure that no other cluster uses those stores. Without --yes, it only counts them."
                )
                {
                    Yes,
                    s_despiteLost,
                    s_despiteEarlier,
                    SameStore,
                },
                PruneAsync,
                parseResult => parseResult.GetValue(Yes) ? "prune" : null
            ),
        ];

    private static async Task<int> GiveUpAsync(ParseResult parseResult, FileContents contents, CancellationToken cancel)
    {
        var ids = parseResult.GetRequiredValue(s_ids).Select(id => id.Trim().ToLowerInvariant()).Distinct().ToList();
        if (ids.Count > 1 && ids.Contains(FilePutBack.All))
            throw new RejectionException($"give ids or {FilePutBack.All}, not both.");
        await using var toolLock = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = new FileProgress();
        var giveUp = new FileGiveUp(contents, tally);
        tally.Begin("looking for lost files");
        await new LongOperation(parseResult, tally, ResumeAdvice) { HasBegun = () => tally.Files > 0 }
            .RunAsync(async stop =>
            {
                var chosenIds = ids.Contains(FilePutBack.All) ? null : ids;
                if (await giveUp.ChooseAsync(chosenIds, stop).ConfigureAwait(false) is { } reason)
                    throw new RejectionException(reason);
                if (parseResult.GetValue(Yes))
                    await giveUp.RunAsync(stop).ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        if (giveUp.Count > tally.Files)
        {
            throw new RejectionException(
                $"{giveUp.Count:N0} files would no longer be reported as lost. "
                    + "No intact copy is deleted, and put-back can still bring them back. Confirm with --yes."
            );
        }

        if (tally.Files > 0)
            tally.Note(
                "Make a new backup: earlier backups, and the nodes' warnings about them, "
                    + "still report these files as missing."
            );
        return ReportRepair(parseResult, tally, new JsonObject { ["givenUp"] = tally.Files }, "given up", "");
    }

    private static async Task<int> PruneAsync(ParseResult parseResult, FileContents contents, CancellationToken cancel)
    {
        if (contents.Stores.External.Count == 0)
            throw new RejectionException("specify the file store, as in --files Folder=/mnt/chat.");
        var tally = new FileProgress();
        var isConfirmed = parseResult.GetValue(Yes);
        var prune = new FilePrune(contents, tally)
        {
            DespiteEarlierUse = parseResult.GetValue(s_despiteEarlier),
            DespiteLostFiles = parseResult.GetValue(s_despiteLost),
        };
        tally.Begin("looking for objects that the database does not know");
        await new LongOperation(parseResult, tally, ResumeAdvice) { HasBegun = () => isConfirmed }
            .RunAsync(async stop =>
            {
                if (await prune.FindRejectionReasonAsync(stop).ConfigureAwait(false) is { } reason)
                    throw new RejectionException(reason);
                await prune.RunAsync(isConfirmed, stop).ConfigureAwait(false);
            })
            .ConfigureAwait(false);
        if (!isConfirmed && tally.Files > 0)
        {
            throw new RejectionException(
                $"{tally.Files:N0} objects would be deleted permanently. "
                    + "No other cluster may use these stores. Confirm with --yes."
            );
        }

        var json = new JsonObject { ["pruned"] = tally.Files, ["left"] = tally.Skipped };
        var doneLabel = isConfirmed ? "pruned" : "to prune";
        return ReportRepair(parseResult, tally, json, doneLabel, "objects were not deleted.");
    }
}
