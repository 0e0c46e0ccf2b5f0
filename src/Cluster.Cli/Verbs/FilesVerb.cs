using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>Shows where uploaded files are, and moves them between stores.</summary>
internal static class FilesVerb
{
    private const string Resume = "Run it again: it goes on where it stopped.";

    private static readonly Option<string> s_to = new("--to") { Description = "database, folder or s3.", Required = true };
    private static readonly Option<bool> s_yes = new("--yes") { Description = "Confirms it." };
    private static readonly Option<bool> s_despiteLost = new("--despite-lost-files") { Description = "Prunes although files are lost." };
    private static readonly Option<string[]> s_replaceChanged = new("--replace-changed")
    {
        Description = $"Also replaces this file from before 0.4.0, which differs from its backup; or {FilePutBack.All}. May be repeated.",
        HelpName = "ID",
    };
    private static readonly Argument<string> s_store = new("STORE") { Description = "folder or s3." };
    private static readonly Argument<string?> s_backups = new("FOLDER")
    {
        Description = "One backup, or the folder that has all. Without it, only the stores are searched.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    public static Command Make()
    {
        var verb = With(new("files", "Shows how many uploaded files each store has.") { FileOption.Settings }, ShowAsync);
        verb.Add(With(new("move", "Moves all files to one store while nodes run. Run it again to resume.") { s_to }, MoveAsync));
        verb.Add(
            With(new("adopt", "Lets this cluster delete the files of the one that it was moved or copied from.") { s_yes }, AdoptAsync));
        verb.Add(With(new("forget", "Gives up a store that is gone for good, with all its files.") { s_store, s_yes }, ForgetAsync));
        verb.Add(With(
            new("put-back", "Gets lost and damaged files from backups, while nodes run.") { s_backups, s_replaceChanged },
            PutBackAsync));
        verb.Add(With(new("prune", "Deletes the objects that the database does not know.") { s_yes, s_despiteLost }, PruneAsync));
        return verb;
    }

    private static async Task<int> ShowAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var inventory = new FileInventory(contents);
        var lost = await inventory.WithoutContentAsync().CountAsync(cancel).ConfigureAwait(false);
        var stores = Output.List((await inventory.UseAsync().ConfigureAwait(false)).Select(use => new JsonObject
        {
            ["store"] = use.Store,
            ["files"] = use.Files,
            ["bytes"] = use.Bytes,
            ["borrowed"] = use.Borrowed,
            ["leftovers"] = use.Leftovers,
            ["lost"] = use.Store == DatabaseFileStore.Called && lost > 0 ? lost : null,
        }));
        Output.Of(given).ShowTables(new JsonObject { ["stores"] = stores });
        return 0;
    }

