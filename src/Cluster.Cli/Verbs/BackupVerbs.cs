using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Cli.Restoring;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>The verbs <c>backup</c>, <c>verify</c> and <c>restore</c>.</summary>
internal static class BackupVerbs
{
    private const string StaleStandbyNote =
        "The backup is of a standby that had not replayed a commit recently, "
        + "so its data may be much older than the backup's timestamp. Older backups are therefore not deleted. "
        + "If nodes were running at that time, check the replication.";

    private static readonly Argument<string> BackupsFolder = new("FOLDER")
    {
        Description = "The folder for all backups. Each backup gets a subfolder that is named after its time.",
    };
    private static readonly Argument<string> OneBackup = new("BACKUP") { Description = "The folder of one backup." };
    private static readonly Option<int?> Keep = new("--keep")
    {
        Description = "Afterwards, delete the older backups of this database and keep this many.",
    };
    private static readonly Option<bool> WithoutFiles = new("--without-files")
    {
        Description = "Leave out the uploaded files that are stored outside the database.",
    };
    private static readonly Option<bool> Adopt = new("--adopt")
    {
        Description =
            "Use this if the backup's cluster is retired: take over its file stores as they are, "
            + "and copy only the files that they lack.",
    };
    private static readonly Option<bool> Newest = new("--newest")
    {
        Description = "BACKUP is the folder for all backups: restore the newest one in it.",
    };

    public static IEnumerable<Command> Create() =>
        [
            WithAction(
                new("backup", "Makes a point-in-time copy of the database while nodes run.")
                {
                    BackupsFolder,
                    StoreOption.Store,
                    Keep,
                    FileOption.Settings,
                    WithoutFiles,
                },
                BackUpAsync
            ),
            WithAction(
                new("verify", "Reads a whole backup; exits with 1 if it is damaged or lacks files.") { OneBackup },
                VerifyAsync
            ),
            WithAction(
                new(
                    "restore",
                    "Restores a backup to a new database. A SQLite backup can also be restored to PostgreSQL."
                )
                {
                    OneBackup,
                    StoreOption.Store,
                    FileOption.Settings,
                    Adopt,
                    Newest,
                },
                RestoreAsync
            ),
        ];

    private static async Task<int> BackUpAsync(ParseResult parseResult)
    {
        if (parseResult.GetValue(Keep) is < 1)
            throw new RejectionException($"--keep is {parseResult.GetValue(Keep)}; give 1 or more.");
        var backups = new BackupDirectory(parseResult.GetRequiredValue(BackupsFolder));
        var store = StoreOption.GetAddress(parseResult);
        using var connections = store.Postgres;
        using var files = parseResult.GetValue(WithoutFiles) ? null : FileOption.Open(parseResult, store);
        var tally = new FileProgress();
        var folder = new BackupFolder(store, parseResult.GetRequiredValue(BackupsFolder));
        Backup? backup = null;
        string? vanishedNote = null;
        List<SparedBackup> spared = [];
        List<string> retirementNotes = [];
        const string NextStep =
            "The backups to keep are intact. Run it again, which also deletes the remains of the other backups.";
        await new LongOperation(parseResult, tally, NextStep) { HasBegun = () => tally.HasBegun }
            .RunAsync(async cancel =>
            {
                var wasEmpty = backups.IsEmpty;
                backup = await new NewBackup(store, backups) { Files = files, Progress = tally }
                    .MakeAsync(DateTimeOffset.UtcNow, cancel)
                    .ConfigureAwait(false);
                // If the folder had no backups although the database records earlier ones there, warn that they have
                // vanished.
                if (wasEmpty && backups.All.Count() == 1 && backup.Manifest.Rows.ContainsKey(BackupFolder.Table))
                {
                    await using var db = await store.OpenAsync(SessionKind.Bulk).ConfigureAwait(false);
                    vanishedNote = await folder.VanishedWarningAsync(db, isForNode: false).ConfigureAwait(false);
                }

                // A retirement warning names a file store that this database must no longer change. If there is such a
                // warning, no older backup is deleted, and the exit code is 1.
                if (backup.Manifest.Files is not null)
                    retirementNotes = await new FileInventory(files!).RetirementWarningsAsync().ConfigureAwait(false);
                tally.Begin($"deleting the backups before {backup.Folder}, which is complete");
                if (parseResult.GetValue(Keep) is { } count && !backup.Manifest.IsStale && retirementNotes.Count == 0)
                    spared = await BackupPruning.PruneAsync(backups, count, backup, store).ConfigureAwait(false);
            })
            .ConfigureAwait(false);

        // Record the backup in the database, so that the control centre can show it. This fails if the database is
        // read-only. The failure is ignored here, because writing the audit entry below then fails too, and that is
        // reported.
        await folder.RecordAsync(backup!).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var auditError = await ToolAudit.WriteAsync(parseResult, $"backup to {backup!.Folder}").ConfigureAwait(false);
        List<string?> notes =
        [
            .. spared.Select(old => $"kept: {old.Folder}, because {old.Reason}"),
            .. retirementNotes,
            .. tally.Notes,
            .. backups.Warnings,
            .. backups.FutureDateWarnings(backup.Manifest.MadeAt),
            vanishedNote,
            parseResult.GetValue(Keep) is null ? null : backups.OtherOriginsNote(backup),
            backup.OtherSchemas,
        ];
        var outcome = new Outcome(tally)
        {
            AuditError = auditError,
            Notes = [.. notes.OfType<string>()],
            IncompleteAdvice = $"The backup lacks these files. {FileInventory.PutBackAdvice}",
        };
        var exitCode = Report(parseResult, "made", backup, outcome);
        return retirementNotes.Count > 0 ? 1 : exitCode;
    }

