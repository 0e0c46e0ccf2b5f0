using System.CommandLine;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Entities;
using ActorCluster.Files;
using static ActorCluster.Cli.Verbs.FileVerb;

namespace ActorCluster.Cli.Verbs;

/// <summary>The verbs of <c>files</c> for files without a content, and for objects without a file.</summary>
internal static class FileRepairVerbs
{
    private static readonly Option<bool> s_despiteEarlier =
        new("--despite-earlier-use") { Description = "Prunes although the store had objects before this database used it." };
    private static readonly Option<bool> s_despiteLost = new("--despite-lost-files") { Description = "Prunes although files are lost." };
    private static readonly Option<string[]> s_replaceChanged = new("--replace-changed")
    {
        Description = $"Also replaces this file from before 0.4.0, which differs from its backup; or {FilePutBack.All}. May be repeated.",
        HelpName = "ID",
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
            new("put-back", "Gets lost and damaged files from backups, while nodes run.") { s_backups, s_replaceChanged }, PutBackAsync,
            given => $"put-back {given.GetValue(s_backups)}".TrimEnd()),
        With(
            new("give-up", "Deletes files that stay lost or damaged, and leaves their messages.") { s_ids, Yes }, GiveUpAsync,
            given => given.GetValue(Yes) ? $"give-up {string.Join(' ', given.GetRequiredValue(s_ids).Take(10))}" : null),
        With(
            new("prune", "Deletes the objects that the database does not know.") { Yes, s_despiteLost, s_despiteEarlier }, PruneAsync,
            given => given.GetValue(Yes) ? "prune" : null),
    ];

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
        foreach (var warning in shelf.Warnings) await NoteAsync(given, warning).ConfigureAwait(false);
        return shelf.All.ToList() is [_, ..] backups ? backups : throw new RefusalException(
            $"{folder} has no backup. Name one backup or the folder that has all, or name none to search only the stores.");
    }

    private static async Task<int> GiveUpAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var ids = given.GetRequiredValue(s_ids).Select(id => id.Trim().ToLowerInvariant()).Distinct().ToList();
        await using var alone = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var (tally, lost) = (new FileTally(), new List<StoredFile>());
        await new LongWork(given, tally, Resume) { HasBegun = () => tally.Files > 0 }.RunAsync(async stop =>
        {
            tally.Begin("looking for lost files");
            lost = await LostAmongAsync(contents, ids, stop).ToListAsync(stop).ConfigureAwait(false);
            foreach (var file in lost.Where(_ => given.GetValue(Yes)))
            {
                await contents.Sweeper.GiveUpAsync(file.Id).ConfigureAwait(false);
                tally.Count(file.Bytes);
            }
        }).ConfigureAwait(false);
        if (lost.Count > tally.Files)
        {
            throw new RefusalException(
                $"{lost.Count:N0} files would be deleted for good, and put-back could not bring them back. If users can still download "
                + "them, the tool has another store than the nodes. Confirm with --yes.");
        }

        return Told(given, tally, new JsonObject { ["givenUp"] = tally.Files }, "given up", "");
    }

    /// <summary>All are only those whose loss the database itself shows, since the tool may have an old copy of a store.</summary>
    private static async IAsyncEnumerable<StoredFile> LostAmongAsync(
        FileContents contents, List<string> ids, [EnumeratorCancellation] CancellationToken cancel)
    {
        var inventory = new FileInventory(contents);
        if (ids.Contains(FilePutBack.All)) ids = await inventory.WithoutContentAsync().ToListAsync(cancel).ConfigureAwait(false);
        foreach (var id in ids)
        {
            var file = await inventory.FindAsync(id).ConfigureAwait(false)
                ?? throw new RefusalException($"there is no file '{id}'. To list the lost ones, run: actorcluster check --contents");
            if (await contents.CompareAsync(file, cancel).ConfigureAwait(false) is var problem && !file.IsLoss(problem))
                throw new RefusalException(problem is null ? $"the file {id} is sound." : $"{problem} It may be sound: remove that cause.");
            if (await new FileDownloads(contents).HasSoundFormerCopyAsync(file, cancel).ConfigureAwait(false))
                throw new RefusalException($"the file {id} has a sound copy from before a move. Run: actorcluster files put-back");
            yield return file;
        }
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

        foreach (var store in contents.Stores.Others)
        {
            if (await store.RetirementAsync().ConfigureAwait(false) is { } retired) throw new RefusalException(retired);
        }

        var used = await contents.Stores.Others.ToAsyncEnumerable()
            .Where(async (store, _) => StoreMarker.IsOfUsedStore(await store.RecordedMarkerAsync().ConfigureAwait(false)))
            .ToListAsync(cancel).ConfigureAwait(false);
        if (used is [var first, ..] && !given.GetValue(s_despiteEarlier)) throw new RefusalException(StrayObjects.OfEarlierUse(first.Name));
        var tally = new FileTally();
        var isConfirmed = given.GetValue(Yes);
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

            // A new marker no longer tells of the earlier use.
            foreach (var store in used.Where(_ => isConfirmed && tally.Skipped == 0))
                await (await store.BeginMarkingAsync().ConfigureAwait(false))().ConfigureAwait(false);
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
}
