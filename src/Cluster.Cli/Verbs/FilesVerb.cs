using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Cli.Files;
using ActorCluster.Entities;
using ActorCluster.Files;
using static ActorCluster.Cli.Verbs.FileVerbSupport;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verb <c>files</c>, which shows where uploaded files are stored, and its subcommands <c>move</c>, <c>adopt</c>
/// and <c>forget</c>. A file store is a place that holds uploaded files: the database, a folder or S3.
/// </summary>
internal static class FilesVerb
{
    private static readonly Option<string> s_to = new("--to")
    {
        Description = "The file store to move the files to: database, folder or s3.",
        Required = true,
    };
    private static readonly Argument<string> s_store = new("STORE") { Description = "The file store: folder or s3." };

    public static Command Create()
    {
        var verb = WithFileAction(
            new("files", "Shows how many uploaded files each store has.") { FileOption.Settings },
            ShowAsync
        );
        verb.Add(
            WithFileAction(
                new("move", "Moves all files to one store while nodes run. Run it again to resume.") { s_to },
                MoveAsync,
                parseResult => $"move --to {parseResult.GetValue(s_to)}"
            )
        );
        verb.Add(
            WithFileAction(
                new(
                    "adopt",
                    "Confirms that this database replaces the one that it was moved, upgraded or copied from, "
                        + "so that it may delete that one's files. Use it only if the original will not run again."
                )
                {
                    Yes,
                },
                AdoptAsync,
                _ => "adopt"
            )
        );
        verb.Add(
            WithFileAction(
                new(
                    "forget",
                    "Gives up a file store that is permanently gone, with all its files. "
                        + "Without --yes, it only counts them."
                )
                {
                    s_store,
                    Yes,
                },
                ForgetAsync,
                parseResult => $"forget {parseResult.GetValue(s_store)}"
            )
        );
        verb.Add(PutBackVerb.Create());
        foreach (var repair in FileRepairVerbs.Create())
            verb.Add(repair);
        return verb;
    }

