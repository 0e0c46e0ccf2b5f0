using System.Collections.Immutable;
using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>
/// The tables through which nodes share their placement decisions. The statements are idempotent and the same for both
/// databases.
/// </summary>
/// <remarks>Times are Unix milliseconds, with 0 for never. The column <c>life</c> is a node incarnation.</remarks>
internal static class PlacementSchema
{
    /// <summary>One row for each conference: the node of its media room, and its load.</summary>
    /// <remarks>
    /// <c>people</c> is the expected number of participants, and <c>most_people</c> the peak. <c>reserved</c>,
    /// <c>present</c> and <c>most</c> are the reserved, the last reported and the peak load, in the units of
    /// <see cref="MediaUse"/>. <c>announced</c> says whether the creator gave the expected size, <c>zones</c> holds the
    /// participants' zones, and <c>opened_at</c> is when a report first showed participants.
    /// </remarks>
    public const string Rooms = "ac_media_room";

    /// <summary>One row for each incarnation, with its last report on its media server.</summary>
    public const string Servers = "ac_media_server";

    /// <summary>
    /// One row for each series of conferences, with its typical size in participants (<c>people</c>) and load
    /// (<c>units</c>). <c>learned_at</c> is when the row was last updated.
    /// </summary>
    public const string Series = "ac_media_series";

    /// <summary>
    /// One row for each server of a conference with relays. <c>traffic</c> is a JSON object of Mbit/s by zone, and
    /// <c>relays</c> the number of streams that the server receives from other servers.
    /// </summary>
    public const string Parts = "ac_media_part";

    /// <summary>One row for each incarnation whose media server has relays.</summary>
    public const string RelayServers = "ac_media_relay";

    /// <summary>Returns the statements that create the tables for media relays.</summary>
    public static ImmutableArray<string> ForRelays(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Parts)}(
                    conference TEXT NOT NULL, life BIGINT NOT NULL, node TEXT NOT NULL, zone TEXT NOT NULL,
                    people INTEGER NOT NULL, units DOUBLE PRECISION NOT NULL, traffic TEXT NOT NULL,
                    relays INTEGER NOT NULL, PRIMARY KEY (conference, life))
                """,
            $"CREATE TABLE IF NOT EXISTS {store.Table(RelayServers)}(life BIGINT PRIMARY KEY)",
        ];

    /// <summary>Returns the statements that create the tables of rooms, servers and series.</summary>
    public static ImmutableArray<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Rooms)}(
                    conference TEXT PRIMARY KEY, node TEXT NOT NULL, life BIGINT NOT NULL, people INTEGER NOT NULL,
                    announced INTEGER NOT NULL, reserved DOUBLE PRECISION NOT NULL, zones TEXT NOT NULL,
                    reason TEXT NOT NULL, placed_at BIGINT NOT NULL, present DOUBLE PRECISION NOT NULL,
                    opened_at BIGINT NOT NULL, most_people INTEGER NOT NULL, most DOUBLE PRECISION NOT NULL)
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Servers)}(
                    life BIGINT PRIMARY KEY, state TEXT NOT NULL, reported_at BIGINT NOT NULL)
                """,
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Series)}(
                    series TEXT PRIMARY KEY, conferences INTEGER NOT NULL, people DOUBLE PRECISION NOT NULL,
                    units DOUBLE PRECISION NOT NULL, learned_at BIGINT NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {Series}_learned ON {store.Table(Series)}(learned_at)",
        ];
}
