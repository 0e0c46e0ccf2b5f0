using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Backups;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>Makes, verifies and restores backups.</summary>
internal static class BackupVerbs
{
    private static readonly Argument<string> Shelf = new("FOLDER") { Description = "Gets a folder for each backup, called by its time." };
    private static readonly Argument<string> One = new("BACKUP") { Description = "The folder of one backup." };
    private static readonly Option<int?> Keep = new("--keep") { Description = "Afterwards delete all but so many backups of this store." };
    private static readonly Option<bool> WithoutFiles =
        new("--without-files") { Description = "Leave out the files that are outside the database." };

    public static IEnumerable<Command> Make() =>
    [
        With(new("backup", "Makes a point-in-time copy of the database while nodes run.")
        {
            Shelf, StoreOption.Store, Keep, FileOption.Settings, WithoutFiles,
        }, BackUpAsync),
        With(new("verify", "Reads a whole backup; exits with 1 if it is not sound.") { One }, VerifyAsync),
        With(new("restore", "Restores a backup to a new database. A SQLite backup can also be restored to PostgreSQL.")
        {
            One, StoreOption.Store, FileOption.Settings,
        }, RestoreAsync),
    ];

    private static async Task<int> BackUpAsync(ParseResult given)
    {
        if (given.GetValue(Keep) is < 1) throw new RefusalException($"--keep is {given.GetValue(Keep)}; give 1 or more.");
        var shelf = new BackupShelf(given.GetRequiredValue(Shelf));
        var store = StoreOption.AddressOf(given);
        using var files = given.GetValue(WithoutFiles) ? null : FileOption.Open(given, store);
        var made = await Backup.MakeAsync(store, shelf, DateTimeOffset.UtcNow, default, files).ConfigureAwait(false);
        if (given.GetValue(Keep) is { } count) shelf.Keep(count, made);
        // For the control centre. The audit below reports a database that takes no writes.
        await new BackupFolder(StoreOption.AddressOf(given), given.GetRequiredValue(Shelf)).NoteAsync(made).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Told(given, "made", made, [], await AuditAsync(given, $"backup to {made.Folder}").ConfigureAwait(false));
    }

    private static async Task<int> VerifyAsync(ParseResult given)
    {
        try
        {
            var backup = Backup.At(given.GetRequiredValue(One));
            await backup.VerifyAsync(default).ConfigureAwait(false);
            return Told(given, "sound", backup, []);
        }
        catch (BackupException fault)
        {
            Output.Of(given).Show(new JsonObject { ["sound"] = false, ["reason"] = fault.Message }, people => people.Line(fault.Message));
            return 1;
        }
    }

    private static async Task<int> RestoreAsync(ParseResult given)
    {
        var backup = Backup.At(given.GetRequiredValue(One));
        var store = StoreOption.AddressOf(given);
        using var files = FileOption.Open(given, store);
        var leftOut = await Restore.RunAsync(backup, store, ClusterSchema.All, default, files).ConfigureAwait(false);
        if (backup.Manifest.Format >= Manifest.WithFileStores) await TellOfFilesAsync(given, backup, files).ConfigureAwait(false);
        return Told(given, "restored", backup, leftOut, await AuditAsync(given, $"restore of {backup.Manifest.MadeAt:u} from {backup.Folder}").ConfigureAwait(false));
    }

    private static async Task TellOfFilesAsync(ParseResult given, Backup backup, FileContents files)
    {
        var error = given.InvocationConfiguration.Error;
        if (backup.Manifest.Files is not null)
            await error.WriteLineAsync($"the backup's files went to: {files.Stores.Preferred.Name}").ConfigureAwait(false);
        if ((await new FileInventory(files).UseAsync().ConfigureAwait(false)).Sum(use => use.Borrowed) is > 0 and var count)
            await error.WriteLineAsync($"{count:N0} files are not in the backup, and are read from their former stores")
                .ConfigureAwait(false);
    }

    /// <returns>Why it is not in the audit log; null where it is. A store that can only be read must still be saved.</returns>
    private static async Task<string?> AuditAsync(ParseResult given, string what)
    {
        await using var line = new StoreLine(StoreOption.AddressOf(given));
        try { await line.TransactAsync(db => new AuditTable(line.Store, db).WriteAsync(Guid.CreateVersion7(), $"tool of {NodeCall.Who}", "the database", what, "done.")).ConfigureAwait(false); }
        catch (StoreUnavailableException away) { return away.Message; }
        return null;
    }

    private static int Told(ParseResult given, string what, Backup backup, IReadOnlyList<string> leftOut, string? notAudited = null)
    {
        var (events, at) = (backup.Manifest.Rows.GetValueOrDefault(JournalSchema.Journal), backup.Manifest.MadeAt);
        var json = new JsonObject { [what] = true, ["backup"] = backup.Folder, ["madeAt"] = at, ["journalRows"] = events, ["leftOut"] = Output.List(leftOut) };
        if (backup.Manifest.Files is { } files) json["files"] = new JsonObject { ["copied"] = files.Count, ["lost"] = files.Lost };
        if (notAudited is not null) json["notAudited"] = notAudited;
        Output.Of(given).Show(json, people =>
        {
            people.Line($"{what}: {backup.Folder}, with {events:N0} events up to {at:u}");
            if (backup.Manifest.Files is { } copies)
                people.Line($"files outside the database: {copies.Count:N0}, and {copies.Lost:N0} that were lost");
            if (notAudited is not null) people.Line($"not in the audit log: {notAudited}");
            if (leftOut.Count > 0) people.Line($"left out, since they are not this engine's: {string.Join(", ", leftOut)}");
        });
        return 0;
    }

    private static Command With(Command verb, Func<ParseResult, Task<int>> run)
    {
        verb.SetAction(async (given, _) =>
        {
            try { return await run(given).ConfigureAwait(false); }
            catch (Exception cause) when (cause is BackupException || StoreUnavailableException.IsCause(cause))
            {
                throw new RefusalException($"{verb.Name}: {StoreErrors.WithCauses(cause)}");
            }
        });
        return verb;
    }
}
