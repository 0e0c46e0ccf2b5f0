using System.Text.Json.Nodes;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>
/// Builds the operators' views of nodes with their load, of controllers (cluster singletons), and of recent shard
/// moves.
/// </summary>
internal sealed class NodeViews(NodeState node, AdminSources sources, StoreSession db)
{
    private const int MovesMax = 20;

    /// <summary>Returns the nodes from this node's last membership snapshot, without reading the database.</summary>
    public static JsonArray FromSnapshot(NodeState node) =>
        ViewFormat.Table(Incarnations(node), incarnation => Row(node, incarnation, []));

    /// <summary>Each restart of a replica would show as one more node that is not well.</summary>
    public static void RemoveRetiredReplicas(NodeState node, JsonArray rows)
    {
        var retired = Incarnations(node).Where(row => row.IsRetiredReplica).Select(row => row.Name).ToHashSet();
        rows.RemoveAll(row => retired.Contains($"{row!["name"]}"));
    }

    public async Task<JsonObject> ReadAsync()
    {
        var store = node.Store;
        var media = new MediaRoomTable(node.Store, db);
        var shards = (await new HomeTable(store, db, HomeTable.Shard).ReadAsync().ConfigureAwait(false)).Values;
        var controllerHomes = await new HomeTable(store, db, HomeTable.Controller).ReadAsync().ConfigureAwait(false);
        var jobs = (await new JobTable(store, db).ReadRunningAsync().ConfigureAwait(false))
            .CountBy(job => job.IncarnationId)
            .ToDictionary();
        var findings = await FindingTable.ByIncarnationAsync(db, store).ConfigureAwait(false);
        var own = sources.Diagnostics.Findings;
        var ofCluster = (await FindingTable.ReadCodedAsync(db, store).ConfigureAwait(false))
            .Select(found => found.Finding)
            .Concat(own)
            .Where(ConditionsFeature.ConcernsCluster)
            .ToList();
        var loads = new PlacementView(
            [.. await media.NodesAsync().ConfigureAwait(false)],
            await media.RoomsAsync().ConfigureAwait(false),
            ZoneLinks.Parse("")!,
            TimeProvider.System.GetUtcNow()
        );
        return new()
        {
            ["nodes"] = ViewFormat.Table(Incarnations(node), incarnation =>
            {
                var found = incarnation.Id == node.Membership!.Self.Id ? own : findings[incarnation.Id];
                var row = Row(node, incarnation, found.Except(ofCluster));
                var isUp = incarnation.State == IncarnationState.Up;
                row["shards"] = shards.Count(home => isUp && home.IncarnationId == incarnation.Id);
                row["conferences"] = loads.Rooms.Count(room => isUp && room.Uses(incarnation.Id));
                row["mediaLoad"] = loads.Nodes.FirstOrDefault(n =>
                    n.IncarnationId == incarnation.Id && n.HasMediaServer
                )
                    is { } server
                    ? Math.Round(loads.LoadOf(server), 2)
                    : null;
                row["jobs"] = jobs.GetValueOrDefault(incarnation.Id);
                return row;
            }),
            ["controllers"] = ViewFormat.Table(await ControllersAsync().ConfigureAwait(false), status =>
                Row(status, controllerHomes.GetValueOrDefault(status.Name))
            ),
            ["moves"] = ViewFormat.Table(
                shards
                    .Where(home => home.PreviousNode.Length > 0)
                    .GroupBy(home => (home.PreviousNode, home.Node, home.Reason))
                    .OrderByDescending(move => move.Max(h => h.Since))
                    .Take(MovesMax),
                move =>
                    new()
                    {
                        ["at"] = ViewFormat.Time(move.Max(h => h.Since)),
                        ["shards"] = move.Count(),
                        ["from"] = move.Key.PreviousNode,
                        ["to"] = move.Key.Node,
                        ["why"] = move.Key.Reason,
                    }
            ),
        };
    }

    /// <summary>
    /// Returns the numbers of shards, conferences and jobs that one node still hosts. The shard count comes from the
    /// node's shard regions, not from the database. <c>drains</c> is true if the node is to hand over its work.
    /// <c>empty</c> is true if the node hosts nothing or is not a member. A member none of whose regions has reported
    /// does not count as empty, because its number of shards is unknown.
    /// </summary>
    public async Task<JsonObject> ReadLoadAsync(string name)
    {
        await node.Membership!.RefreshAsync().ConfigureAwait(false); // A drain may have just been requested.
        var incarnation = node.Membership.Snapshot.Members.LastOrDefault(row =>
            row.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
        );
        var regions = sources
            .Diagnostics.Shards!.Latest()
            .Shards.Where(region => region.Node.ToString() == incarnation?.Address)
            .ToList();
        var shards = regions.Sum(region => region.Count);
        var conferences = (await new MediaRoomTable(node.Store, db).RoomsAsync().ConfigureAwait(false)).Count(room =>
            room.Uses(incarnation?.Id ?? 0)
        );
        var jobs = (await new JobTable(node.Store, db).ReadRunningAsync().ConfigureAwait(false)).Count(job =>
            job.IncarnationId == incarnation?.Id
        );
        return new()
        {
            ["drains"] = incarnation?.FreeBy is not null,
            ["shards"] = shards,
            ["conferences"] = conferences,
            ["jobs"] = jobs,
            ["empty"] = incarnation is null || (regions.Count > 0 && shards + conferences + jobs == 0),
        };
    }

