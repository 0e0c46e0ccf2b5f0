using System.Globalization;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Placement;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>
/// Builds the paged views that show operators which node hosts each room and conference. The arguments <c>find</c>
/// (part of a name) and <c>node</c> filter the rows, and <c>after</c> selects the page.
/// </summary>
internal sealed class RoomViews(NodeState node, StoreSession db, AdminArguments arguments, int pageSize)
{
    /// <summary>
    /// The number of rooms that are scanned for one page when filtering by node. The query cannot filter, because the
    /// database does not know a room's shard.
    /// </summary>
    private const int ScanLimit = 20_000;

    private readonly string _nameFilter = arguments["find"].Length == 0 ? "" : NameForm.Normalize(arguments["find"]);

    private readonly string _nodeFilter =
        arguments["node"].Length == 0
            ? ""
            : node.Membership!.Snapshot.Incarnations.FirstOrDefault(row =>
                row.Name.Equals(arguments["node"], StringComparison.OrdinalIgnoreCase)
            )?.Name
                ?? throw new ArgumentException($"There is no node {arguments["node"]}.");

    /// <summary>
    /// Returns a page of the rooms that have members. Direct conversations are omitted, because operators must not see
    /// who talks to whom.
    /// </summary>
    public async Task<JsonObject> RoomsAsync()
    {
        var homes = await new HomeTable(node.Store, db, HomeTable.Shard).ReadAsync().ConfigureAwait(false);
        var limit = _nodeFilter.Length > 0 ? ScanLimit : pageSize + 1;
        var position = node.Store.Sql.Position;

        // In the query, "since" is the sequence number of a member's join. It is 0 for an invitation, which is not
        // counted.
        var scanned = await db.ReadAsync(
                row =>
                    (
                        Id: row.GetString(0),
                        Members: row.GetInt64(1),
                        Shard: ChatRoomRegion.ShardOf(RoomJournal.RoomOf(row.GetString(0)))
                    ),
                $"""
                SELECT room, count(nullif(since, 0))
                FROM {node.Store.Table(RoomSchema.Members)}
                WHERE room > @after
                    AND (room LIKE 'room/%' OR room LIKE 'private/%')
                    AND {position}(lower(substr(room, {position}(room, '/') + 1)), lower(@find)) > 0
                GROUP BY room
                ORDER BY room
                LIMIT {limit}
                """,
                ("after", arguments["after"]),
                ("find", _nameFilter)
            )
            .ConfigureAwait(false);
        var page = scanned
            .Where(room => MatchesNodeFilter(homes.GetValueOrDefault(room.Shard)))
            .Take(pageSize + 1)
            .ToList();
        var next = "";
        if (page.Count > pageSize)
            next = page[pageSize - 1].Id;
        else if (scanned.Count == limit)
            next = scanned[^1].Id; // The scan stopped at its limit before the page was full.
        var rows = ViewFormat.Table(page.Take(pageSize), room => WithLocation(
                homes.GetValueOrDefault(room.Shard),
                new()
                {
                    ["room"] = room.Id.Split('/', 2)[1],
                    ["kind"] = $"{RoomKey.KindOf(RoomJournal.RoomOf(room.Id))}".ToLowerInvariant(),
                    ["members"] = room.Members,
                    ["shard"] = int.Parse(room.Shard, CultureInfo.InvariantCulture),
                }
            ));
        return new() { ["rooms"] = rows, ["next"] = next };
    }

    /// <summary>
    /// Returns a page of the conferences that have a media room, with their servers if they use media relays. It also
    /// returns the links between zones, for all conferences.
    /// </summary>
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
                room.Conference.Contains(_nameFilter, StringComparison.OrdinalIgnoreCase)
                && string.CompareOrdinal(room.Conference, arguments["after"]) > 0
            )
            .Where(room => MatchesNodeFilter(HomeOf(room)) || room.Parts.Any(part => part.Node == _nodeFilter))
            .OrderBy(room => room.Conference, StringComparer.Ordinal)
            .Take(pageSize + 1)
            .ToList();
        return new()
        {
            ["conferences"] = ViewFormat.Table(page.Take(pageSize), room => WithLocation(
                    HomeOf(room),
                    new()
                    {
                        ["conference"] = room.Conference,
                        ["expected"] = room.ExpectedParticipants,
                        ["mostPeople"] = room.PeakParticipants,
                    }
                )),
            ["servers"] = MediaViews.Servers(page.Take(pageSize), view),
            ["links"] = MediaViews.Links(view),
            ["next"] = page.Count > pageSize ? page[pageSize - 1].Conference : "",
        };

        Home HomeOf(MediaRoom room) =>
            new(
                room.Conference,
                room.Node,
                room.IncarnationId,
                room.Reason,
                homes.GetValueOrDefault(room.Conference)?.PreviousNode ?? "",
                room.PlacedAt
            );
    }

    private bool MatchesNodeFilter(Home? home) =>
        _nodeFilter.Length == 0 || (IsOnLiveNode(home) && home!.Node == _nodeFilter);

    private bool IsOnLiveNode(Home? home) =>
        home is not null && node.Membership!.Snapshot.Find(home.IncarnationId) is { State: IncarnationState.Up };

    /// <summary>Adds the columns that describe where a room or conference is hosted.</summary>
    private JsonObject WithLocation(Home? home, JsonObject row)
    {
        var isHosted = IsOnLiveNode(home);
        row["node"] = isHosted ? home!.Node : "";
        row["since"] = isHosted ? ViewFormat.Time(home!.Since) : "";
        row["before"] = isHosted ? home!.PreviousNode : home?.Node ?? "";
        row["why"] = isHosted ? home!.Reason : "it is assigned to a node on its next use";
        return row;
    }
}
