using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Leases;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>The verb <c>status</c>. It shows the cluster's state as the database records it.</summary>
internal static class StatusVerb
{
    public static Command Create() =>
        StoreOption.WithReadAction(
            new Command(
                "status",
                "Shows database servers, members, downed nodes, controllers, leases and background tasks; "
                    + "exits with 1 if no node is up."
            ),
            RunAsync
        );

    private static async Task<int> RunAsync(StoreView store, Output output)
    {
        // The table ac_life has one row for each incarnation of a node, that is, for each start or rejoin. Its column
        // "place" numbers the joins and downings in order.
        const string MemberColumns = """
            name, place AS inc,
            CASE state WHEN 'In' THEN 'up' WHEN 'Out' THEN 'down' ELSE 'joining' END AS status,
            address AS link, url AS clients, roles, zone, why AS "downReason", id
            """;
        var members = await store.RowsAsync(MemberColumns, "ac_life", "ORDER BY place, name").ConfigureAwait(false);
        var runningIncarnations = new HashSet<long>();
        foreach (var member in members.Select(m => m!.AsObject()))
        {
            // If all nodes have crashed, none is left to mark their rows as down, so check whether this node is really
            // running.
            if (
                (string?)member["status"] != "down"
                && !await Membership
                    .MembershipTable.IsRunningAsync(store.Db, store.Address, (long)member["id"]!)
                    .ConfigureAwait(false)
            )
            {
                member["status"] = "gone";
                member["downReason"] = "its process has ended, or cannot reach the database";
            }
            if ((string?)member["status"] == "up")
                runningIncarnations.Add((long)member["id"]!);
            member.Remove("id");
        }

        // A controller is a service that runs on one node at a time, its holder. The column "life" is the id of the
        // holder's incarnation, and "token" is the fencing token of the controller's current run (its term).
        var controllers = await store
            .RowsAsync("name, node AS holder, token AS term, life", "ac_controller", "ORDER BY name")
            .ConfigureAwait(false);
        foreach (var controller in controllers.Select(c => c!.AsObject()))
        {
            if (!runningIncarnations.Contains((long)controller["life"]!))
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
            ["tasks"] = await ReadTasksAsync(store, members).ConfigureAwait(false),
            ["findings"] = CheckVerb.ToJson([
                .. replication?.Findings ?? [],
                .. await store.FindingsAsync().ConfigureAwait(false),
            ]),
        };
        output.Show(status, printer =>
        {
            printer.Line($"{status["store"]}: {members.Count(m => (string?)m!["status"] == "up")} up");
            foreach (var member in members)
                member!["roles"] = WithoutCapabilities($"{member["roles"]}");
            foreach (var (title, rows) in status)
                printer.Table(title, rows);
        });
        return runningIncarnations.Count > 0 || !store.Tables.Contains("ac_life") ? 0 : 1;
    }

    /// <summary>The column also has what a node announces to others, which only JSON shows.</summary>
    private static string WithoutCapabilities(string roles) =>
        string.Join(
            ',',
            CommaList.Split(roles).Where(role => !role.StartsWith("actorcluster:", StringComparison.Ordinal))
        );

    /// <summary>
    /// Returns the background tasks of the nodes that are up, and the tasks that no node hosts. A killed node's rows
    /// remain in the table until another node downs it.
    /// </summary>
    private static async Task<JsonArray> ReadTasksAsync(StoreView store, JsonArray members)
    {
        if (!store.Tables.Contains(TaskTable.Name))
            return [];
        var upNodes = members
            .Where(member => (string?)member!["status"] == "up")
            .Select(member => (string?)member!["name"])
            .ToHashSet();
        var tasks = await new TaskTable(store.Address, store.Db).ReadAsync().ConfigureAwait(false);
        tasks.RemoveAll(task =>
            (string?)task!["state"] != TaskTable.Unhosted && !upNodes.Contains((string?)task["node"])
        );
        return tasks;
    }
}