    private static async Task<int> AdoptAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        if (!given.GetValue(s_yes))
            throw new RefusalException("this cluster would delete files that the other one may still need. Confirm with --yes.");
        await contents.Owners.AdoptAllAsync().ConfigureAwait(false);
        return await ShowAsync(given, contents, cancel).ConfigureAwait(false);
    }

    private static async Task<int> ForgetAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var name = given.GetRequiredValue(s_store).Trim();
        var use = (await new FileInventory(contents).UseAsync().ConfigureAwait(false))
            .Find(store => store.Store != DatabaseFileStore.Called && store.Store.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new RefusalException($"no store outside the database is called '{name}' and has files. See: actorcluster files");
        var fault = await FaultOfAsync(contents, use.Store).ConfigureAwait(false);
        if (!given.GetValue(s_yes))
        {
            throw new RefusalException(
                $"{use.Files:N0} files would be lost, and nothing in {use.Store} is deleted. "
                + $"{fault ?? "That store answers, so it is not gone: move its files instead."} Confirm with --yes.");
        }

        await contents.Sweeper.ForgetStoreAsync(use.Store).ConfigureAwait(false);
        if (fault is null)
        {
            await given.InvocationConfiguration.Error.WriteLineAsync(
                "The store still answers. If this was a mistake, get its files again by: actorcluster files put-back")
                .ConfigureAwait(false);
        }

        return await ShowAsync(given, contents, cancel).ConfigureAwait(false);
    }

    /// <summary>Null if the store works.</summary>
    private static async Task<string?> FaultOfAsync(FileContents contents, string store)
    {
        try
        {
            await ((GuardedFileStore)contents.Stores.Named(store)).ProbeAsync().ConfigureAwait(false);
            return null;
        }
        catch (HostException cause)
        {
            return cause.Message;
        }
    }

    private static async Task<int> MoveAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var target = contents.Stores.Named(given.GetRequiredValue(s_to).Trim());
        if (target is GuardedFileStore other)
        {
            if (await StoreOption.ReadAsync(contents.Tables.Store, OlderNodeAsync).ConfigureAwait(false) is { } node)
                throw new RefusalException($"{node} runs a version that reads files only from the database. Update it first.");
            await other.ProbeAsync().ConfigureAwait(false);
        }

        await using var alone = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = LongWork.TallyThatNamesAll(given);
        await new LongWork(given, tally, Resume).RunAsync(new FileMove(contents, target, tally).RunAsync).ConfigureAwait(false);
        return Told(
            given, tally, new JsonObject { ["moved"] = tally.Files, ["bytes"] = tally.Bytes, ["unread"] = tally.Skipped },
            $"moved to {target.Name}", $"files could not be read, and stay where they are. Run it again. {FileInventory.PutBackAdvice}");
    }

    private static async Task<int> PutBackAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var backups = given.GetValue(s_backups) is { } folder ? await BackupsInAsync(given, folder).ConfigureAwait(false) : [];
        await using var alone = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = LongWork.TallyThatNamesAll(given);
        var replaceable = (given.GetValue(s_replaceChanged) ?? []).Select(id => id.Trim()).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var putBack = new FilePutBack(contents, backups, tally) { Replaceable = replaceable };
        await new LongWork(given, tally, Resume).RunAsync(putBack.RunAsync).ConfigureAwait(false);
        return Told(
            given, tally, new JsonObject { ["putBack"] = tally.Files, ["bytes"] = tally.Bytes, ["lost"] = tally.Skipped },
            "put back", "files are not put back.");
    }

    private static async Task<List<Backup>> BackupsInAsync(ParseResult given, string folder)
    {
        if (File.Exists(Path.Combine(folder, Manifest.Name)) || Manifest.IsDenied(folder)) return [Backup.At(folder)];
        var shelf = new BackupShelf(folder);
        foreach (var warning in shelf.Warnings)
            await given.InvocationConfiguration.Error.WriteLineAsync(Output.Plain(warning)).ConfigureAwait(false);
        return shelf.All.ToList() is [_, ..] backups ? backups : throw new RefusalException(
            $"{folder} has no backup. Name one backup or the folder that has all, or name none to search only the stores.");
    }

    private static async Task<int> PruneAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        if (contents.Stores.Others.Count == 0) throw new RefusalException("name the store, as in --files Folder=/mnt/chat.");
        if (await contents.Owners.HasForeignAsync().ConfigureAwait(false))
        {
            throw new RefusalException(
                "this database is a copy or a restore, so this could delete the original's files. If that cluster is gone for good, "
                + "first run: actorcluster files adopt");
        }

        var tally = new FileTally();
        var isConfirmed = given.GetValue(s_yes);
        tally.Begin("looking for objects that the database does not know");
        await new LongWork(given, tally, Resume) { HasBegun = () => isConfirmed }.RunAsync(async stop =>
        {
            if (!given.GetValue(s_despiteLost)) await RejectIfLostAsync(contents, stop).ConfigureAwait(false);
            foreach (var store in contents.Stores.Others)
            {
                await foreach (var key in contents.Strays.InAsync(store, stop).ConfigureAwait(false))
                {
                    try
                    {
                        if (isConfirmed) await store.DeleteAsync(key, stop).ConfigureAwait(false);
                        tally.Count(bytes: 0);
                    }
                    catch (HostException cause) when (cause.IsOfOneObject)
                    {
                        tally.Skip(cause.Message);
                    }
                }
            }
        }).ConfigureAwait(false);
        if (!isConfirmed && tally.Files > 0)
        {
            throw new RefusalException(
                $"{tally.Files:N0} objects would be deleted for good. No other cluster may use these stores. Confirm with --yes.");
        }

        return Told(given, tally, new JsonObject { ["pruned"] = tally.Files, ["left"] = tally.Skipped }, "pruned", "objects are left.");
    }

    /// <summary>A move gives an object a new key. So after a restore from before it, an unknown object may be a file's only copy.</summary>
    private static async Task RejectIfLostAsync(FileContents contents, CancellationToken cancel)
    {
        await foreach (var file in new FileInventory(contents).AllAsync().ConfigureAwait(false))
        {
            if (await contents.CheckAsync(file, cancel).ConfigureAwait(false) is not { } problem) continue;
            throw new RefusalException(
                $"{problem} If it was moved after the last restore's backup, an unknown object is its only copy. Run put-back with "
                + "all stores, or restore a later backup; to give them up, add --despite-lost-files.");
        }
    }

    /// <returns>1 if files were skipped.</returns>
    private static int Told(ParseResult given, FileTally tally, JsonObject json, string done, string ofSkipped)
    {
        if (tally.Skipped > 0) json["problems"] = Output.List(tally.Problems);
        Output.Of(given).Show(json, people =>
        {
            people.Line($"{done}: {tally.Files:N0} files{(json.ContainsKey("bytes") ? $", {ByteSize.Describe(tally.Bytes)}" : "")}");
            people.Problems(tally);
            if (tally.Skipped > 0) people.Line($"{tally.Skipped:N0} {ofSkipped}");
        });
        return tally.Skipped == 0 ? 0 : 1;
    }

    private static async Task<string?> OlderNodeAsync(StoreView store)
    {
        foreach (var member in await store.RowsAsync("id, name, roles", "ac_life", "WHERE state <> 'Out'").ConfigureAwait(false))
        {
            if (!CommaList.Split($"{member!["roles"]}").Contains(FileStores.Capability)
                && await MembershipTable.IsRunningAsync(store.Db, store.Address, (long)member["id"]!).ConfigureAwait(false))
            {
                return $"{member["name"]}";
            }
        }

        return null;
    }

    private static async Task AuditAsync(ParseResult given, string outcome)
    {
        var what = given.CommandResult.Command.Name switch
        {
            "move" => $"move --to {given.GetValue(s_to)}",
            "forget" => $"forget {given.GetValue(s_store)}",
            "put-back" => $"put-back {given.GetValue(s_backups)}".TrimEnd(),
            "adopt" => "adopt",
            "prune" when given.GetValue(s_yes) => "prune",
            _ => null, // It has only read.
        };
        if (what is not null && await ToolAudit.WriteAsync(given, $"files {what}", outcome).ConfigureAwait(false) is { } why)
            await given.InvocationConfiguration.Error.WriteLineAsync($"not in the audit log: {Output.Plain(why)}").ConfigureAwait(false);
    }

    private static Command With(Command verb, Func<ParseResult, FileContents, CancellationToken, Task<int>> run)
    {
        verb.Add(StoreOption.Store);
        verb.SetAction(async (given, cancel) =>
        {
            var store = StoreOption.AddressOf(given);
            using var connections = store.Postgres;
            await FileOption.ExpectTablesAsync(store).ConfigureAwait(false);
            using var contents = FileOption.Open(given, store);
            try
            {
                if (await contents.Owners.IsSecretUnknownAsync().ConfigureAwait(false))
                    throw new RefusalException("no node of this database has used the secret in Cluster__Secret. Correct or unset it.");
                var code = await run(given, contents, cancel).ConfigureAwait(false);
                await AuditAsync(given, code == 0 ? "done." : "done, but for some files.").ConfigureAwait(false);
                return code;
            }
            catch (UnfinishedException)
            {
                await AuditAsync(given, "not finished.").ConfigureAwait(false);
                throw;
            }
            catch (Exception cause) when (cause is BackupException || StoreUnavailableException.IsCause(cause))
            {
                throw new RefusalException($"{verb.Name}: {cause.Message}");
            }
        });
        return verb;
    }
}
