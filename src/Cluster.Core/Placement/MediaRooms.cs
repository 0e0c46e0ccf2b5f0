using System.Collections.Immutable;
using ActorCluster.Storage;

namespace ActorCluster.Placement;

/// <inheritdoc cref="IMediaRooms" />
/// <param name="store">Its tables must be there.</param>
/// <param name="rules">The same on every node.</param>
/// <param name="random">Draws between equals.</param>
/// <param name="time">For the age of reports. Nodes' clocks may differ by seconds.</param>
internal sealed class MediaRooms(StoreAddress store, PlacementRules rules, Random random, TimeProvider time)
    : IMediaRooms,
        IAsyncDisposable
{
    private readonly MediaRoomStore _store = new(store);

    public Task<PlacementDecision> PlaceAsync(PlacementRequest request) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, present) = await ReadAsync(table, request.Conference, now).ConfigureAwait(false);
                if (present is not null && view.Has(present))
                    return Standing(present, view);
                var decision = await DecideAsync(table, request, present, view).ConfigureAwait(false);
                if (decision.Node is null)
                    return decision;
                await table.DeleteLostAsync(now).ConfigureAwait(false);
                await table.Parts.DeleteOrphansAsync().ConfigureAwait(false);
                await table
                    .WriteAsync(MediaRoom.Of(decision, ZonesOf(request, present, view), present, now), now)
                    .ConfigureAwait(false);
                return decision;
            }
        );

    public Task<PlacementDecision> ExplainAsync(PlacementRequest request) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, present) = await ReadAsync(table, request.Conference, now).ConfigureAwait(false);
                return present is not null && view.Has(present)
                    ? Standing(present, view)
                    : await DecideAsync(table, request, present, view).ConfigureAwait(false);
            }
        );

    public Task<PlacementDecision> MoveAsync(string conference, string? to = null) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, present) = await ReadAsync(table, conference, now).ConfigureAwait(false);
                if (present is null)
                    return new PlacementDecision
                    {
                        Conference = conference,
                        Reason = "it has no media room that could move",
                    };
                if (present.Node == to && view.Has(present))
                    return Standing(present, view);
                var decision = Placer.Decide(
                    conference,
                    ExpectedSize.OfPeopleIn(present, now),
                    present.Zones,
                    view.Without(present, to),
                    rules.Policy,
                    random
                );
                if (decision.Node is not null)
                    await table
                        .WriteAsync(MediaRoom.Of(decision, present.Zones, present, now), now)
                        .ConfigureAwait(false);
                return to is null ? decision : decision with { HasRelays = false }; // Relays would undo the operator's choice.
            }
        );

    public Task<Assignment> AssignAsync(AssignmentRequest request) =>
        RunAsync(
            async (table, now) =>
            {
                var (view, present) = await ReadAsync(table, request.Conference, now).ConfigureAwait(false);
                var assignment = ParticipantPlacer.Decide(request, view);
                if (assignment.Home is null)
                    return assignment;
                var room = MediaRoom.Of(request.Conference, assignment, present, now);
                if (room.IncarnationId == present?.IncarnationId)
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
                    if (rooms[i].IncarnationId != report.IncarnationId || report.Server == MediaServerState.None)
                        continue; // A server that is gone sees nobody, and its people need room elsewhere.
                    var seen = rooms[i].Seen(report.Conferences.GetValueOrDefault(rooms[i].Conference), now);
                    if (seen == rooms[i])
                        continue;
                    await table.WriteSeenAsync(seen).ConfigureAwait(false);
                    rooms[i] = seen;
                }
                return Balance.Leaving(
                    report.IncarnationId,
                    new PlacementView(
                        rules.Order(await table.NodesAsync().ConfigureAwait(false)),
                        rooms,
                        rules.Links,
                        now
                    ),
                    rules.Policy,
                    report.Staying
                );
            }
        );

    public Task ReleaseAsync(string conference, long incarnationId) =>
        RunAsync(
            async (table, now) =>
            {
                if (
                    (await table.RoomsAsync().ConfigureAwait(false)).Find(r =>
                        r.Conference == conference && r.IncarnationId == incarnationId
                    )
                    is not { } room
                )
                    return false;
                await table.DeleteAsync(conference).ConfigureAwait(false);
                if (room.MostPeople == 0)
                    return true; // Nobody came, and nobody will know why.
                await table.DeleteForgottenAsync(now).ConfigureAwait(false);
                foreach (var series in new[] { ConferenceSeries.All, ConferenceSeries.Of(conference) }.Distinct())
                    await table
                        .WriteTypicalAsync(
                            series,
                            (await table.TypicalAsync(series).ConfigureAwait(false)).With(room.MostPeople, room.Most),
                            now
                        )
                        .ConfigureAwait(false);
                return true;
            }
        );

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    private Task<T> RunAsync<T>(Func<MediaRoomTable, DateTimeOffset, Task<T>> work) =>
        _store.RunAloneAsync(db => work(new MediaRoomTable(store, db), time.GetUtcNow()));

    private async Task<(PlacementView View, MediaRoom? Present)> ReadAsync(
        MediaRoomTable table,
        string conference,
        DateTimeOffset now
    )
    {
        var (nodes, rooms) = (
            await table.NodesAsync().ConfigureAwait(false),
            await table.RoomsAsync().ConfigureAwait(false)
        );
        return (
            new PlacementView(rules.Order(nodes), rooms, rules.Links, now),
            rooms.Find(r => r.Conference == conference)
        );
    }

    private async Task<PlacementDecision> DecideAsync(
        MediaRoomTable table,
        PlacementRequest request,
        MediaRoom? former,
        PlacementView view
    )
    {
        var series = ConferenceSeries.Of(request.Conference);
        var size =
            former is { OpenedAt: not null } ? ExpectedSize.OfPeopleIn(former, view.Now) // Whatever was announced, they are there.
            : request.People is { } people ? ExpectedSize.Said(people, request.HasCameras, request.IsWebinar)
            : former is not null ? ExpectedSize.OfPeopleIn(former, view.Now)
            : TypicalSize.Expect(
                series,
                await table.TypicalAsync(series).ConfigureAwait(false),
                await table.TypicalAsync(ConferenceSeries.All).ConfigureAwait(false),
                view
            );
        return Placer.Decide(request.Conference, size, ZonesOf(request, former, view), view, rules.Policy, random);
    }

    private static PeopleByZone ZonesOf(PlacementRequest request, MediaRoom? former, PlacementView view) =>
        former?.Zones ?? PeopleByZone.In(view.Nodes.LastOrDefault(n => n.Address == request.CameBy)?.Zone ?? "");

    /// <summary>Where a room is, by the reason of then and the figures of now.</summary>
    private static PlacementDecision Standing(MediaRoom room, PlacementView view)
    {
        var size = ExpectedSize.OfPeopleIn(room, view.Now);
        return new()
        {
            Conference = room.Conference,
            Node = room.Node,
            IncarnationId = room.IncarnationId,
            HasRelays = view.Nodes.Any(node => node.IncarnationId == room.IncarnationId && node.HasRelays),
            Reason = room.Reason,
            People = size.People,
            Units = size.Units,
            Candidates = view.Weigh(room.Conference, size, room.Zones),
        };
    }
}
