using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>Shows where uploaded files are, and moves them between stores.</summary>
internal static class FilesVerb
{
    private static readonly TimeSpan s_progressEvery = TimeSpan.FromSeconds(2);

    private static readonly Option<string> s_to = new("--to") { Description = "database, folder or s3.", Required = true };
    private static readonly Option<bool> s_yes = new("--yes") { Description = "Confirms it." };
    private static readonly Argument<string> s_store = new("STORE") { Description = "folder or s3." };

    public static Command Make()
    {
        var verb = With(new("files", "Shows how many uploaded files each store has.") { FileOption.Settings }, ShowAsync);
        verb.Add(With(new("move", "Moves all files to one store while nodes run. Run it again to resume.") { s_to }, MoveAsync));
        verb.Add(
            With(new("adopt", "Lets this cluster delete the files of the one that it was moved or copied from.") { s_yes }, AdoptAsync));
        verb.Add(With(new("forget", "Gives up a store that is gone for good, with all its files.") { s_store, s_yes }, ForgetAsync));
        return verb;
    }

    private static async Task<int> ShowAsync(ParseResult given, FileContents contents, CancellationToken cancel)
    {
        var stores = Output.List((await new FileInventory(contents).UseAsync().ConfigureAwait(false)).Select(use => new JsonObject
        {
            ["store"] = use.Store,
            ["files"] = use.Files,
            ["bytes"] = use.Bytes,
            ["borrowed"] = use.Borrowed,
            ["leftovers"] = use.Leftovers,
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
        if (!given.GetValue(s_yes))
            throw new RefusalException(
                $"{use.Files:N0} files would be lost for good, and nothing in {use.Store} is deleted. Confirm with --yes.");
        await contents.Sweeper.ForgetStoreAsync(use.Store).ConfigureAwait(false);
        return await ShowAsync(given, contents, cancel).ConfigureAwait(false);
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

        var use = await new FileInventory(contents).UseAsync().ConfigureAwait(false);
        var total = use.Sum(store => store.Store == target.Name ? store.Borrowed : store.Files);
        var move = new FileMove(contents, target);
        var moving = move.RunAsync(cancel);
        while (await Task.WhenAny(moving, Task.Delay(s_progressEvery, cancel)).ConfigureAwait(false) != moving)
            await given.InvocationConfiguration.Error.WriteLineAsync(
                $"{move.Files:N0} of {total:N0} files, {ByteSize.Describe(move.Bytes)}").ConfigureAwait(false);
        await moving.ConfigureAwait(false);
        Output.Of(given).Show(new JsonObject { ["moved"] = move.Files, ["bytes"] = move.Bytes, ["unread"] = move.Lost }, people =>
        {
            people.Line($"moved to {target.Name}: {move.Files:N0} files, {ByteSize.Describe(move.Bytes)}");
            if (move.Lost > 0)
                people.Line($"{move.Lost:N0} files could not be read. Run it again; actorcluster check lists those that are lost.");
        });
        return move.Lost == 0 ? 0 : 1;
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

    private static Command With(Command verb, Func<ParseResult, FileContents, CancellationToken, Task<int>> run)
    {
        verb.Add(StoreOption.Store);
        verb.SetAction(async (given, cancel) =>
        {
            var store = StoreOption.AddressOf(given);
            if (!await StoreOption.ReadAsync(
                store, view => Task.FromResult(view.Tables.Contains(FileTables.ObjectsName))).ConfigureAwait(false))
                throw new RefusalException("no node of this version has used the database yet. Update the nodes first.");
            using var contents = FileOption.Open(given, store);
            try
            {
                return await run(given, contents, cancel).ConfigureAwait(false);
            }
            catch (Exception cause) when (StoreUnavailableException.IsCause(cause))
            {
                throw new RefusalException($"{verb.Name}: {cause.Message}");
            }
        });
        return verb;
    }
}
