using ActorCluster.ChatRooms;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Rooms;

/// <summary>Most servers sort texts by a language's rules, so ids with one prefix do not stand together.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class CollationTests(PostgresServer server) : IClassFixture<PostgresServer>
{
    private static readonly string[] s_rooms =
    [
        "!",
        "42",
        "Alpha",
        "a-b",
        "ab",
        "booking",
        "lobby",
        "Zulu",
        "zz top",
        "会議",
    ];

    [Fact]
    public void The_tests_server_ignores_punctuation_and_case_at_first() =>
        Assert.Equal(
            "room/a room/B room-m room/z",
            server.Execute(
                "SELECT string_agg(id, ' ' ORDER BY id) FROM unnest(ARRAY['room/z', 'room-m', 'room/B', 'room/a']) id"
            )
        );

    [Theory]
    [InlineData("shifted", "")]
    [InlineData("unshifted", "TEMPLATE template0 ICU_LOCALE 'en-US'")]
    [InlineData("bytewise", "TEMPLATE template0 LOCALE_PROVIDER libc LOCALE 'C'")]
    public async Task Pages_list_every_room_once_between_the_applications_actors(string database, string collation)
    {
        server.Execute($"CREATE DATABASE {database} {collation}");
        using var store = new TestStore(
            new StoreAddress(true, $"{server.ConnectionString};Database={database}", "public")
        );
        using var connections = store.Address.Postgres;
        store.Execute(
            $"""
            INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, message)
            SELECT id, 1, FALSE, 0, '' FROM (
                SELECT 'room/' || unnest(ARRAY['{string.Join("', '", s_rooms)}'])
                UNION SELECT 'private/x8Fq'
                UNION SELECT kind || n FROM unnest(ARRAY['room-booking-', 'rooms/', 'private-', 'order-', 'user-']) kind, generate_series(1, 600) n) ids(id)
            """
        );
        var catalog = new RoomCatalog(store.Address, new StoreReader(store.Address));

        Assert.Equal(
            s_rooms.Order(StringComparer.Ordinal),
            await AllPagesAsync((after, limit) => catalog.ListPublicAsync(after, limit))
        );
        Assert.Equal(
            s_rooms.Order(StringComparer.Ordinal),
            await AllPagesAsync(
                (after, limit) => catalog.ListPublicAsync(after, limit, room => room.Room == s_rooms[0])
            )
        );
        Assert.Equal(
            s_rooms.Append(RoomKey.Private("x8Fq")).Order(StringComparer.Ordinal),
            await AllPagesAsync(catalog.ListAsync)
        );
    }

    private static async Task<IEnumerable<string>> AllPagesAsync(
        Func<string, int, Task<List<ActorCluster.ChatRooms.RoomInfo>>> list
    )
    {
        const int Limit = 4;
        List<string> rooms = [];
        for (var isFull = true; isFull; )
        {
            var page = await list(rooms.LastOrDefault() ?? "", Limit);
            rooms.AddRange(page.Select(room => room.Room));
            isFull = page.Count == Limit;
        }
        return rooms.Order(StringComparer.Ordinal);
    }
}
