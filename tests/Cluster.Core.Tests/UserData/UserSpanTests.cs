using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using ActorCluster.UserData;

namespace ActorCluster.Tests.UserData;

public sealed class UserSpanTests
{
    [Fact]
    public async Task On_SQLite_a_users_rows_are_found_without_reading_the_other_spans()
    {
        using var store = new TestStore();
        await CheckAsync(store);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task On_PostgreSQL_a_users_rows_are_found_without_reading_the_other_spans()
    {
        using var server = new PostgresServer();
        using var store = new TestStore(server.Store("spans"));
        await CheckAsync(store);
    }

    private static async Task CheckAsync(TestStore store)
    {
        var (at, journal) = (store.Address, store.Address.Table(JournalSchema.Journal));
        using var filled = new FilledJournal(store);
        using var commits = IStoreWriter.For(at);
        var reader = new StoreReader(at);
        var writer = new UserSpanWriter(at, commits.WriteAsync);
        RoomEvent[] spans =
        [
            new SaidEvent("ann", "Gets a reaction that is indexed"),
            new SaidEvent("ann", "Gets a reaction that is not indexed yet"),
            new SaidEvent("eve", "") { IsDeleted = true },
            new SaidEvent("ann", "Only speaks of eve"),
            new ManagedEvent("ann", RoomAct.Invite, "eve", ""),
            new ReactedEvent("eve", 0, "👍", IsOff: false).Apply(new SaidEvent("ann", "Was imported so"), 0),
            new SaidEvent("eve", "Will be damaged"),
            new JoinedEvent("bob"),
        ];
        foreach (var (number, happened) in spans.Index())
            await AddAsync($"room{number}", happened, number);
        store.Execute($"UPDATE {journal} SET message = {Bytes("ff657665")} WHERE persistence_id = 'room/room6'");
        await FollowAsync();
        await AddAsync("room0", new ReactedEvent("eve", 1, "👍", IsOff: false), 8);
        await AddAsync("room9", new JoinedEvent("bob"), 9);
        await AddAsync("room10", new JoinedEvent("bob"), 10);
        await FollowAsync();
        await AddAsync("room1", new ReactedEvent("eve", 1, "👍", IsOff: false), 11);

        var rows = new UserRows(at, reader, "eve") { AlsoAsTarget = true };
        List<string> found = [];
        for (var position = 0L; await rows.NextAsync(position) is var (slice, reached); position = reached)
            found.AddRange(slice.Select(row => $"{row.Room}/{row.Seq}"));
        Assert.Equal(["room0/1", "room1/1", "room2/1", "room4/1", "room5/1", "room0/2", "room1/2"], found);
        Assert.Equal(1, rows.Damaged);
        Assert.Equal([0, 1, 2, 4, 5, 6, 8, 9], await SpansOfAsync("eve"));
        Assert.Equal([6, 7, 9], await SpansOfAsync("bob"));

        store.Execute($"DELETE FROM {journal} WHERE persistence_id IN ('room/room2', 'room/room6')");
        Assert.False(await writer.CleanUpAsync(default));
        Assert.Equal([0, 1, 4, 5, 8, 9], await SpansOfAsync("eve"));

        // The event is moved to the last position of a span.
        async Task AddAsync(string room, RoomEvent happened, int span)
        {
            await filled.AddAsync(room, happened);
            var last =
                $"SELECT min(ordering) FROM {journal} WHERE persistence_id = 'room/{room}' "
                + $"AND sequence_number = {filled.Rooms[room].Count}";
            store.Execute($"UPDATE {journal} SET ordering = {(span + 1) * UserSpans.Size} WHERE ordering = ({last})");
        }

        async Task FollowAsync()
        {
            while (await writer.StepAsync(default)) { }
        }

        async Task<IEnumerable<long>> SpansOfAsync(string user) =>
            (await new UserSpans(at, reader).RangesOfAsync(user)).Select(range => range.After / UserSpans.Size);

        string Bytes(string hex) => at.IsPostgres ? $"'\\x{hex}'" : $"x'{hex}'";
    }
}