    /// <summary>
    /// Prints the usage of each file store. <c>borrowed</c> counts the files that another cluster has written, and
    /// <c>leftovers</c> the stored contents that are waiting for deletion or are still being written. <c>givenUp</c>
    /// counts the files whose loss an operator has accepted with <c>files give-up</c>.
    /// </summary>
    private static async Task<int> ShowAsync(ParseResult parseResult, FileContents contents, CancellationToken cancel)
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
            (await inventory.ReadUsageAsync().ConfigureAwait(false)).Select(use => new JsonObject
            {
                ["store"] = use.Store,
                ["files"] = use.Files,
                ["bytes"] = use.Bytes,
                ["borrowed"] = use.Borrowed,
                ["leftovers"] = use.Leftovers,
                ["lost"] = use.Store == DatabaseFileStore.StoreName && lost > 0 ? lost : null,
                ["givenUp"] = givenUp.TryGetValue(use.Store, out var count) ? count : null,
            })
        );
        Output.For(parseResult).ShowTables(new JsonObject { ["stores"] = stores });
        return 0;
    }

    private static async Task<int> AdoptAsync(ParseResult parseResult, FileContents contents, CancellationToken cancel)
    {
        if (!parseResult.GetValue(Yes))
            throw new RejectionException(
                "this cluster would delete files that the original cluster may still need. Confirm with --yes."
            );
        var (errors, hasFailed) = await StoreOwnership.AdoptAsync(contents).ConfigureAwait(false);
        await NoteAsync(
                parseResult,
                $"adopted: this cluster deletes the objects of its files from now on. {WarningsLagNote}"
            )
            .ConfigureAwait(false);
        foreach (var error in errors)
            await NoteAsync(parseResult, error).ConfigureAwait(false);
        return Math.Max(await ShowAsync(parseResult, contents, cancel).ConfigureAwait(false), hasFailed ? 1 : 0);
    }

    private static async Task<int> ForgetAsync(ParseResult parseResult, FileContents contents, CancellationToken cancel)
    {
        var name = parseResult.GetRequiredValue(s_store).Trim();
        // The database records a marker for each file store that the cluster has used. A store with a marker can be
        // forgotten even if it has no files.
        var markedNames = await contents.Stores.ReadMarkedNamesAsync().ConfigureAwait(false);
        var marked = markedNames.Select(store => new FileStoreUsage(store, 0, 0, 0, 0));
        var use = (await new FileInventory(contents).ReadUsageAsync().ConfigureAwait(false))
            .Concat(marked)
            .FirstOrDefault(used =>
                used.Store != DatabaseFileStore.StoreName && used.Store.Equals(name, StringComparison.OrdinalIgnoreCase)
            )
            ?? throw new RejectionException(
                $"no store outside the database is called '{name}'. See: actorcluster files"
            );
        var error = await ProbeAsync(contents, use.Store).ConfigureAwait(false);
        if (!parseResult.GetValue(Yes))
        {
            throw new RejectionException(
                $"{use.Files:N0} files would be lost, and nothing in {use.Store} is deleted. "
                    + $"{error ?? "That store is reachable, so it is not gone: move its files instead."} "
                    + "Confirm with --yes."
            );
        }

        await StoreOwnership.ForgetAsync(contents, use.Store).ConfigureAwait(false);
        if (error is null)
        {
            await NoteAsync(
                    parseResult,
                    "The store is still reachable. "
                        + "If this was a mistake, restore its files with: actorcluster files put-back"
                )
                .ConfigureAwait(false);
        }

        return await ShowAsync(parseResult, contents, cancel).ConfigureAwait(false);
    }

    /// <summary>Probes a file store, and returns its error, or null if it works.</summary>
    private static async Task<string?> ProbeAsync(FileContents contents, string store)
    {
        try
        {
            await ((GuardedFileStore)contents.Stores.Get(store)).ProbeAsync().ConfigureAwait(false);
            return null;
        }
        catch (CallFailedException cause)
        {
            return cause.Message;
        }
    }

    private static async Task<int> MoveAsync(ParseResult parseResult, FileContents contents, CancellationToken cancel)
    {
        var target = contents.Stores.Get(parseResult.GetRequiredValue(s_to).Trim());
        if (target is GuardedFileStore externalStore)
            await externalStore.EnsureWritableAsync().ConfigureAwait(false);

        await using var toolLock = await FileToolLock.TakeAsync(contents.Tables.Store).ConfigureAwait(false);
        var tally = LongOperation.CreateVerboseTally(parseResult);
        await new LongOperation(parseResult, tally, ResumeAdvice)
            .RunAsync(new FileMove(contents, target, tally).RunAsync)
            .ConfigureAwait(false);
        var elsewhere = await new FileInventory(contents).NotInAsync(target).ConfigureAwait(false);
        var json = new JsonObject
        {
            ["moved"] = tally.Files,
            ["bytes"] = tally.Bytes,
            ["unread"] = tally.Skipped,
        };
        // Of the files that are still outside the target, those that the move did not skip were uploaded during the
        // move.
        var addedElsewhere =
            await elsewhere
                .LongCountAsync(file => file is not { IsGivenUp: true, Store: DatabaseFileStore.StoreName }, cancel)
                .ConfigureAwait(false)
            - tally.Skipped
            - tally.Unreached;
        if (addedElsewhere > 0)
        {
            json["later"] = addedElsewhere;
            tally.Note(
                $"{addedElsewhere:N0} files were added to another store in the meantime. "
                    + $"Set Store={target.Name} on all nodes, and run it again."
            );
        }

        var skippedText =
            $"files could not be read, and stay where they are. Run it again. {FileInventory.PutBackAdvice}";
        return Math.Max(
            Report(parseResult, tally, json, $"moved to {target.Name}", skippedText),
            addedElsewhere > 0 ? 1 : 0
        );
    }
}
