using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>Makes, verifies and restores backups.</summary>
internal static class BackupVerbs
{
    private const string Stale =
        "The backup is of a standby that had replayed no commit lately, so its data may be much older than its time, and it displaces "
        + "no other backup. If nodes ran then, check the replication.";

    private static readonly Argument<string> Shelf = new("FOLDER")
    {
        Description = "Gets a folder for each backup, called by its time.",
    };
    private static readonly Argument<string> One = new("BACKUP") { Description = "The folder of one backup." };
    private static readonly Option<int?> Keep = new("--keep")
    {
        Description = "Afterwards delete all but so many backups of this store.",
    };
    private static readonly Option<bool> WithoutFiles = new("--without-files")
    {
        Description = "Leave out the files that are outside the database.",
    };
    private static readonly Option<bool> Adopt = new("--adopt")
    {
        Description =
            "The backup's cluster is retired: take its file stores over as they are, and copy only the files that they lack.",
    };

    public static IEnumerable<Command> Make() =>
        [
            With(
                new("backup", "Makes a point-in-time copy of the database while nodes run.")
                {
                    Shelf,
                    StoreOption.Store,
                    Keep,
                    FileOption.Settings,
                    WithoutFiles,
                },
                BackUpAsync
            ),
            With(
                new("verify", "Reads a whole backup; exits with 1 if it is damaged or lacks files.") { One },
                VerifyAsync
            ),
            With(
                new(
                    "restore",
                    "Restores a backup to a new database. A SQLite backup can also be restored to PostgreSQL."
                )
                {
                    One,
                    StoreOption.Store,
                    FileOption.Settings,
                    Adopt,
                },
                RestoreAsync
            ),
        ];

    private static async Task<int> BackUpAsync(ParseResult given)
    {
        if (given.GetValue(Keep) is < 1)
            throw new RefusalException($"--keep is {given.GetValue(Keep)}; give 1 or more.");
        var shelf = new BackupShelf(given.GetRequiredValue(Shelf));
        var store = StoreOption.AddressOf(given);
        using var connections = store.Postgres;
        using var files = given.GetValue(WithoutFiles) ? null : FileOption.Open(given, store);
        var tally = new FileTally();
        var folder = new BackupFolder(store, given.GetRequiredValue(Shelf));
        Backup? made = null;
        string? vanished = null;
        List<SparedBackup> spared = [];
        List<string> retired = [];
        const string NextStep =
            "The backups that are to be kept are whole. Run it again; that also deletes what is left of the others.";
        await new LongWork(given, tally, NextStep) { HasBegun = () => tally.HasBegun }
            .RunAsync(async cancel =>
            {
                var wasEmpty = shelf.IsEmpty;
                made = await new NewBackup(store, shelf) { Files = files, Tally = tally }
                    .MakeAsync(DateTimeOffset.UtcNow, cancel)
                    .ConfigureAwait(false);
                if (wasEmpty && shelf.All.Count() == 1 && made.Manifest.Rows.ContainsKey(BackupFolder.Table))
                {
                    await using var db = await store.OpenAsync(SessionKind.Bulk).ConfigureAwait(false);
                    vanished = await folder.VanishedAsync(db, isOfNode: false).ConfigureAwait(false);
                }

                if (made.Manifest.Files is not null)
                    retired = await new FileInventory(files!).RetirementsAsync().ConfigureAwait(false);
                tally.Begin($"deleting the backups before {made.Folder}, which is made");
                if (given.GetValue(Keep) is { } count && !made.Manifest.IsStale && retired.Count == 0)
                    spared = await BackupPruning.KeepAsync(shelf, count, made, store).ConfigureAwait(false);
            })
            .ConfigureAwait(false);

        // For the control centre. The audit below reports a database that takes no writes.
        await folder.NoteAsync(made!).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var notAudited = await ToolAudit.WriteAsync(given, $"backup to {made!.Folder}").ConfigureAwait(false);
        var code = Told(
            given,
            "made",
            made,
            new Outcome(tally)
            {
                NotAudited = notAudited,
                Notes =
                [
                    .. spared.Select(old => $"kept: {old.Folder}, because {old.Why}"),
                    .. retired,
                    .. tally.Notes,
                    .. shelf.Warnings,
                    .. shelf.DatedAfter(made.Manifest.MadeAt),
                    .. ((string?[])[vanished]).OfType<string>(),
                    .. (
                        (string?[])[given.GetValue(Keep) is null ? null : shelf.OfOtherOrigins(made), made.OtherSchemas]
                    ).OfType<string>(),
                ],
                IfIncomplete = $"The backup lacks these files. {FileInventory.PutBackAdvice}",
            }
        );
        return retired.Count > 0 ? 1 : code;
    }

