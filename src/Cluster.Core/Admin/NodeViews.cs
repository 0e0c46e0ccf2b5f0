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
    public static JsonArray Remembered(NodeState node) => Shown.Table(Lives(node), life => Row(node, life, []));

    public async Task<JsonObject> ReadAsync()
    {
        var (store, media) = (node.Store, new MediaRoomTable(node.Store, db));
        var shards = (await new HomeTable(store, db, HomeTable.Shard).ReadAsync().ConfigureAwait(false)).Values;
        var seats = await new HomeTable(store, db, HomeTable.Controller).ReadAsync().ConfigureAwait(false);
        var jobs = (await new JobTable(store, db).HeldAsync().ConfigureAwait(false)).CountBy(job => job.Life).ToDictionary();
        var findings = await FindingTable.ByLifeAsync(db, store).ConfigureAwait(false);
        var loads = new PlacementView(
            [.. await media.NodesAsync().ConfigureAwait(false)], await media.RoomsAsync().ConfigureAwait(false), ZoneLinks.Parse("")!, TimeProvider.System.GetUtcNow());
        return new()
        {
            ["nodes"] = Shown.Table(Lives(node), life =>
            {
                var row = Row(node, life, life.Id == node.Life!.Self.Id ? sources.Diagnostics.Findings : findings[life.Id]);
                var isIn = life.State == LifeState.In;
                row["shards"] = shards.Count(home => isIn && home.Life == life.Id);
                row["conferences"] = loads.Rooms.Count(room => isIn && room.Life == life.Id);
                row["mediaLoad"] = loads.Nodes.FirstOrDefault(n => n.Life == life.Id && n.HasRooms) is { } server ? Math.Round(loads.LoadOf(server), 2) : null;
                row["jobs"] = jobs.GetValueOrDefault(life.Id);
                return row;
            }),
            ["controllers"] = Shown.Table(sources.Controllers.Host?.Status() ?? [], status => Row(status, seats.GetValueOrDefault(status.Name))),
            ["moves"] = Shown.Table(
                shards.Where(home => home.Before.Length > 0).GroupBy(home => (home.Before, home.Node, home.Why)).OrderByDescending(same => same.Max(h => h.Since)).Take(MovesMax),
                same => new() { ["at"] = Shown.Time(same.Max(h => h.Since)), ["shards"] = same.Count(), ["from"] = same.Key.Before, ["to"] = same.Key.Node, ["why"] = same.Key.Why }),
        };
    }

    /// <summary>What one node still carries, with the shards of all regions as they report them now.</summary>
    public async Task<JsonObject> LoadAsync(string name)
    {
        await node.Life!.LookAsync().ConfigureAwait(false); // A drain may have been ordered a moment ago.
        var life = node.Life.Roster.In.LastOrDefault(l => l.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
        var regions = sources.Diagnostics.Shards!.Latest().Shards.Where(region => region.Node.ToString() == life?.Address).ToList();
        var shards = regions.Sum(region => region.Count);
        var conferences = (await new MediaRoomTable(node.Store, db).RoomsAsync().ConfigureAwait(false)).Count(room => room.Life == life?.Id);
        var jobs = (await new JobTable(node.Store, db).HeldAsync().ConfigureAwait(false)).Count(job => job.Life == life?.Id);
        return new()
        {
            ["drains"] = life?.FreeBy is not null,
            ["shards"] = shards,
            ["conferences"] = conferences,
            ["jobs"] = jobs,
            ["empty"] = life is null || (regions.Count > 0 && shards + conferences + jobs == 0),
        };
    }

    /// <summary>Of each name the life that matters most.</summary>
    private static IEnumerable<Life> Lives(NodeState node) => (node.Life?.Roster.Lives ?? [])
        .OrderByDescending(l => (l.State == LifeState.In, l.State != LifeState.Out, l.Place)).DistinctBy(l => l.Name).OrderBy(l => l.Name, StringComparer.Ordinal);

    private static JsonObject Row(NodeState node, Life life, IEnumerable<Finding> findings) => new()
    {
        ["name"] = life.Name,
        ["description"] = life.Description,
        ["mode"] = $"{life.Mode}",
        ["health"] = life.State == LifeState.Out ? "out"
            : life.State != LifeState.In ? "joining"
            : !node.Hears(life) ? "not heard"
            : findings.Any(f => f.IsFault) ? "fault"
            : findings.Any() ? "warning"
            : "up",
        ["note"] = life.State == LifeState.Out ? life.Why : string.Join(' ', findings.Select(f => f.Text)),
        ["zone"] = life.Zone,
        ["drains"] = life.State != LifeState.In || life.EmptyBy is null ? "" : life.EmptyBy == Drains.ByChecker ? "by a checker" : Shown.Time(life.EmptyBy),
    };

    private JsonObject Row(SingletonStatus status, Home? home)
    {
        var (row, roster) = (sources.Controllers.Host!.Rows.FirstOrDefault(r => r.Name == status.Name) ?? new ControllerRow(status.Name), node.Life!.Roster);
        var runs = roster.Find(row.Life) is { State: LifeState.In };
        var waits = !runs && sources.Controllers.Setups.First(s => s.Plan.Name == status.Name).Plan.WaitsForItsNode(row, roster);
        if (!runs || home?.Life != row.Life) home = null;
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
