using System.Data.Common;
using ActorCluster.Events;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>
/// Reads and writes the tables of <see cref="PlacementSchema"/> within one transaction. In the SQL, <c>life</c> is a
/// node incarnation, and <c>ac_life</c> is the membership table. <see cref="PlacementSchema.Rooms"/> explains the load
/// columns.
/// </summary>
internal sealed class MediaRoomTable(StoreAddress store, StoreSession db)
{
    private readonly string _rooms = store.Table(PlacementSchema.Rooms);
    private readonly string _servers = store.Table(PlacementSchema.Servers);
    private readonly string _series = store.Table(PlacementSchema.Series);
    private readonly string _relayServers = store.Table(PlacementSchema.RelayServers);
    private readonly string _incarnations = store.Table("ac_life");

    public MediaPartTable Parts { get; } = new(store, db);

    /// <summary>Reads the node incarnations that are not down, the oldest first.</summary>
    public Task<List<MediaNode>> NodesAsync() =>
        db.ReadAsync(
            row => new MediaNode(
                row.GetInt64(0),
                row.GetString(1),
                row.GetString(2),
                row.GetDouble(3),
                row.GetString(4) == StoredState.Up,
                row.IsDBNull(5) ? MediaServerState.None : Enum.Parse<MediaServerState>(row.GetString(5)),
                row.IsDBNull(6) ? default : FromUnixMs(row.GetInt64(6))
            )
            {
                Address = row.GetString(7),
                HasRelays = !row.IsDBNull(8),
            },
            $"""
            SELECT l.id, l.name, l.zone, l.capacity, l.state, s.state, s.reported_at, l.address, r.life
            FROM {_incarnations} l LEFT JOIN {_servers} s ON s.life = l.id LEFT JOIN {_relayServers} r ON r.life = l.id
            WHERE l.state <> '{StoredState.Down}' ORDER BY CASE WHEN l.place = 0 THEN 1 ELSE 0 END, l.place, l.id
            """
        );

    /// <summary>Reads all media rooms, including those of incarnations that are down.</summary>
    public async Task<List<MediaRoom>> RoomsAsync()
    {
        var parts = await Parts.ByConferenceAsync().ConfigureAwait(false);
        return await db.ReadAsync(
                row => ReadRoom(row) with { Parts = [.. parts[row.GetString(0)]] },
                $"""
                SELECT conference, node, life, people, reserved, zones, reason, present, opened_at, most_people, most,
                    announced, placed_at
                FROM {_rooms}
                ORDER BY placed_at
                """
            )
            .ConfigureAwait(false);
    }

    /// <summary>Reads the typical size of a series, or <see cref="TypicalSize.Unknown"/> if none is stored.</summary>
    public async Task<TypicalSize> TypicalAsync(string series)
    {
        var rows = await db.ReadAsync(
                row => new TypicalSize(row.GetInt32(0), row.GetDouble(1), row.GetDouble(2)),
                $"SELECT conferences, people, units FROM {_series} WHERE series = @series",
                ("series", series)
            )
            .ConfigureAwait(false);
        return rows.FirstOrDefault() ?? TypicalSize.Unknown;
    }

    /// <summary>Writes a room with its parts, and records its node in the <see cref="HomeTable"/>.</summary>
    public async Task WriteAsync(MediaRoom room, DateTimeOffset now)
    {
        var homes = new HomeTable(store, db, HomeTable.Conference);
        await homes.DeleteAllExceptAsync($"SELECT conference FROM {_rooms}").ConfigureAwait(false);
        await homes.WriteAsync(new Home(room.Conference, room.Node, room.IncarnationId, "")).ConfigureAwait(false);
        await WriteRoomAsync(room, now).ConfigureAwait(false);
        await Parts.WriteAsync(room.Conference, room.Parts).ConfigureAwait(false);
    }

    private Task<int> WriteRoomAsync(MediaRoom room, DateTimeOffset now) =>
        db.RunAsync(
            $"""
            INSERT INTO {_rooms}(
                conference, node, life, people, announced, reserved, zones, reason,
                placed_at, present, opened_at, most_people, most)
            VALUES(
                @conference, @node, @life, @people, @announced, @reserved, @zones, @reason,
                @now, @present, @opened, @mostPeople, @most)
            ON CONFLICT (conference) DO UPDATE SET
                node = excluded.node, life = excluded.life, people = excluded.people, announced = excluded.announced,
                reserved = excluded.reserved, zones = excluded.zones, reason = excluded.reason,
                placed_at = excluded.placed_at, present = excluded.present, opened_at = excluded.opened_at,
                most_people = excluded.most_people, most = excluded.most
            """,
            ("conference", room.Conference),
            ("node", room.Node),
            ("life", room.IncarnationId),
            ("people", room.ExpectedParticipants),
            ("announced", room.IsAnnounced ? 1 : 0),
            ("reserved", room.ReservedUnits),
            ("zones", room.Zones.ToString()),
            ("reason", room.Reason),
            ("now", now.ToUnixTimeMilliseconds()),
            ("present", room.PresentUnits),
            ("opened", room.OpenedAt?.ToUnixTimeMilliseconds() ?? 0),
            ("mostPeople", room.PeakParticipants),
            ("most", room.PeakUnits)
        );

