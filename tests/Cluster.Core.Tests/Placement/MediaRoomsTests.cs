using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Placement;

public sealed class SqliteMediaRoomsTests() : MediaRoomsTests(new TestStore());

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresMediaRoomsTests(PostgresMediaRoomsTests.Server server)
    : MediaRoomsTests(new TestStore(server.Postgres.Store(PostgresServer.NewSchema()))),
        IClassFixture<PostgresMediaRoomsTests.Server>
{
    public sealed class Server : IDisposable
    {
        public PostgresServer Postgres { get; } = new();

        public void Dispose() => Postgres.Dispose();
    }
}

/// <summary>What holds for both databases.</summary>
public abstract class MediaRoomsTests : IAsyncDisposable
{
    private readonly TestStore _store;
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UnixEpoch.AddDays(20_000));
    private readonly List<MediaRooms> _open = [];

    private protected MediaRoomsTests(TestStore store)
    {
        _store = store;
        string[] placement =
        [
            .. PlacementSchema.Statements(store.Address),
            .. PlacementSchema.ForRelays(store.Address),
        ];
        foreach (var statement in (string[])[.. NodeSchema.Statements(store.Address), .. placement])
            store.Execute(statement);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var rooms in _open)
            await rooms.DisposeAsync();
        _store.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Nodes_that_choose_at_the_same_moment_see_each_others_choice()
    {
        var nodes = await StartAsync("a", "b", "c");
        var placed = await Task.WhenAll(
            Enumerable.Range(0, 30).Select(i => nodes[i % 3].PlaceAsync(new PlacementRequest($"{i}", 5)))
        );
        Assert.Equal(["a 10", "b 10", "c 10"], placed.CountBy(p => p.Node!).Select(n => $"{n.Key} {n.Value}").Order());
    }

    [Fact]
    public async Task A_conference_on_two_servers_counts_on_both_until_it_is_released()
    {
        var nodes = await StartAsync("a", "b");
        var relays = new Dictionary<string, int> { ["large"] = 7 };
        Assert.Null((await nodes[0].PlaceAsync(new PlacementRequest("large", 30))).Node);
        foreach (var life in (long[])[1, 2])
            await nodes[0]
                .ReportAsync(
                    new MediaReport(life, MediaServerState.Serves, new Dictionary<string, MediaUse>())
                    {
                        Relays = relays,
                    }
                );
        var home = await nodes[0].PlaceAsync(new PlacementRequest("large", 30));
        Assert.True(home.HasRelays);

        var people = Enumerable.Range(0, 30).Select(i => new Attendee($"user{i}", "", MediaUse.Expected(1))).ToList();
        var assignment = await nodes[1].AssignAsync(new AssignmentRequest("large", home.IncarnationId, people));

        Assert.Equal(assignment.Parts.Select(part => Math.Round(part.Units / 1_650, 6)), await LoadsAsync());
        Assert.Equal(2, assignment.Parts.Length);
        var draining = new MediaReport(
            3 - home.IncarnationId,
            MediaServerState.Drains,
            new Dictionary<string, MediaUse>()
        )
        {
            Relays = relays,
        };
        Assert.Equal("large", Assert.Single(await nodes[0].ReportAsync(draining)));
        await nodes[0].ReleaseAsync("large", home.IncarnationId);
        Assert.Equal([0, 0], await LoadsAsync());

        async Task<IEnumerable<double>> LoadsAsync() =>
            (await nodes[0].ExplainAsync(new PlacementRequest("other"))).Candidates.Select(node =>
                Math.Round(node.Load, 6)
            );
    }

    [Fact]
    public async Task A_placement_does_not_wait_for_maintenance()
    {
        var nodes = await StartAsync("a");
        using var maintenance = _store.Open();
        using var analyze = maintenance.CreateCommand();
        var table = _store.Address.Table(PlacementSchema.Rooms);
        analyze.CommandText = _store.Address.IsPostgres
            ? $"BEGIN; ANALYZE {table}"
            : $"BEGIN; SELECT count(*) FROM {table}";
        await analyze.ExecuteNonQueryAsync();

        Assert.Equal("a", (await nodes[0].PlaceAsync(new PlacementRequest("standup", 5))).Node);

        analyze.CommandText = "ROLLBACK";
        await analyze.ExecuteNonQueryAsync();
    }

    [Fact]
    public async Task A_conference_that_is_placed_stays_where_it_is()
    {
        var nodes = await StartAsync("a", "b");
        var first = await nodes[0].PlaceAsync(new PlacementRequest("c", 20));
        var again = await nodes[1].PlaceAsync(new PlacementRequest("c", 3));
        Assert.Equal((first.Node, first.IncarnationId, first.Reason), (again.Node, again.IncarnationId, again.Reason));
    }

    [Fact]
    public async Task What_was_only_asked_takes_no_place()
    {
        var nodes = await StartAsync("a", "b");
        for (var i = 0; i < 3; i++)
            Assert.Equal("a", (await nodes[0].ExplainAsync(new PlacementRequest("c", 20))).Node);
        Assert.Equal(0, (await nodes[0].ExplainAsync(new PlacementRequest("c", 20))).Candidates[0].Conferences);
    }

    [Fact]
    public async Task Rooms_of_a_node_that_is_out_are_placed_anew_for_who_was_there()
    {
        var nodes = await StartAsync("a", "b");
        await nodes[0].PlaceAsync(new PlacementRequest("c", 4));
        await nodes[0]
            .ReportAsync(
                new MediaReport(
                    1,
                    MediaServerState.Serves,
                    new Dictionary<string, MediaUse> { ["c"] = MediaUse.Expected(12) }
                )
            );
        _store.Execute($"UPDATE {_store.Address.Table("ac_life")} SET state = 'Out' WHERE id = 1");

        var anew = await nodes[1].PlaceAsync(new PlacementRequest("c"));
        Assert.Equal(("b", 2L, MediaUse.Expected(12).Units), (anew.Node, anew.IncarnationId, anew.Units));
    }

    [Fact]
    public async Task Rooms_of_a_media_server_that_is_gone_are_placed_anew_for_who_was_there()
    {
        var nodes = await StartAsync("a", "b");
        Assert.Equal("a", (await nodes[0].PlaceAsync(new PlacementRequest("c", 4))).Node);
        await nodes[0]
            .ReportAsync(
                new MediaReport(
                    1,
                    MediaServerState.Serves,
                    new Dictionary<string, MediaUse> { ["c"] = MediaUse.Expected(12) }
                )
            );
        await nodes[0].ReportAsync(new MediaReport(1, MediaServerState.None, new Dictionary<string, MediaUse>()));

        var anew = await nodes[0].PlaceAsync(new PlacementRequest("c", 4));
        Assert.Equal(("b", MediaUse.Expected(12).Units), (anew.Node, anew.Units));
    }

    [Fact]
    public async Task People_who_have_just_moved_fill_their_new_node_before_it_reports()
    {
        var nodes = await StartAsync("a", "b");
        foreach (var name in (string[])["c", "d"])
            await nodes[0].PlaceAsync(new PlacementRequest(name));
        await nodes[0].MoveAsync("d", "a");
        await nodes[0]
            .ReportAsync(
                new MediaReport(
                    1,
                    MediaServerState.Drains,
                    new Dictionary<string, MediaUse> { ["c"] = MediaUse.Expected(20), ["d"] = MediaUse.Expected(20) }
                )
            );

        Assert.Equal("b", (await nodes[0].MoveAsync("c")).Node);
        Assert.Contains(
            "b has 510 of 1650 units free",
            (await nodes[0].MoveAsync("d")).Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_node_that_drains_keeps_its_conferences_until_they_move()
    {
        var nodes = await StartAsync("a", "b");
        await nodes[0].PlaceAsync(new PlacementRequest("c", 4));
        await nodes[0].ReportAsync(new MediaReport(1, MediaServerState.Drains, new Dictionary<string, MediaUse>()));

        Assert.Equal("a", (await nodes[0].PlaceAsync(new PlacementRequest("c", 4))).Node);
        Assert.Equal("b", (await nodes[0].PlaceAsync(new PlacementRequest("d", 4))).Node);
        Assert.Equal("b", (await nodes[0].MoveAsync("c")).Node);
        Assert.Equal("b", (await nodes[0].PlaceAsync(new PlacementRequest("c", 4))).Node);
        Assert.Null((await nodes[0].MoveAsync("c", "a")).Node);
        Assert.Null((await nodes[0].MoveAsync("not there")).Node);
    }

    [Fact]
    public async Task What_has_ended_weighs_nothing_and_teaches_what_comes_next()
    {
        var nodes = await StartAsync("a", "b");
        for (var week = 1; week <= 5; week++)
        {
            var placed = await nodes[0].PlaceAsync(new PlacementRequest($"all-hands-{week}"));
            await nodes[0]
                .ReportAsync(
                    new MediaReport(
                        placed.IncarnationId,
                        MediaServerState.Serves,
                        new Dictionary<string, MediaUse> { [$"all-hands-{week}"] = MediaUse.Expected(25) }
                    )
                );
            await nodes[1].ReleaseAsync($"all-hands-{week}", placed.IncarnationId);
            await nodes[1].ReleaseAsync($"all-hands-{week}", placed.IncarnationId); // Its first answer may have been lost.
        }
        var next = await nodes[1].ExplainAsync(new PlacementRequest("all-hands-6"));
        Assert.Equal((25, 0.0), (next.People, next.Candidates.Sum(c => c.Load)));
        Assert.Contains("estimated from the series all-hands", next.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Whoever_ends_a_former_room_does_not_end_the_present_one()
    {
        var nodes = await StartAsync("a", "b");
        var former = await nodes[0].PlaceAsync(new PlacementRequest("c", 4));
        var present = await nodes[0].MoveAsync("c");
        await nodes[0].ReleaseAsync("c", former.IncarnationId);
        Assert.Equal(present.Node, (await nodes[0].PlaceAsync(new PlacementRequest("c", 4))).Node);
    }

    [Fact]
    public async Task What_fits_no_node_is_refused_and_reserves_nothing()
    {
        var nodes = await StartAsync("a");
        Assert.Null((await nodes[0].PlaceAsync(new PlacementRequest("c", 200))).Node);
        Assert.Equal(0, (await nodes[0].ExplainAsync(new PlacementRequest("d", 2))).Candidates[0].Load);
    }

    [Fact]
    public async Task Without_the_store_a_call_ends_in_a_typed_failure_and_works_again_later()
    {
        var nodes = await StartAsync("a");
        var rooms = _store.Address.Table(PlacementSchema.Rooms);
        _store.Execute($"ALTER TABLE {rooms} RENAME TO gone");
        await Assert.ThrowsAsync<StoreUnavailableException>(() => nodes[0].PlaceAsync(new PlacementRequest("c", 4)));
        _store.Execute(
            $"ALTER TABLE {(_store.Address.IsPostgres ? _store.Address.Table("gone") : "gone")} RENAME TO {PlacementSchema.Rooms}"
        );
        Assert.Equal("a", (await nodes[0].PlaceAsync(new PlacementRequest("c", 4))).Node);
    }

    /// <summary>Members with a media server, numbered from 1; each has its own connection.</summary>
    private async Task<MediaRooms[]> StartAsync(params string[] names)
    {
        var nodes = names
            .Select(_ => new MediaRooms(
                _store.Address,
                PlacementRules.Default with
                {
                    Hosts = [.. names],
                },
                random: null,
                _time
            ))
            .ToArray();
        _open.AddRange(nodes);
        for (var i = 0; i < names.Length; i++)
        {
            _store.Execute(
                $"""
                INSERT INTO {_store.Address.Table(
                    "ac_life"
                )}(id, name, address, uid, url, description, roles, zone, capacity, cluster, pulse, state, place, why)
                VALUES({i + 1}, '{names[i]}', '', 0, '', '', '', '', 1, 'c1', 0, 'In', {i + 1}, '')
                """
            );
            await nodes[i]
                .ReportAsync(new MediaReport(i + 1, MediaServerState.Serves, new Dictionary<string, MediaUse>()));
        }
        return nodes;
    }
}
