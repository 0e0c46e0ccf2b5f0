using System.Text.Json.Nodes;
using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>
/// Reads and writes the rows of <see cref="PlacementSchema.Parts"/> within one transaction. The column <c>life</c> is a
/// node incarnation.
/// </summary>
internal sealed class MediaPartTable(StoreAddress store, StoreSession db)
{
    private readonly string _parts = store.Table(PlacementSchema.Parts);

    public async Task<ILookup<string, MediaPart>> ByConferenceAsync()
    {
        var rows = await db.ReadAsync(
                row =>
                    (
                        Conference: row.GetString(0),
                        Part: new MediaPart(
                            row.GetInt64(1),
                            row.GetString(2),
                            row.GetString(3),
                            row.GetInt32(4),
                            row.GetDouble(5),
                            ParseTraffic(row.GetString(6))
                        )
                        {
                            Relays = row.GetInt32(7),
                        }
                    ),
                $"SELECT conference, life, node, zone, people, units, traffic, relays FROM {_parts} ORDER BY life"
            )
            .ConfigureAwait(false);
        return rows.ToLookup(row => row.Conference, row => row.Part, StringComparer.Ordinal);
    }

    /// <summary>Replaces the parts of a conference.</summary>
    public async Task WriteAsync(string conference, IEnumerable<MediaPart> parts)
    {
        await db.RunAsync($"DELETE FROM {_parts} WHERE conference = @conference", ("conference", conference))
            .ConfigureAwait(false);
        foreach (var part in parts)
        {
            var traffic = new JsonObject(
                part.Traffic.Select(zone => KeyValuePair.Create(zone.Key, (JsonNode?)Math.Round(zone.Value, 2)))
            );
            await db.RunAsync(
                    $"""
                    INSERT INTO {_parts}(conference, life, node, zone, people, units, traffic, relays)
                    VALUES(@conference, @life, @node, @zone, @people, @units, @traffic, @relays)
                    """,
                    ("conference", conference),
                    ("life", part.IncarnationId),
                    ("node", part.Node),
                    ("zone", part.Zone),
                    ("people", part.People),
                    ("units", part.Units),
                    ("traffic", traffic.ToJsonString()),
                    ("relays", part.Relays)
                )
                .ConfigureAwait(false);
        }
    }

    public Task WriteRelaysAsync(string conference, long incarnationId, int relays) =>
        db.RunAsync(
            $"UPDATE {_parts} SET relays = @relays WHERE conference = @conference AND life = @life",
            ("conference", conference),
            ("life", incarnationId),
            ("relays", relays)
        );

    public Task DeleteOrphansAsync() =>
        db.RunAsync(
            $"""
            DELETE FROM {_parts}
            WHERE conference NOT IN (SELECT conference FROM {store.Table(PlacementSchema.Rooms)})
            """
        );

    private static Dictionary<string, double> ParseTraffic(string json) =>
        JsonNode
            .Parse(json)!
            .AsObject()
            .ToDictionary(zone => zone.Key, zone => (double)zone.Value!, StringComparer.Ordinal);
}
