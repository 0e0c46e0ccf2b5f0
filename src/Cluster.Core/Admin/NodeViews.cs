using System.Text.Json.Nodes;
using ActorCluster.Controllers;
using ActorCluster.Diagnosis;
using ActorCluster.Diagnostics;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Nodes with what they carry, controllers, and what has moved lately.</summary>
internal sealed class NodeViews(NodeState node, AdminSources sources, StoreSession db)
{
    private const int MovesMax = 20;

    /// <summary>As this node read them last.</summary>
    public static JsonArray Remembered(NodeState node) =>
        Shown.Table(Incarnations(node), incarnation => Row(node, incarnation, []));

    public async Task<JsonObject> ReadAsync()
    {
        var (store, media) = (node.Store, new MediaRoomTable(node.Store, db));
        var shards = (await new HomeTable(store, db, HomeTable.Shard).ReadAsync().ConfigureAwait(false)).Values;
        var seats = await new HomeTable(store, db, HomeTable.Controller).ReadAsync().ConfigureAwait(false);
        var jobs = (await new JobTable(store, db).HeldAsync().ConfigureAwait(false))
            .CountBy(job => job.IncarnationId)
            .ToDictionary();
        var findings = await FindingTable.ByIncarnationAsync(db, store).ConfigureAwait(false);
        var loads = new PlacementView(
            [.. await media.NodesAsync().ConfigureAwait(false)],
            await media.RoomsAsync().ConfigureAwait(false),
            ZoneLinks.Parse("")!,
            TimeProvider.System.GetUtcNow()
        );
        return new()
        {
            ["nodes"] = Shown.Table(Incarnations(node), incarnation =>
            {
                var row = Row(
                    node,
                    incarnation,
                    incarnation.Id == node.Membership!.Self.Id ? sources.Diagnostics.Findings : findings[incarnation.Id]
                );
                var isIn = incarnation.State == IncarnationState.Up;
                row["shards"] = shards.Count(home => isIn && home.IncarnationId == incarnation.Id);
                row["conferences"] = loads.Rooms.Count(room => isIn && room.Uses(incarnation.Id));
                row["mediaLoad"] = loads.Nodes.FirstOrDefault(n => n.IncarnationId == incarnation.Id && n.HasRooms)
                    is { } server
                    ? Math.Round(loads.LoadOf(server), 2)
                    : null;
                row["jobs"] = jobs.GetValueOrDefault(incarnation.Id);
                return row;
            }),
            ["controllers"] = Shown.Table(sources.Controllers.Host?.Status() ?? [], status =>
                Row(status, seats.GetValueOrDefault(status.Name))
            ),
            ["moves"] = Shown.Table(
                shards
                    .Where(home => home.Before.Length > 0)
                    .GroupBy(home => (home.Before, home.Node, home.Why))
                    .OrderByDescending(same => same.Max(h => h.Since))
                    .Take(MovesMax),
                same =>
                    new()
                    {
                        ["at"] = Shown.Time(same.Max(h => h.Since)),
                        ["shards"] = same.Count(),
                        ["from"] = same.Key.Before,
                        ["to"] = same.Key.Node,
                        ["why"] = same.Key.Why,
                    }
            ),
        };
    }

    /// <summary>What one node still carries, with the shards of all regions as they report them now.</summary>
    public async Task<JsonObject> LoadAsync(string name)
    {
        await node.Membership!.RefreshAsync().ConfigureAwait(false); // A drain may have been ordered a moment ago.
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
        var jobs = (await new JobTable(node.Store, db).HeldAsync().ConfigureAwait(false)).Count(job =>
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

    /// <summary>The most relevant incarnation of each node.</summary>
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
            ["health"] =
                incarnation.State == IncarnationState.Down ? "out"
                : incarnation.State != IncarnationState.Up ? "joining"
                : !node.CanReach(incarnation) ? "not heard"
                : findings.Any(f => f.IsFault) ? "fault"
                : findings.Any() ? "warning"
                : "up",
            ["note"] =
                incarnation.State == IncarnationState.Down
                    ? incarnation.DownReason
                    : string.Join(" | ", findings.Select(f => f.Text)),
            ["zone"] = incarnation.Zone,
            ["drains"] =
                incarnation.State != IncarnationState.Up || incarnation.DrainBy is null ? ""
                : incarnation.DrainBy == Drains.ByChecker ? "by a checker"
                : Shown.Time(incarnation.DrainBy),
        };

    private JsonObject Row(SingletonStatus status, Home? home)
    {
        var (row, snapshot) = (
            sources.Controllers.Host!.Rows.FirstOrDefault(r => r.Name == status.Name) ?? new ControllerRow(status.Name),
            node.Membership!.Snapshot
        );
        var runs = snapshot.Find(row.IncarnationId) is { State: IncarnationState.Up };
        var waits =
            !runs
            && sources.Controllers.Setups.First(s => s.Plan.Name == status.Name).Plan.WaitsForItsNode(row, snapshot);
        if (!runs || home?.IncarnationId != row.IncarnationId)
            home = null;
        return new()
        {
            ["name"] = status.Name,
            ["node"] = runs ? row.Node : "",
            ["term"] = row.Token,
            ["since"] = Shown.Time(home?.Since),
            ["before"] = home?.Before ?? "",
            ["why"] = waits ? $"it waits for {row.Node}, or for a switch: see Cluster:Failover" : home?.Why ?? "",
            ["next"] = string.Join(", ", status.Succession.Where(name => name != row.Node).Take(3)),
        };
    }
}