    private static async Task<int> VerifyAsync(ParseResult given)
    {
        try
        {
            var backup = Backup.At(given.GetRequiredValue(One));
            await backup.VerifyAsync(default).ConfigureAwait(false);
            return Told(
                given,
                "sound",
                backup,
                new Outcome(new FileTally())
                {
                    LacksFiles = backup.Manifest.MissingFiles > 0,
                    IfIncomplete = "It can be restored, but lacks those files. An older backup may have them.",
                }
            );
        }
        catch (BackupException fault)
        {
            Output
                .Of(given)
                .Show(new JsonObject { ["sound"] = false, ["reason"] = fault.Message }, people =>
                    people.Line(fault.Message)
                );
            return 1;
        }
    }

    private static async Task<int> RestoreAsync(ParseResult given)
    {
        var backup = Backup.At(given.GetRequiredValue(One));
        var store = StoreOption.AddressOf(given);
        using var connections = store.Postgres;
        using var files = FileOption.Open(given, store);
        var restore = new Restore(backup, store, ClusterSchema.All)
        {
            Files = new FileRestore(backup, files, given.GetValue(Adopt)),
        };
        IReadOnlyList<string> leftOut = [];
        await new LongWork(given, restore.Tally, "Start no node yet. Run restore again: it goes on where it stopped.")
        {
            HasBegun = () => restore.HasBegun,
        }
            .RunAsync(async cancel => leftOut = await restore.RunAsync(cancel).ConfigureAwait(false))
            .ConfigureAwait(false);

        await TellOfFilesAsync(given, restore).ConfigureAwait(false);
        if (files.Stores.Preferred is GuardedFileStore other && restore.Files!.HasFilesInDatabase)
        {
            await given
                .InvocationConfiguration.Error.WriteLineAsync(
                    $"the files that were in the database stay there. Once nodes run, move them by: actorcluster files move --to {other.Name}"
                )
                .ConfigureAwait(false);
        }

        var notAudited = await ToolAudit
            .WriteAsync(given, $"restore of {backup.Manifest.MadeAt:u} from {backup.Folder}")
            .ConfigureAwait(false);
        var code = Told(
            given,
            "restored",
            backup,
            new Outcome(restore.Tally)
            {
                LeftOut = leftOut,
                LacksFiles = backup.Manifest.BrokenFiles > 0,
                NotAudited = notAudited,
                IfIncomplete = $"Nodes can start, but lack these files. {FileInventory.PutBackAdvice}",
            }
        );
        return restore.Files!.HasInheritanceFailed ? 1 : code;
    }

    private static async Task TellOfFilesAsync(ParseResult given, Restore restore)
    {
        var error = given.InvocationConfiguration.Error;
        if (given.GetValue(Adopt))
        {
            await error
                .WriteLineAsync(
                    $"the backup's objects are adopted, and {restore.Tally.Files:N0} missing files were put back. "
                        + (
                            restore.Tally.Skipped == 0
                                ? "With the restored database, check --contents finds damaged ones. To delete what was uploaded after the backup, "
                                    + "run: actorcluster files prune"
                                : "If files were moved after the backup, run put-back with their new store too, or restore a later backup"
                        )
                )
                .ConfigureAwait(false);
        }

        foreach (var why in restore.Files!.NotInherited)
            await error.WriteLineAsync(Output.Plain(why)).ConfigureAwait(false);
        if (restore.Files.Target is { } target)
        {
            await error.WriteLineAsync($"the backup's files went to: {target.Name}").ConfigureAwait(false);
            await error
                .WriteLineAsync(
                    "the original's folder or prefix is not touched, and no erasure reaches it: "
                        + "delete it once no node has it in its settings and no file is missing. "
                        + "If the nodes keep it for new files, run files adopt and files prune instead"
                )
                .ConfigureAwait(false);
        }

        foreach (var store in restore.Files.Unlisted)
        {
            await error
                .WriteLineAsync(
                    Output.Plain(
                        $"the application's store '{store}' keeps its old objects, and nothing finds those from after the backup. "
                            + "Start the nodes with an empty one, and delete the old one once no file is missing. Then run: actorcluster files adopt. "
                            + $"If the nodes no longer have such a store, then also run: actorcluster files forget {store}"
                    )
                )
                .ConfigureAwait(false);
        }

        if (restore.Files.UnneededStoreFault is { } fault)
            await error
                .WriteLineAsync($"the backup needs nothing of this store, but nodes will: {Output.Plain(fault)}")
                .ConfigureAwait(false);
        if (restore.Files.Borrowed is > 0 and var count)
            await error
                .WriteLineAsync($"{count:N0} files are not in the backup, and are read from their former stores")
                .ConfigureAwait(false);
    }

