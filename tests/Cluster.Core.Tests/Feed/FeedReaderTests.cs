using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Feed;

public sealed class FeedReaderTests
{
    [Fact]
    public async Task No_cursor_rests_on_a_position_that_SQLite_reuses()
    {
        using var store = new TestStore();
        await using var line = new StoreConnection(store.Address);
        store.Execute(Insert(store, "room/first"));
        store.Execute(Insert(store, $"{RoomJournal.ProbePrefix}node1"));

        Assert.Equal(1, await new FeedCursor(line, "audit").LoadAsync());
        Assert.Empty(await new FeedReader(store.Address).ReadAsync(1));
    }

    [Fact]
    public async Task The_retention_keeps_what_a_handler_has_not_had_unless_it_is_abandoned()
    {
        using var store = new TestStore();
        using var journal = new RoomJournal(store.Address);
        var expiry = new ExpiryRows(store.Address, new StoreReader(store.Address));
        for (var seq = 1; seq <= 5; seq++)
            store.Execute(Insert(store, "room/old", seq));
        store.Execute(
            $"INSERT INTO {FeedCursorTable.Name} VALUES('slow', 2, {store.Address.Sql.NowMs}), ('quick', 5, {store.Address.Sql.NowMs})"
        );

        Assert.Equal((2, 2), await DeletableAsync());
        store.Execute($"UPDATE {FeedCursorTable.Name} SET seen_at = seen_at - 8 * 86400000 WHERE name = 'slow'");
        Assert.Equal((5, 5), await DeletableAsync());

        async Task<(long, long)> DeletableAsync() =>
            (
                await journal.FindDeletableAsync(
                    "old",
                    5,
                    new EventRetention(TimeSpan.FromDays(2), 0),
                    DateTimeOffset.UtcNow
                ),
                (await expiry.RangeAsync("room/old", DateTime.UtcNow.Ticks)).LastExpired
            );
    }

    internal static string Insert(TestStore store, string id, int seq = 1) =>
        $"""
            INSERT INTO {store.Address.Table(
                "ac_journal"
            )}(persistence_id, sequence_number, deleted, created, manifest, message)
            VALUES('{id}', {seq}, FALSE, 1000, 'room.left.v1', {(store.Address.IsPostgres ? "''" : "x''")})
            """;
}
