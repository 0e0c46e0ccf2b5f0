using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Background;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Membership;
using static ActorCluster.Cli.Verbs.FileVerbSupport;

namespace ActorCluster.Cli.Verbs;

/// <summary>Shows where uploaded files are, and moves them between stores.</summary>
internal static class FilesVerb
{
    private static readonly Option<string> s_to = new("--to")
    {
        Description = "database, folder or s3.",
        Required = true,
    };
    private static readonly Argument<string> s_store = new("STORE") { Description = "folder or s3." };

    public static Command Make()
    {
        var verb = With(
            new("files", "Shows how many uploaded files each store has.") { FileOption.Settings },
            ShowAsync
        );
        verb.Add(
            With(
                new("move", "Moves all files to one store while nodes run. Run it again to resume.") { s_to },
                MoveAsync,
                given => $"move --to {given.GetValue(s_to)}"
            )
        );
        verb.Add(
            With(
                new("adopt", "Lets this cluster delete the files of the one that it was moved or copied from.") { Yes },
                AdoptAsync,
                _ => "adopt"
            )
        );
        verb.Add(
            With(
                new("forget", "Gives up a store that is gone for good, with all its files.") { s_store, Yes },
                ForgetAsync,
                given => $"forget {given.GetValue(s_store)}"
            )
        );
        foreach (var repair in FileRepairVerbs.Make())
            verb.Add(repair);
        return verb;
    }

    private static async Task<int> ShowAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var inventory = new FileInventory(contents);
        var lost = await inventory
            .WithoutContentAsync()
            .CountAsync(file => !file.IsGivenUp, cancel)
            .ConfigureAwait(false);
        var givenUp = await (await inventory.GivenUpAsync().ConfigureAwait(false))
            .CountBy(file => file.Store)
            .ToDictionaryAsync(cancellationToken: cancel)
            .ConfigureAwait(false);
        var stores = Output.List(
            (await inventory.UseAsync().ConfigureAwait(false)).Select(use => new JsonObject
            {
                ["store"] = use.Store,
                ["files"] = use.Files,
                ["bytes"] = use.Bytes,
                ["borrowed"] = use.Borrowed,
                ["leftovers"] = use.Leftovers,
                ["lost"] = use.Store == DatabaseFileStore.Called && lost > 0 ? lost : null,
                ["givenUp"] = givenUp.TryGetValue(use.Store, out var count) ? count : null,
            })
        );
        Output.Of(given).ShowTables(new JsonObject { ["stores"] = stores });
        return 0;
    }

    private static async Task<int> AdoptAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        if (!given.GetValue(Yes))
            throw new RefusalException(
                "this cluster would delete files that the other one may still need. Confirm with --yes."
            );
        await contents.Owners.AdoptAllAsync().ConfigureAwait(false);
        var (faults, hasFailed) = await contents.Stores.InheritAsync().ConfigureAwait(false);
        await NoteAsync(given, $"adopted: this cluster deletes the objects of its files from now on. {WarningsLag}")
            .ConfigureAwait(false);
        foreach (var fault in faults)
            await NoteAsync(given, fault).ConfigureAwait(false);
        return Math.Max(await ShowAsync(given, contents, cancel).ConfigureAwait(false), hasFailed ? 1 : 0);
    }

    private static async Task<int> ForgetAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var name = given.GetRequiredValue(s_store).Trim();
        var marked = (await contents.Stores.MarkedAsync().ConfigureAwait(false)).Select(store => new StoreUse(
            store,
            0,
            0,
            0,
            0
        ));
        var use = (await new FileInventory(contents).UseAsync().ConfigureAwait(false))
            .Concat(marked)
            .FirstOrDefault(used =>
                used.Store != DatabaseFileStore.Called && used.Store.Equals(name, StringComparison.OrdinalIgnoreCase)
            )
            ?? throw new RefusalException($"no store outside the database is called '{name}'. See: actorcluster files");
        var fault = await FaultOfAsync(contents, use.Store).ConfigureAwait(false);
        if (!given.GetValue(Yes))
        {
            throw new RefusalException(
                $"{use.Files:N0} files would be lost, and nothing in {use.Store} is deleted. "
                    + $"{fault ?? "That store answers, so it is not gone: move its files instead."} Confirm with --yes."
            );
        }

        await contents.Sweeper.ForgetStoreAsync(use.Store).ConfigureAwait(false);
        if (fault is null)
        {
            await NoteAsync(
                    given,
                    "The store still answers. If this was a mistake, get its files again by: actorcluster files put-back"
                )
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
            if (await NodeWithoutAsync(contents, FileStores.Capability).ConfigureAwait(false) is { } node)
                throw new RefusalException(
                    $"{node} runs a version that reads files only from the database. Update it first."
                );
            await other.ExpectChangeableAsync().ConfigureAwait(false);
        }

        if (await NodeWithoutAsync(contents, TaskPlacement.Capability).ConfigureAwait(false) is { } older)
        {
            await NoteAsync(
                    given,
                    $"{older} runs 0.3.0, which deletes a moved file's former copy after 10 minutes without comparing the new one. "
                        + "Update it first, or make a backup before the move and run check --contents after it."
                )
                .ConfigureAwait(false);
        }

        await using var alone = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = LongWork.TallyThatNamesAll(given);
        await new LongWork(given, tally, Resume)
            .RunAsync(new FileMove(contents, target, tally).RunAsync)
            .ConfigureAwait(false);
        var elsewhere = await new FileInventory(contents).NotInAsync(target).ConfigureAwait(false);
        var json = new JsonObject
        {
            ["moved"] = tally.Files,
            ["bytes"] = tally.Bytes,
            ["unread"] = tally.Skipped,
        };
        var later =
            await elsewhere
                .LongCountAsync(file => file is not { IsGivenUp: true, Store: DatabaseFileStore.Called }, cancel)
                .ConfigureAwait(false)
            - tally.Skipped
            - tally.Unreached;
        if (later > 0)
        {
            json["later"] = later;
            tally.Note(
                $"{later:N0} files have come to another store meanwhile. Set Store={target.Name} on all nodes, and run it again."
            );
        }

        var ofSkipped =
            $"files could not be read, and stay where they are. Run it again. {FileInventory.PutBackAdvice}";
        return Math.Max(Told(given, tally, json, $"moved to {target.Name}", ofSkipped), later > 0 ? 1 : 0);
    }

    private static Task<string?> NodeWithoutAsync(FileContents contents, string capability) =>
        StoreOption.ReadAsync(contents.Tables.Store, store => NodeWithoutAsync(store, capability));

    private static async Task<string?> NodeWithoutAsync(StoreView store, string capability)
    {
        foreach (
            var member in await store
                .RowsAsync("id, name, roles", "ac_life", "WHERE state <> 'Out'")
                .ConfigureAwait(false)
        )
        {
            if (
                !CommaList.Split($"{member!["roles"]}").Contains(capability)
                && await MembershipTable
                    .IsRunningAsync(store.Db, store.Address, (long)member["id"]!)
                    .ConfigureAwait(false)
            )
            {
                return $"{member["name"]}";
            }
        }

        return null;
    }
}