    /// <returns>1 if files are missing, or events that an earlier backup or the primary has.</returns>
    private static int Told(ParseResult given, string what, Backup backup, Outcome outcome)
    {
        var leftOut = outcome.LeftOut;
        var notAudited = outcome.NotAudited;
        var (events, at) = (backup.Manifest.Rows.GetValueOrDefault(JournalSchema.Journal), backup.Manifest.MadeAt);
        var json = new JsonObject
        {
            [what] = true,
            ["backup"] = backup.Folder,
            ["madeAt"] = at,
            ["journalRows"] = events,
            ["leftOut"] = Output.List(leftOut),
        };
        if (backup.Manifest.Files is { } files)
            json["files"] = new JsonObject { ["copied"] = files.Count, ["lost"] = files.Lost };
        if (backup.Manifest.BrokenFiles > 0)
            json["brokenFiles"] = backup.Manifest.BrokenFiles;
        if (backup.Manifest.MissingFiles > 0)
            json["missingFiles"] = backup.Manifest.MissingFiles;
        if (notAudited is not null)
            json["notAudited"] = notAudited;
        if (outcome.Tally.Skipped > 0)
            json["problems"] = Output.List(outcome.Tally.Problems);
        var older =
            backup.Manifest.LostEvents == 0
                ? null
                : new BackupShelf(Path.Combine(backup.Folder, "..")).WithMoreEventsThan(backup);
        List<string> notes = [.. outcome.Notes];
        if (backup.Manifest.LostEvents > 0)
            notes.Add(backup.LostEventsNote(older));
        if (backup.Manifest.IsStale)
            notes.Add(Stale);
        if (backup.Manifest.LostEvents > 0)
            json["lostEvents"] = backup.Manifest.LostEvents;
        if (notes.Count > 0)
            json["notes"] = Output.List(notes);
        Output
            .Of(given)
            .Show(json, people =>
            {
                people.Line($"{what}: {backup.Folder}, with {events:N0} events up to {at:u}");
                if (backup.Manifest.Files is { } copies)
                    people.Line(
                        $"files outside the database: {copies.Count:N0}, and {copies.Lost:N0} that were lost or unreadable"
                    );
                else if (backup.Manifest.LeavesFilesOut)
                    people.Line("files outside the database: left out");
                if (backup.Manifest.BrokenFiles is > 0 and var broken)
                    people.Line($"files in the database that were lost or damaged: {broken:N0}");
                if (notAudited is not null)
                    people.Line($"not in the audit log: {notAudited}");
                if (leftOut.Count > 0)
                    people.Line($"left out, since they are not this engine's: {string.Join(", ", leftOut)}");
                foreach (var note in notes)
                    people.Line(note);
                people.Problems(outcome.Tally);
                if (!outcome.IsComplete)
                    people.Line(outcome.IfIncomplete);
            });
        return outcome.IsComplete && older is null && !backup.Manifest.IsStale ? 0 : 1;
    }

    private static Command With(Command verb, Func<ParseResult, Task<int>> run)
    {
        verb.SetAction(
            async (given, _) =>
            {
                try
                {
                    return await run(given).ConfigureAwait(false);
                }
                catch (Exception cause) when (LongWork.IsFailure(cause))
                {
                    throw new RefusalException($"{verb.Name}: {StoreErrors.WithCauses(cause)}");
                }
            }
        );
        return verb;
    }

    /// <summary>What a verb has to say beside the backup's manifest.</summary>
    private sealed record Outcome(FileTally Tally)
    {
        public IReadOnlyList<string> LeftOut { get; init; } = [];

        public IReadOnlyList<string> Notes { get; init; } = [];

        public string? NotAudited { get; init; }

        public string IfIncomplete { get; init; } = "";

        public bool LacksFiles { get; init; }

        public bool IsComplete => Tally.Skipped == 0 && !LacksFiles;
    }
}