    /// <summary>
    /// Returns one incarnation for each node name: one that is up, else one that is joining, else the newest.
    /// </summary>
    private static IEnumerable<Incarnation> Incarnations(NodeState node) =>
        (node.Membership?.Snapshot.Incarnations ?? [])
            .OrderByDescending(row =>
                (row.State == IncarnationState.Up, row.State != IncarnationState.Down, row.Ordinal)
            )
            .DistinctBy(row => row.Name)
            .OrderBy(row => row.Name, StringComparer.Ordinal);

    private static JsonObject Row(NodeState node, Incarnation incarnation, IEnumerable<Finding> findings) =>
        new()
        {
            ["name"] = incarnation.Name,
            ["description"] = incarnation.Description,
            ["mode"] = $"{incarnation.Mode}",
            ["health"] = HealthOf(node, incarnation, findings),
            ["note"] =
                incarnation.State == IncarnationState.Down
                    ? incarnation.DownReason
                    : string.Join(" | ", findings.Select(f => f.Text)),
            ["zone"] = incarnation.Zone,
            ["drains"] = DescribeDrain(incarnation),
        };

    /// <summary>
    /// Returns the value of the <c>health</c> column. "out" means downed or left, and "not heard" means unreachable
    /// from this node.
    /// </summary>
    private static string HealthOf(NodeState node, Incarnation incarnation, IEnumerable<Finding> findings)
    {
        if (incarnation.State == IncarnationState.Down)
            return "out";
        if (incarnation.State != IncarnationState.Up)
            return "joining";
        if (!node.CanReach(incarnation))
            return "not heard";
        if (findings.Any(finding => finding.IsFault))
            return "fault";
        return findings.Any() ? "warning" : "up";
    }

    /// <summary>
    /// Returns the value of the <c>drains</c> column: the drain's deadline, "by a checker" if a failing checker has
    /// requested the drain, or an empty string if the node is not up or no drain was requested.
    /// </summary>
    private static string DescribeDrain(Incarnation incarnation)
    {
        if (incarnation.State != IncarnationState.Up || incarnation.DrainBy is null)
            return "";
        return incarnation.DrainBy == Drains.CheckerDeadline ? "by a checker" : ViewFormat.Time(incarnation.DrainBy);
    }

    /// <summary>Returns this node's controllers, and those that only other nodes have, such as <c>backup</c>.</summary>
    private async Task<IEnumerable<SingletonStatus>> ControllersAsync() =>
        (sources.Controllers.Host?.Status() ?? []).UnionBy(
            await db.ReadAsync(
                    row => new SingletonStatus(row.GetString(0), row.GetString(1), row.GetInt64(2), []),
                    $"""
                    SELECT name, node, token FROM {node.Store.Table("ac_controller")}
                    WHERE life IN (SELECT id FROM {node.Store.Table("ac_life")} WHERE state = 'In') ORDER BY name
                    """
                )
                .ConfigureAwait(false),
            status => status.Name
        );

    /// <summary>
    /// Returns a controller's row. <c>term</c> is its fencing token, <c>since</c> the time at which it started on its
    /// node, <c>before</c> its previous node, <c>why</c> the reason why it moved or is waiting, and <c>next</c> the
    /// next three candidates to run it.
    /// </summary>
    private JsonObject Row(SingletonStatus status, Home? home)
    {
        var snapshot = node.Membership!.Snapshot;
        var row = sources.Controllers.Host?.Rows.FirstOrDefault(r => r.Name == status.Name)
            ?? new ControllerRow(
                status.Name,
                status.Holder,
                snapshot.Members.LastOrDefault(m => m.Name == status.Holder)?.Id ?? 0,
                status.Term
            );
        var isRunning = snapshot.Find(row.IncarnationId) is { State: IncarnationState.Up };
        var waitsForItsNode =
            !isRunning
            && sources.Controllers.Setups.Any(s => s.Plan.Name == status.Name && s.Plan.WaitsForItsNode(row, snapshot));
        if (!isRunning || home?.IncarnationId != row.IncarnationId)
            home = null;
        return new()
        {
            ["name"] = status.Name,
            ["node"] = isRunning ? row.Node : "",
            ["term"] = row.Token,
            ["since"] = ViewFormat.Time(home?.Since),
            ["before"] = home?.PreviousNode ?? "",
            ["why"] = waitsForItsNode
                ? $"it waits for {row.Node} to return; to move it, run actorcluster switch (see Cluster:Failover)"
                : home?.Reason ?? "",
            ["next"] = string.Join(", ", status.Succession.Where(name => name != row.Node).Take(3)),
        };
    }
}
