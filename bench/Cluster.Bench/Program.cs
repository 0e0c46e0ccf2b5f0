using System.Globalization;
using ActorCluster.Bench;
using ActorCluster.Bench.Rows;
using ActorCluster.Bench.Yardsticks;

var rows = new Dictionary<string, Func<BenchOptions, TempFolder, Task<Figure>>>(StringComparer.Ordinal)
{
    ["persist-sqlite"] = Persist.SqliteAsync,
    ["persist-postgres"] = Persist.PostgresAsync,
    ["persist-shared"] = Persist.SharedAsync,
    ["journal"] = Journals.SqliteAsync,
    ["journal-postgres"] = Journals.PostgresAsync,
    ["feed"] = Feeds.RunAsync,
    ["feed-slow"] = SlowFeeds.RunAsync,
    ["entities"] = EntityCommands.SqliteAsync,
    ["entities-postgres"] = EntityCommands.PostgresAsync,
    ["effects"] = EffectRuns.RunAsync,
    ["find"] = KeyLookUps.RunAsync,
    ["chat"] = Chats.SqliteAsync,
    ["chat-postgres"] = Chats.PostgresAsync,
    ["office"] = Offices.DayAsync,
    ["notice-rows"] = Inboxes.RowsAsync,
    ["room-deletion"] = Inboxes.DeletionAsync,
    ["office-room"] = Offices.OneRoomAsync,
    ["stream"] = Streams.BytesAsync,
    ["stream-load"] = Streams.LoadAsync,
    ["stream-kill"] = StreamKills.RunAsync,
    ["overload"] = Overloads.RunAsync,
    ["flood"] = Floods.RunAsync,
    ["backplane"] = Backplanes.RateAsync,
    ["backplane-slow"] = Backplanes.SlowClientAsync,
    ["backplane-groups"] = Memberships.RunAsync,
    ["ask-remote"] = Asks.RunAsync,
    ["idle-client"] = IdleClients.RunAsync,
    ["idle-node"] = IdleNodes.RunAsync,
    ["silence"] = IdleNodes.SilenceAsync,
    ["failover"] = Outages.FailoverAsync,
    ["failover-postgres"] = Outages.FailoverPostgresAsync,
    ["failover-frozen"] = Outages.FailoverFrozenAsync,
    ["stop"] = Outages.StopAsync,
    ["move"] = Outages.MoveAsync,
    ["drain"] = Drains.RunAsync,
    ["controller"] = Controllers.RunAsync,
    ["jobs"] = JobRuns.RateAsync,
    ["schedules"] = JobRuns.SchedulesAsync,
    ["presence"] = People.GoneAsync,
    ["return"] = People.ReturnAsync,
    ["visit"] = Visits.RunAsync,
    ["placement"] = Placements.RunAsync,
    ["webinar"] = Webinars.RunAsync,
    ["restore"] = Restores.RunAsync,
    ["import"] = Imports.RunAsync,
    ["import-live"] = Imports.BesideChatAsync,
    ["import-kills"] = Imports.WithKillsAsync,
    ["long-history"] = LongHistory.RunAsync,
    ["files"] = LargeFiles.FolderAsync,
    ["files-s3"] = LargeFiles.S3Async,
    ["nodes"] = Scale.NodesAsync,
    ["rooms"] = SleepingRooms.RunAsync,
    ["expiry"] = Expiries.RunAsync,
    ["search"] = Searches.RunAsync,
    ["erasure"] = Erasures.RunAsync,
};

switch (args)
{
    case [.., "--help" or "-h"]:
        Console.WriteLine(Help.For(args));
        return 0;
    case ["list"]:
        foreach (var row in rows.Keys)
            Console.WriteLine(row);
        return 0;
    case [PeerProcess.Command, var peer, var shared, var users, var store, .. var settings]:
        await PeerProcess.ServeAsync(peer, shared, int.Parse(users, CultureInfo.InvariantCulture), store, settings);
        return 0;
    case [WebNode.Command, var redis, var postgres]:
        await WebNode.ServeAsync(redis, postgres);
        return 0;
    case [WebNode.BackplaneCommand, var link, var seed]:
        await WebNode.ServeOnClusterAsync(
            int.Parse(link, CultureInfo.InvariantCulture),
            int.Parse(seed, CultureInfo.InvariantCulture)
        );
        return 0;
    case [StockAccounts.Command, var seed, var connectionString, var schema]:
        await StockAccounts.ServeAsync(seed, connectionString, schema);
        return 0;
    case [PlainPresence.Command]:
        await PlainPresence.ServeAsync();
        return 0;
    case [PlainNode.Command, var port, var seed]:
        await PlainNode.ServeAsync(
            int.Parse(port, CultureInfo.InvariantCulture),
            int.Parse(seed, CultureInfo.InvariantCulture)
        );
        return 0;
}

BenchOptions options;
try
{
    options = BenchOptions.Parse(args);
    if (options.Name != "all" && !rows.ContainsKey(options.Name))
        throw new ArgumentException(
            $"There is no bench '{options.Name}'; there are {string.Join(", ", rows.Keys)} and all."
        );
}
catch (ArgumentException wrong)
{
    Console.Error.WriteLine($"bench: {wrong.Message} Usage: {BenchOptions.Usage}");
    return 2;
}

if (options.Server is { } server)
    Servers.Sample = server;
foreach (var (name, run) in rows)
{
    if (options.Name != "all" && options.Name != name)
        continue;
    using var folder = new TempFolder();
    if (!options.Json)
        Console.Error.WriteLine($"{name}: {options.Runs} runs of {options.Seconds} s");
    Console.WriteLine((await run(options, folder)).ToJson());
}
return 0;