    private static async Task<int> VerifyAsync(ParseResult parseResult)
    {
        try
        {
            var backup = Backup.Open(parseResult.GetRequiredValue(OneBackup));
            await backup.VerifyAsync(default).ConfigureAwait(false);
            return Report(
                parseResult,
                "sound",
                backup,
                new Outcome(new FileProgress())
                {
                    LacksFiles = backup.Manifest.MissingFiles > 0,
                    IncompleteAdvice = "It can be restored, but lacks those files. An older backup may have them.",
                }
            );
        }
        catch (BackupException failure) when (failure is not MissingProgramException)
        {
            Output
                .For(parseResult)
                .Show(new JsonObject { ["sound"] = false, ["reason"] = failure.Message }, printer =>
                    printer.Line(failure.Message)
                );
            return 1;
        }
    }

    private static async Task<int> RestoreAsync(ParseResult parseResult)
    {
        var folder = parseResult.GetRequiredValue(OneBackup);
        var backup = parseResult.GetValue(Newest)
            ? NewestBackup.Find(folder, DateTimeOffset.UtcNow)
            : Backup.Open(folder);
        var store = StoreOption.GetAddress(parseResult);
        using var connections = store.Postgres;
        using var files = FileOption.Open(parseResult, store);
        var restore = new Restore(backup, store, ClusterSchema.All)
        {
            Files = new FileRestore(backup, files, parseResult.GetValue(Adopt)),
        };
        IReadOnlyList<string> leftOut = [];
        await new LongOperation(
            parseResult,
            restore.Progress,
            "Do not start a node yet. Run restore again: it resumes where it stopped."
        )
        {
            HasBegun = () => restore.AreTablesRestored,
        }
            .RunAsync(async cancel => leftOut = await restore.RunAsync(cancel).ConfigureAwait(false))
            .ConfigureAwait(false);

        await ReportRestoredFilesAsync(parseResult, restore).ConfigureAwait(false);
        if (files.Stores.Preferred is GuardedFileStore other && restore.Files!.HasFilesInDatabase)
        {
            await parseResult
                .InvocationConfiguration.Error.WriteLineAsync(
                    "the files that were in the database stay there. "
                        + $"Once nodes run, move them with: actorcluster files move --to {other.Name}"
                )
                .ConfigureAwait(false);
        }

        var auditError = await ToolAudit
            .WriteAsync(parseResult, $"restore of {backup.Manifest.MadeAt:u} from {backup.Folder}")
            .ConfigureAwait(false);
        var exitCode = Report(
            parseResult,
            "restored",
            backup,
            new Outcome(restore.Progress)
            {
                LeftOut = leftOut,
                Notes = restore.Warnings,
                LacksFiles = backup.Manifest.BrokenFiles > 0,
                AuditError = auditError,
                IncompleteAdvice = $"Nodes can start, but lack these files. {FileInventory.PutBackAdvice}",
            }
        );
        return restore.Files!.HasAdoptionFailed ? 1 : exitCode;
    }

