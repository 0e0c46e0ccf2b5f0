using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Rooms;

public sealed class SqliteUnreadCountTests(MentionTests.Node node)
    : UnreadCountTests(node),
        IClassFixture<MentionTests.Node>;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresUnreadCountTests(MentionTests.PostgresNode node)
    : UnreadCountTests(node),
        IClassFixture<MentionTests.PostgresNode>;

/// <summary>The node stores no counts by itself, like one of 0.3.0. Each test has rooms and users of its own.</summary>
public abstract class UnreadCountTests(MentionTests.Node node)
{
    private readonly IChatRooms _rooms = node.Running.Client;
    private readonly string _table = new UncountedTable(node.Store.Address).Table;

    [Fact]
    public async Task Counts_equal_a_recount_wherever_the_background_tasks_are()
    {
        const string Room = "random";
        string[] users = ["ann", "bob", "eve"];
        var random = new Random(49);
        IJournalFollower[] tasks = [NewWriter(), new MentionWriter(node.Journal, WriteAsync)];
        await JoinAsync(Room, users);
        for (var step = 0; step < 300; step++)
        {
            var user = users[random.Next(users.Length)];
            var items = await node.Journal.ReadAsync(Room, 0, 10_000);
            var entry = Assert.Single(await _rooms.RoomsOfAsync(user));
            var unread = items
                .Where(item => item.Seq > entry.Read)
                .Select(item => item.Event)
                .OfType<SaidEvent>()
                .Where(message => !message.IsDeleted && message.User != user)
                .ToList();
            Assert.Equal(
                (step, unread.Count, unread.Count(message => message.Text == $"@{user}")),
                (step, entry.Unread, entry.Mentions)
            );

            var some = items[random.Next(items.Count)];
            var author = (some.Event as SaidEvent)?.User ?? user;
            var text = random.Next(2) == 0 ? "plain" : $"@{users[random.Next(users.Length)]}";
            await (
                random.Next(40) switch
                {
                    < 14 => SayAsync(Room, user, random.Next(1, 8), text),
                    < 22 => _rooms.DeleteAsync(Room, author, some.Seq),
                    < 26 => _rooms.EditAsync(Room, author, some.Seq, text),
                    < 29 => _rooms.ReadUpToAsync(Room, user, some.Seq),
                    < 35 => tasks[random.Next(2)].StepAsync(default),
                    < 38 => tasks[random.Next(2)].CleanUpAsync(default),
                    38 => ExpireAsync(Room, some.Seq / 2),
                    _ => RejoinAsync(user),
                }
            );
        }

        async Task RejoinAsync(string user)
        {
            await _rooms.LeaveAsync(Room, user);
            await JoinAsync(Room, user);
        }
    }

    [Fact]
    public async Task A_long_backlog_is_counted_exactly_and_once_it_is_processed_no_message_is_read()
    {
        await JoinAsync("long", "gus", "hal");
        await SayAsync("long", "hal", 300);
        await SayAsync("long", "gus", 5_200);
        await _rooms.DeleteAsync("long", "gus", 303);
        using var upgraded = new RoomJournal(node.Store.Address, clock: new FakeTimeProvider());
        upgraded.Backlog.EventsMax = 150;

        Assert.Equal(
            5_199,
            Assert.Single(await upgraded.Unread.WithCountsAsync("hal", await upgraded.Lists.ListAsync("hal"))).Unread
        );
        await ProcessAsync();
        node.Store.Execute(
            $"DELETE FROM {node.Store.Address.Table("ac_journal")} WHERE persistence_id = 'room/long' AND sequence_number BETWEEN 3 AND 5502"
        );
        Assert.Equal((5_199, 300), (await UnreadAsync("hal"), await UnreadAsync("gus")));
    }

    [Fact]
    public async Task Counts_are_as_of_the_entrys_head_although_the_room_and_the_tasks_move_on()
    {
        await JoinAsync("race", "ivy", "jan");
        await SayAsync("race", "ivy", 3, "@jan");
        await SayAsync("race", "jan", 1);
        var listed = await node.Journal.Lists.ListAsync("jan");
        await SayAsync("race", "jan", 2);
        await _rooms.DeleteAsync("race", "ivy", 3);
        await ProcessAsync();

        var entry = Assert.Single(await node.Journal.Unread.WithCountsAsync("jan", listed));

        Assert.Equal((6, 3), (entry.Head, entry.Unread));
        Assert.Equal(2, await UnreadAsync("jan"));
    }

    [Fact]
    public async Task Rows_are_deleted_once_their_messages_are_read_or_expired_or_their_user_has_left()
    {
        await JoinAsync("tidy", "kim", "lou");
        await SayAsync("tidy", "kim", 70);
        await SayAsync("tidy", "lou", 1);
        await _rooms.DeleteAsync("tidy", "kim", 5);
        await ProcessAsync();
        Assert.Equal(4, await RowsAsync());

        await _rooms.ReadUpToAsync("tidy", "kim", 62);
        await ExpireAsync("tidy", 62);
        Assert.Equal(4, await RowsAsync());
        await _rooms.ReadUpToAsync("tidy", "kim", 71);
        Assert.Equal(3, await RowsAsync());
        await _rooms.ReadUpToAsync("tidy", "kim", 72);
        await _rooms.LeaveAsync("tidy", "lou");
        await ExpireAsync("tidy", 63);
        Assert.Equal(0, await RowsAsync());

        async Task<long> RowsAsync()
        {
            await NewWriter().CleanUpAsync(default);
            return (long)node.Store.Execute($"SELECT count(*) FROM {_table} WHERE room = 'room/tidy'")!;
        }
    }

    [Fact]
    public async Task A_batch_whose_events_the_database_has_lost_is_not_stored()
    {
        await JoinAsync("lost", "max");
        await ProcessAsync();
        await SayAsync("lost", "max", 1);
        var writer = new UncountedWriter(node.Store.Address, work =>
        {
            node.Store.Execute(
                $"UPDATE {node.Store.Address.Table("ac_journal")} SET created = created + 1 WHERE persistence_id = 'room/lost'"
            );
            return WriteAsync(work);
        });

        await writer.StepAsync(default);

        Assert.Equal(0L, node.Store.Execute($"SELECT count(*) FROM {_table} WHERE room = 'room/lost'"));
    }

    private UncountedWriter NewWriter() => new(node.Store.Address, WriteAsync);

    private async Task ProcessAsync()
    {
        for (var hasMore = true; hasMore; )
            hasMore = await NewWriter().StepAsync(default);
    }

    private async Task JoinAsync(string room, params string[] users)
    {
        foreach (var user in users)
            await _rooms.JoinAsync(room, user);
    }

    private async Task SayAsync(string room, string user, int count, string text = "plain")
    {
        foreach (var some in Enumerable.Range(0, count).Chunk(200))
            await Task.WhenAll(some.Select(_ => _rooms.SayAsync(room, user, text)));
    }

    private async Task<long> UnreadAsync(string user) => Assert.Single(await _rooms.RoomsOfAsync(user)).Unread;

    private Task ExpireAsync(string room, long upTo) =>
        WriteAsync(
            new StatementWork(JournalRows.DeleteUpTo(node.Store.Address, RoomJournal.IdOf(room), upTo), default)
        );

    private Task WriteAsync(StoreWork work) => JournalStore.Of(node.Running.System).WriteAsync(work);
}
