using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.Chat;
using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Where rooms and conferences are, a page at a time; <c>find</c>, <c>node</c> and <c>after</c> choose which.</summary>
internal sealed class RoomViews(NodeState node, StoreSession db, Asked asked, int most)
{
    /// <summary>The store does not know a room's shard: so many are looked at for one page of a node's.</summary>
    private const int LookedAtMax = 20_000;

    private readonly string _find = asked["find"].Length == 0 ? "" : NameForm.Of(asked["find"]);

    private readonly string _node =
        asked["node"].Length == 0
            ? ""
            : node.Membership!.Snapshot.Incarnations.FirstOrDefault(row =>
                row.Name.Equals(asked["node"], StringComparison.OrdinalIgnoreCase)
            )?.Name
                ?? throw new ArgumentException($"There is no node {asked["node"]}.");

    /// <summary>Those with members. Who talks to whom in private is no operator's business, so conversations are left out.</summary>
    public async Task<JsonObject> RoomsAsync()
    {
        var homes = await new HomeTable(node.Store, db, HomeTable.Shard).ReadAsync().ConfigureAwait(false);
        var (limit, at) = (_node.Length > 0 ? LookedAtMax : most + 1, node.Store.Sql.Position);
        var read = await db.ReadAsync(
                row =>
                    (
                        Id: row.GetString(0),
                        Members: row.GetInt64(1),
                        Shard: ChatRoomRegion.ShardOf(RoomJournal.RoomOf(row.GetString(0)))
                    ),
                $"""
                SELECT room, count(nullif(since, 0)) FROM {node.Store.Table(RoomSchema.Members)}
                WHERE room > @after AND (room LIKE 'room/%' OR room LIKE 'private/%') AND {at}(lower(substr(room, {at}(room, '/') + 1)), lower(@find)) > 0
                GROUP BY room ORDER BY room LIMIT {limit}
                """,
                ("after", asked["after"]),
                ("find", _find)
            )
            .ConfigureAwait(false);
        var page = read.Where(room => IsAsked(homes.GetValueOrDefault(room.Shard))).Take(most + 1).ToList();
        return new()
        {
            ["rooms"] = Shown.Table(page.Take(most), room => With(
                    homes.GetValueOrDefault(room.Shard),
                    new()
                    {
                        ["room"] = room.Id.Split('/', 2)[1],
                        ["kind"] = $"{RoomKey.KindOf(RoomJournal.RoomOf(room.Id))}".ToLowerInvariant(),
                        ["members"] = room.Members,
                        ["shard"] = int.Parse(room.Shard, CultureInfo.InvariantCulture),
                    }
                )),
            ["next"] =
                page.Count > most ? page[most - 1].Id
                : read.Count == limit ? read[^1].Id
                : "",
        };
    }

    /// <summary>Those that have a media room; the servers of those with relays; and the links between zones, for all conferences.</summary>
    public async Task<JsonObject> ConferencesAsync(ZoneLinks links)
    {
        var homes = await new HomeTable(node.Store, db, HomeTable.Conference).ReadAsync().ConfigureAwait(false);
        var table = new MediaRoomTable(node.Store, db);
        var view = new PlacementView(
            [.. await table.NodesAsync().ConfigureAwait(false)],
            await table.RoomsAsync().ConfigureAwait(false),
            links,
            node.Clock.GetUtcNow()
        );
        var page = view
            .Rooms.Where(room =>
                room.Conference.Contains(_find, StringComparison.OrdinalIgnoreCase)
                && string.CompareOrdinal(room.Conference, asked["after"]) > 0
            )
            .Where(room => IsAsked(HomeOf(room)) || room.Parts.Any(part => part.Node == _node))
            .OrderBy(room => room.Conference, StringComparer.Ordinal)
            .Take(most + 1)
            .ToList();
        return new()
        {
            ["conferences"] = Shown.Table(page.Take(most), room => With(
                    HomeOf(room),
                    new()
                    {
                        ["conference"] = room.Conference,
                        ["expected"] = room.People,
                        ["mostPeople"] = room.MostPeople,
                    }
                )),
            ["servers"] = MediaViews.Servers(page.Take(most), view),
            ["links"] = MediaViews.Links(view),
            ["next"] = page.Count > most ? page[most - 1].Conference : "",
        };

        Home HomeOf(MediaRoom room) =>
            new(
                room.Conference,
                room.Node,
                room.IncarnationId,
                room.Reason,
                homes.GetValueOrDefault(room.Conference)?.Before ?? "",
                room.PlacedAt
            );
    }

    private bool IsAsked(Home? home) => _node.Length == 0 || (IsThere(home) && home!.Node == _node);

    private bool IsThere(Home? home) =>
        home is not null && node.Membership!.Snapshot.Find(home.IncarnationId) is { State: IncarnationState.Up };

    private JsonObject With(Home? home, JsonObject row)
    {
        (row["node"], row["since"], row["before"], row["why"]) = IsThere(home)
            ? (home!.Node, Shown.Time(home.Since), home.Before, home.Why)
            : ("", "", home?.Node ?? "", "it gets a node when it is used next");
        return row;
    }
}