    /// <summary>Prints what the restore did with the uploaded files, and what the operator still has to do.</summary>
    private static async Task ReportRestoredFilesAsync(ParseResult parseResult, Restore restore)
    {
        var error = parseResult.InvocationConfiguration.Error;
        if (parseResult.GetValue(Adopt))
        {
            var advice =
                restore.Progress.Skipped == 0
                    ? "To find damaged files, run check --contents on the restored database. "
                        + "To delete what was uploaded after the backup, run: actorcluster files prune"
                    : "If the files were moved to another file store after the backup, "
                        + "run put-back with their new store too, or restore a later backup";
            await error
                .WriteLineAsync(
                    $"the backup's objects are adopted, and {restore.Progress.Files:N0} missing files were put back. "
                        + advice
                )
                .ConfigureAwait(false);
        }

        foreach (var reason in restore.Files!.AdoptionWarnings)
            await error.WriteLineAsync(Output.Sanitize(reason)).ConfigureAwait(false);
        if (restore.Files.Target is { } target)
        {
            await error.WriteLineAsync($"the backup's files went to: {target.Name}").ConfigureAwait(false);
            await error
                .WriteLineAsync(
                    "the original cluster's folder or S3 prefix is unchanged, and erasures will not delete from it. "
                        + "If this is a rehearsal, or if that store is lost, there is nothing to do. "
                        + "Only if the original cluster is gone for good, "
                        + "delete its store once no node has it in its settings and no file is missing; "
                        + "or, to keep it for new files, run files adopt and files prune"
                )
                .ConfigureAwait(false);
        }

        foreach (var store in restore.Files.CopiedApplicationStores)
        {
            var advice =
                $"the application's store '{store}' keeps its old objects, "
                + "and those that were uploaded after the backup cannot be found and deleted. "
                + "Start the nodes with an empty one, and delete the old store once no file is missing. "
                + "Then run: actorcluster files adopt. "
                + $"If the nodes no longer have such a store, then also run: actorcluster files forget {store}";
            await error.WriteLineAsync(Output.Sanitize(advice)).ConfigureAwait(false);
        }

        if (restore.Files.UnneededStoreError is { } failure)
            await error
                .WriteLineAsync(
                    $"the restore does not need this file store, but the nodes will: {Output.Sanitize(failure)}"
                )
                .ConfigureAwait(false);
        if (restore.Files.Borrowed is > 0 and var count)
            await error
                .WriteLineAsync($"{count:N0} files are not in the backup, and are read from their previous stores")
                .ConfigureAwait(false);
    }

