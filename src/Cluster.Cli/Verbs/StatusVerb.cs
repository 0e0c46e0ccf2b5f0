using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Diagnostics;
using ActorCluster.Leases;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>What the store says of the cluster.</summary>
internal static class StatusVerb
{
    public static Command Make() =>
        StoreOption.Reading(
            new Command(
                "status",
                "Shows members, downed nodes, controllers, leases and background tasks; exits with 1 if no node is up."
            ),
            RunAsync
        );

    private static async Task<int> RunAsync(StoreView store, Output output)
    {
        const string Member =
            "name, place AS inc, CASE state WHEN 'In' THEN 'up' WHEN 'Out' THEN 'down' ELSE 'joining' END AS status, address AS link, url AS clients, roles, zone, why AS \"downReason\", id";
        var members = await store.RowsAsync(Member, "ac_life", "ORDER BY place, name").ConfigureAwait(false);
        var running = new HashSet<long>();
        foreach (var member in members.Select(m => m!.AsObject()))
        {
            // After the end of all nodes nobody is left to write that down.
            if (
                (string?)member["status"] != "down"
                && !await Membership
                    .MembershipTable.IsRunningAsync(store.Db, store.Address, (long)member["id"]!)
                    .ConfigureAwait(false)
            )
                (member["status"], member["downReason"]) = (
                    "gone",
                    "its process has ended, or cannot reach the database"
                );
            if ((string?)member["status"] == "up")
                running.Add((long)member["id"]!);
            member.Remove("id");
        }

        var controllers = await store
            .RowsAsync("name, node AS holder, token AS term, life", "ac_controller", "ORDER BY name")
            .ConfigureAwait(false);
        foreach (var controller in controllers.Select(c => c!.AsObject()))
        {
            if (!running.Contains((long)controller["life"]!))
                controller["holder"] = ""; // The row keeps the name of a node that has ended.
            controller.Remove("life");
        }
        var replication = await Replication.ReadAsync(store.Db, store.Address).ConfigureAwait(false);
        var status = new JsonObject
        {
            ["store"] = StoreLocation.Describe(store.Address),
            ["databases"] = replication?.ToRows() ?? [],
            ["members"] = members,
            ["controllers"] = controllers,
            ["leases"] = await store
                .RowsAsync(
                    "owner, count(*) AS held",
                    LeaseTable.Name,
                    $"WHERE until > {store.Address.Sql.NowMs} GROUP BY owner ORDER BY owner"
                )
                .ConfigureAwait(false),
            ["tasks"] = await TasksAsync(store, members).ConfigureAwait(false),
            ["findings"] = CheckVerb.Listed([
                .. replication?.Findings ?? [],
                .. await store.FindingsAsync().ConfigureAwait(false),
            ]),
        };
        output.Show(status, people =>
        {
            people.Line($"{status["store"]}: {members.Count(m => (string?)m!["status"] == "up")} up");
            foreach (var (title, rows) in status)
                people.Table(title, rows);
        });
        return running.Count > 0 || !store.Tables.Contains("ac_life") ? 0 : 1;
    }

    /// <summary>Those of the nodes that are up. The rows of a killed node stay until another one downs it.</summary>
    private static async Task<JsonArray> TasksAsync(StoreView store, JsonArray members)
    {
        if (!store.Tables.Contains(TaskTable.Name))
            return [];
        var up = members
            .Where(member => (string?)member!["status"] == "up")
            .Select(member => (string?)member!["name"])
            .ToHashSet();
        var tasks = await new TaskTable(store.Address, store.Db).ReadAsync().ConfigureAwait(false);
        tasks.RemoveAll(task => (string?)task!["state"] != TaskTable.Unhosted && !up.Contains((string?)task["node"]));
        return tasks;
    }
}
