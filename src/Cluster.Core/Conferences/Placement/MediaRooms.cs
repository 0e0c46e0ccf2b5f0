using System.Collections.Immutable;
using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <summary>
/// Implements <see cref="IMediaRooms"/>. Each call reads the nodes and rooms, applies the pure placement rules, and
/// writes the result, all in one exclusive transaction.
/// </summary>
/// <param name="store">The database, which must have the tables of <see cref="PlacementSchema"/>.</param>
/// <param name="rules">The placement settings, which are the same on every node.</param>
/// <param name="random">Breaks ties between equal nodes; null to take the first.</param>
/// <param name="time">The clock for the age of reports. Nodes' clocks may differ by seconds.</param>
internal sealed class MediaRooms(StoreAddress store, PlacementRules rules, Random? random, TimeProvider time)
    : IMediaRooms,
        IAsyncDisposable
{
    private readonly MediaRoomStore _store = new(store);

    public Task<PlacementDecision> PlaceAsync(PlacementRequest request) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, existing) = await ReadAsync(table, request.Conference, now).ConfigureAwait(false);
                if (existing is not null && view.Has(existing))
                    return DescribeExisting(existing, view);
                var decision = await DecideAsync(table, request, existing, view).ConfigureAwait(false);
                if (decision.Node is null)
                    return decision;
                await table.DeleteStaleRoomsAsync(now).ConfigureAwait(false);
                await table.Parts.DeleteOrphansAsync().ConfigureAwait(false);
                await table
                    .WriteAsync(MediaRoom.Of(decision, ZonesOf(request, existing, view), existing, now), now)
                    .ConfigureAwait(false);
                return decision;
            }
        );

    public Task<PlacementDecision> ExplainAsync(PlacementRequest request) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, existing) = await ReadAsync(table, request.Conference, now).ConfigureAwait(false);
                return existing is not null && view.Has(existing)
                    ? DescribeExisting(existing, view)
                    : await DecideAsync(table, request, existing, view).ConfigureAwait(false);
            }
        );

    public Task<PlacementDecision> MoveAsync(string conference, string? to = null) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, existing) = await ReadAsync(table, conference, now).ConfigureAwait(false);
                if (existing is null)
                    return new PlacementDecision
                    {
                        Conference = conference,
                        Reason = "it has no media room that could move",
                    };
                if (existing.Node == to && view.Has(existing))
                    return DescribeExisting(existing, view);
                var decision = Placer.Decide(
                    conference,
                    ExpectedSize.FromRoom(existing, now),
                    existing.Zones,
                    view.ForMove(existing, to),
                    rules.Policy,
                    random
                );
                if (decision.Node is not null)
                    await table
                        .WriteAsync(MediaRoom.Of(decision, existing.Zones, existing, now), now)
                        .ConfigureAwait(false);

                // If an operator has named the target node, disable media relays for the conference. They would assign
                // the participants to other servers again, and so undo the move.
                return to is null ? decision : decision with { HasRelays = false };
            }
        );

    public Task<Assignment> AssignAsync(AssignmentRequest request) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, existing) = await ReadAsync(table, request.Conference, now).ConfigureAwait(false);
                var assignment = ParticipantPlacer.Decide(request, view);
                if (assignment.Home is null)
                    return assignment;
                var room = MediaRoom.Of(request.Conference, assignment, existing, now);
                if (room.IncarnationId == existing?.IncarnationId)
                    await table.Parts.WriteAsync(room.Conference, room.Parts).ConfigureAwait(false);
                else
                    await table.WriteAsync(room, now).ConfigureAwait(false);
                return assignment;
            }
        );

    public Task<ImmutableArray<string>> ReportAsync(MediaReport report) =>
        RunAsync(
            async (table, now) =>
            {
                await table.WriteServerAsync(report.IncarnationId, report.Server, now).ConfigureAwait(false);
                await table.WriteHasRelaysAsync(report.IncarnationId, report.Relays is not null).ConfigureAwait(false);
                var rooms = await table.RoomsAsync().ConfigureAwait(false);
                for (var i = 0; i < rooms.Count; i++)
                {
                    var relays = report.Relays?.GetValueOrDefault(rooms[i].Conference) ?? 0;
                    if (rooms[i].Parts.Any(part => part.IncarnationId == report.IncarnationId && part.Relays != relays))
                        await table
                            .Parts.WriteRelaysAsync(rooms[i].Conference, report.IncarnationId, relays)
                            .ConfigureAwait(false);

                    // A server that is gone reports no participants, but their load must be kept to place them
                    // elsewhere.
                    if (rooms[i].IncarnationId != report.IncarnationId || report.Server == MediaServerState.None)
                        continue;
                    var updated = rooms[i]
                        .WithReportedUse(report.Conferences.GetValueOrDefault(rooms[i].Conference), now);
                    if (updated == rooms[i])
                        continue;
                    await table.WriteReportedUseAsync(updated).ConfigureAwait(false);
                    rooms[i] = updated;
                }
                var nodes = await table.NodesAsync().ConfigureAwait(false);
                var view = new PlacementView(rules.Order(nodes), rooms, rules.Links, now);
                return Rebalancer.SelectConferencesToMove(
                    report.IncarnationId,
                    view,
                    rules.Policy,
                    report.PinnedConferences
                );
            }
        );

    public Task ReleaseAsync(string conference, long incarnationId) =>
        RunAsync(
            async (table, now) =>
            {
                var rooms = await table.RoomsAsync().ConfigureAwait(false);
                if (rooms.Find(r => r.Conference == conference && r.IncarnationId == incarnationId) is not { } room)
                    return false;
                await table.DeleteAsync(conference).ConfigureAwait(false);
                if (room.PeakParticipants == 0)
                    return true; // A conference without participants tells nothing about its series.
                await table.DeleteStaleSeriesAsync(now).ConfigureAwait(false);
                foreach (var series in new[] { ConferenceSeries.All, ConferenceSeries.Of(conference) }.Distinct())
                {
                    var typical = await table.TypicalAsync(series).ConfigureAwait(false);
                    await table
                        .WriteTypicalAsync(series, typical.With(room.PeakParticipants, room.PeakUnits), now)
                        .ConfigureAwait(false);
                }
                return true;
            }
        );

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    private Task<T> RunAsync<T>(Func<MediaRoomTable, DateTimeOffset, Task<T>> work) =>
        _store.RunExclusiveAsync(db => work(new MediaRoomTable(store, db), time.GetUtcNow()));

    private async Task<(PlacementView View, MediaRoom? Existing)> ReadAsync(
        MediaRoomTable table,
        string conference,
        DateTimeOffset now
    )
    {
        var nodes = await table.NodesAsync().ConfigureAwait(false);
        var rooms = await table.RoomsAsync().ConfigureAwait(false);
        return (
            new PlacementView(rules.Order(nodes), rooms, rules.Links, now),
            rooms.Find(r => r.Conference == conference)
        );
    }

    private async Task<PlacementDecision> DecideAsync(
        MediaRoomTable table,
        PlacementRequest request,
        MediaRoom? previous,
        PlacementView view
    )
    {
        var size = await EstimateSizeAsync(table, request, previous, view).ConfigureAwait(false);
        return Placer.Decide(request.Conference, size, ZonesOf(request, previous, view), view, rules.Policy, random);
    }

    private static async Task<ExpectedSize> EstimateSizeAsync(
        MediaRoomTable table,
        PlacementRequest request,
        MediaRoom? previous,
        PlacementView view
    )
    {
        // Once participants have come, their actual load overrides the announced size.
        if (previous is { OpenedAt: not null })
            return ExpectedSize.FromRoom(previous, view.Now);
        if (request.ExpectedParticipants is { } announced)
            return ExpectedSize.Announced(announced, request.HasCameras, request.IsWebinar);
        if (previous is not null)
            return ExpectedSize.FromRoom(previous, view.Now);

        var series = ConferenceSeries.Of(request.Conference);
        var ofSeries = await table.TypicalAsync(series).ConfigureAwait(false);
        var ofAll = await table.TypicalAsync(ConferenceSeries.All).ConfigureAwait(false);
        return TypicalSize.Expect(series, ofSeries, ofAll, view);
    }

    private static ZoneDistribution ZonesOf(PlacementRequest request, MediaRoom? previous, PlacementView view) =>
        previous?.Zones
        ?? ZoneDistribution.In(view.Nodes.LastOrDefault(n => n.Address == request.OriginAddress)?.Zone ?? "");

    /// <summary>Describes an existing placement, with its original reason and the nodes' current loads.</summary>
    private static PlacementDecision DescribeExisting(MediaRoom room, PlacementView view)
    {
        var size = ExpectedSize.FromRoom(room, view.Now);
        return new()
        {
            Conference = room.Conference,
            Node = room.Node,
            IncarnationId = room.IncarnationId,
            HasRelays = view.Nodes.Any(node => node.IncarnationId == room.IncarnationId && node.HasRelays),
            Reason = room.Reason,
            People = size.Participants,
            Units = size.Units,
            Candidates = view.EvaluateCandidates(room.Conference, size, room.Zones),
        };
    }
}
