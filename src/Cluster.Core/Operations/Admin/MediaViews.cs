using System.Text.Json.Nodes;
using ActorCluster.Placement;

namespace ActorCluster.Admin;

/// <summary>
/// Builds two tables for operators: the media servers of each conference that is spread over several servers by media
/// relays, and the links between zones. Traffic figures are not measured: they are the estimates by which conferences
/// are placed on servers.
/// </summary>
internal static class MediaViews
{
    /// <summary>
    /// Returns a row for each server of each conference. The servers are sorted by node name, because they are stored
    /// by incarnation id, which is random.
    /// </summary>
    public static JsonArray Servers(IEnumerable<MediaRoom> rooms, PlacementView view) =>
        ViewFormat.Table(
            from room in rooms
            from part in room.Parts.OrderBy(part => part.Node, StringComparer.Ordinal)
            join node in view.Nodes on part.IncarnationId equals node.IncarnationId
            select (room.Conference, Part: part, Load: part.Units / node.Units),
            server =>
                new()
                {
                    ["conference"] = server.Conference,
                    ["node"] = server.Part.Node,
                    ["zone"] = server.Part.Zone,
                    ["participants"] = server.Part.People,
                    ["relays"] = server.Part.Relays,
                    ["mediaLoad"] = Math.Round(server.Load, 2),
                    ["linkMbit"] = Math.Round(server.Part.Traffic.Values.Sum(), 1),
                }
        );

    /// <summary>Returns a row for each link between zones that has a configured capacity or carries traffic.</summary>
    public static JsonArray Links(PlacementView view)
    {
        var zones = view
            .Nodes.Select(node => node.Zone)
            .Where(zone => zone.Length > 0)
            .ToHashSet(StringComparer.Ordinal);
        var links = zones
            .SelectMany(one => zones.Where(other => other != one), ZoneLinks.Key)
            .Union(view.Links.Capacities.Keys)
            .Select(link =>
                (
                    Name: $"{link.Item1}/{link.Item2}",
                    Mbit: view.Carried(link),
                    Capacity: view.Links.Capacities.GetValueOrDefault(link)
                )
            );
        return ViewFormat.Table(
            links.Where(link => link.Mbit + link.Capacity > 0).OrderBy(link => link.Name, StringComparer.Ordinal),
            link =>
                new()
                {
                    ["link"] = link.Name,
                    ["linkMbit"] = Math.Round(link.Mbit, 1),
                    ["capacityMbit"] = link.Capacity > 0 ? link.Capacity : null,
                }
        );
    }
}