    /// <summary>Writes the columns that a node's report changes.</summary>
    public Task WriteReportedUseAsync(MediaRoom room) =>
        db.RunAsync(
            $"""
            UPDATE {_rooms}
            SET present = @present, opened_at = @opened, most_people = @mostPeople, most = @most
            WHERE conference = @conference
            """,
            ("conference", room.Conference),
            ("present", room.PresentUnits),
            ("opened", room.OpenedAt?.ToUnixTimeMilliseconds() ?? 0),
            ("mostPeople", room.PeakParticipants),
            ("most", room.PeakUnits)
        );

    public async Task DeleteAsync(string conference)
    {
        await db.RunAsync($"DELETE FROM {_rooms} WHERE conference = @conference", ("conference", conference))
            .ConfigureAwait(false);
        await Parts.WriteAsync(conference, []).ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes the rooms that were placed more than a day ago and are empty or on a downed node. Their conferences have
    /// ended, or will ask for a room again.
    /// </summary>
    public Task DeleteStaleRoomsAsync(DateTimeOffset now) =>
        db.RunAsync(
            $"""
            DELETE FROM {_rooms}
            WHERE placed_at < @before
                AND (present = 0 OR life NOT IN (SELECT id FROM {_incarnations} WHERE state <> '{StoredState.Down}'))
            """,
            ("before", now.AddDays(-1).ToUnixTimeMilliseconds())
        );

    public async Task WriteServerAsync(long incarnationId, MediaServerState state, DateTimeOffset now)
    {
        await db.RunAsync(
                $"""
                DELETE FROM {_servers}
                WHERE life NOT IN (SELECT id FROM {_incarnations} WHERE state <> '{StoredState.Down}')
                """
            )
            .ConfigureAwait(false);
        await db.RunAsync(
                $"""
                INSERT INTO {_servers}(life, state, reported_at) VALUES(@life, @state, @now)
                ON CONFLICT (life) DO UPDATE SET state = excluded.state, reported_at = excluded.reported_at
                """,
                ("life", incarnationId),
                ("state", state.ToString()),
                ("now", now.ToUnixTimeMilliseconds())
            )
            .ConfigureAwait(false);
    }

    public async Task WriteHasRelaysAsync(long incarnationId, bool hasRelays)
    {
        await db.RunAsync(
                $"DELETE FROM {_relayServers} WHERE life = @life OR life NOT IN (SELECT life FROM {_servers})",
                ("life", incarnationId)
            )
            .ConfigureAwait(false);
        if (hasRelays)
            await db.RunAsync($"INSERT INTO {_relayServers}(life) VALUES(@life)", ("life", incarnationId))
                .ConfigureAwait(false);
    }

    /// <summary>Deletes the series that have not been updated for a year.</summary>
    public Task DeleteStaleSeriesAsync(DateTimeOffset now) =>
        db.RunAsync(
            $"DELETE FROM {_series} WHERE learned_at < @before",
            ("before", now.AddDays(-365).ToUnixTimeMilliseconds())
        );

    /// <summary>Stores the typical size of a series.</summary>
    public Task WriteTypicalAsync(string series, TypicalSize size, DateTimeOffset now) =>
        db.RunAsync(
            $"""
            INSERT INTO {_series}(series, conferences, people, units, learned_at)
            VALUES(@series, @conferences, @people, @units, @now)
            ON CONFLICT (series) DO UPDATE SET
                conferences = excluded.conferences, people = excluded.people, units = excluded.units,
                learned_at = excluded.learned_at
            """,
            ("series", series),
            ("conferences", size.Count),
            ("people", size.Participants),
            ("units", size.Units),
            ("now", now.ToUnixTimeMilliseconds())
        );

    private static MediaRoom ReadRoom(DbDataReader row) =>
        new()
        {
            Conference = row.GetString(0),
            Node = row.GetString(1),
            IncarnationId = row.GetInt64(2),
            ExpectedParticipants = row.GetInt32(3),
            IsAnnounced = row.GetInt32(11) != 0,
            ReservedUnits = row.GetDouble(4),
            PlacedAt = FromUnixMs(row.GetInt64(12)),
            Zones = ZoneDistribution.Parse(row.GetString(5)),
            Reason = row.GetString(6),
            PresentUnits = row.GetDouble(7),
            OpenedAt = row.GetInt64(8) is > 0 and var opened ? FromUnixMs(opened) : null,
            PeakParticipants = row.GetInt32(9),
            PeakUnits = row.GetDouble(10),
        };

    private static DateTimeOffset FromUnixMs(long milliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(milliseconds);
}