    /// <summary>
    /// Prints the result of a verb. <paramref name="status"/> is <c>made</c>, <c>sound</c> or <c>restored</c>, and
    /// serves as the key in the JSON and as the label in the text.
    /// </summary>
    /// <returns>
    /// The exit code. It is 1 if the backup lacks files, lacks events that an earlier backup has, or was made from a
    /// standby whose data may be outdated. Otherwise it is 0.
    /// </returns>
    private static int Report(ParseResult parseResult, string status, Backup backup, Outcome outcome)
    {
        var leftOut = outcome.LeftOut;
        var auditError = outcome.AuditError;
        var events = backup.Manifest.Rows.GetValueOrDefault(JournalSchema.Journal);
        var madeAt = backup.Manifest.MadeAt;
        var json = new JsonObject
        {
            [status] = true,
            ["backup"] = backup.Folder,
            ["madeAt"] = madeAt,
            ["journalRows"] = events,
            ["leftOut"] = Output.List(leftOut),
        };
        if (backup.Manifest.Files is { } files)
            json["files"] = new JsonObject { ["copied"] = files.Count, ["lost"] = files.Lost };
        if (backup.Manifest.BrokenFiles > 0)
            json["brokenFiles"] = backup.Manifest.BrokenFiles;
        if (backup.Manifest.MissingFiles > 0)
            json["missingFiles"] = backup.Manifest.MissingFiles;
        if (auditError is not null)
            json["notAudited"] = auditError;
        if (outcome.Tally.Skipped > 0)
            json["problems"] = Output.List(outcome.Tally.Problems);
        // If the database has lost events, look for an older backup that still has them.
        var backupWithLostEvents =
            backup.Manifest.LostEvents == 0
                ? null
                : new BackupDirectory(Path.Combine(backup.Folder, "..")).WithMoreEventsThan(backup);
        List<string> notes = [.. outcome.Notes];
        if (backup.Manifest.LostEvents > 0)
            notes.Add(backup.LostEventsNote(backupWithLostEvents));
        if (backup.Manifest.IsStale)
            notes.Add(StaleStandbyNote);
        if (backup.Manifest.LostEvents > 0)
            json["lostEvents"] = backup.Manifest.LostEvents;
        if (notes.Count > 0)
            json["notes"] = Output.List(notes);
        Output
            .For(parseResult)
            .Show(json, printer =>
            {
                printer.Line($"{status}: {backup.Folder}, with {Output.Count(events, "event")} up to {madeAt:u}");
                if (backup.Manifest.Files is { } copies)
                    printer.Line(
                        $"files outside the database: {copies.Count:N0}, "
                            + $"and {copies.Lost:N0} that were lost or unreadable"
                    );
                else if (backup.Manifest.LeavesFilesOut)
                    printer.Line("files outside the database: left out");
                if (backup.Manifest.BrokenFiles is > 0 and var broken)
                    printer.Line($"files in the database that were lost or damaged: {broken:N0}");
                if (auditError is not null)
                    printer.Line($"not in the audit log: {auditError}");
                if (leftOut.Count > 0)
                    printer.Line($"left out, since they are not the cluster's tables: {string.Join(", ", leftOut)}");
                foreach (var note in notes)
                    printer.Line(note);
                printer.Problems(outcome.Tally);
                if (!outcome.IsComplete)
                    printer.Line(outcome.IncompleteAdvice);
            });
        return outcome.IsComplete && backupWithLostEvents is null && !backup.Manifest.IsStale ? 0 : 1;
    }

    /// <summary>Sets a verb's action, and turns its storage failures into a one-line rejection.</summary>
    private static Command WithAction(Command verb, Func<ParseResult, Task<int>> run)
    {
        verb.SetAction(
            async (parseResult, _) =>
            {
                try
                {
                    return await run(parseResult).ConfigureAwait(false);
                }
                catch (Exception cause) when (LongOperation.IsFailure(cause))
                {
                    throw new RejectionException($"{verb.Name}: {StoreErrors.DescribeWithCauses(cause)}");
                }
            }
        );
        return verb;
    }

    /// <summary>The information that a verb reports in addition to the backup's manifest.</summary>
    private sealed record Outcome(FileProgress Tally)
    {
        /// <summary>The tables in the backup that were not restored, because they are not the cluster's own.</summary>
        public IReadOnlyList<string> LeftOut { get; init; } = [];

        public IReadOnlyList<string> Notes { get; init; } = [];

        /// <summary>The reason why the audit log entry could not be written, or null.</summary>
        public string? AuditError { get; init; }

        /// <summary>The advice to print unless <see cref="IsComplete"/> is true.</summary>
        public string IncompleteAdvice { get; init; } = "";

        public bool LacksFiles { get; init; }

        public bool IsComplete => Tally.Skipped == 0 && !LacksFiles;
    }
}
