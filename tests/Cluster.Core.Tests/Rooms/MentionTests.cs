using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Rooms;

public sealed class SqliteMentionTests(MentionTests.Node node) : MentionTests(node), IClassFixture<MentionTests.Node>;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresMentionTests(MentionTests.PostgresNode node)
    : MentionTests(node),
        IClassFixture<MentionTests.PostgresNode>;

/// <summary>
/// The node stores no mentions by itself, like one of 0.2.1. Each test has rooms and users of its own.
/// </summary>
public abstract class MentionTests(MentionTests.Node node)
{
    private readonly IChatRooms _rooms = node.Running.Client;

    [Fact]
    public async Task Edits_and_deletions_change_counts_lists_and_recipients_alike()
    {
        await JoinAsync("edits", "ann", "jo", "jo-anne");
        var first = await SayAsync("edits", "ann", "@jo @jo and @ann");
        var second = await SayAsync("edits", "ann", "@jo-anne");
        var third = await SayAsync("edits", "ann", "nobody");
        await ExpectAsync("jo", "edits", unread: [first]);

        await _rooms.EditAsync("edits", "ann", third, "now ＠JO");
        await _rooms.EditAsync("edits", "ann", second, "@jo-anne and @jo");
        await ExpectAsync("jo", "edits", unread: [third, second, first]);

        await _rooms.EditAsync("edits", "ann", first, "sorry");
        await _rooms.DeleteAsync("edits", "ann", third);
        await ExpectAsync("jo", "edits", unread: [second]);

        await _rooms.ReadUpToAsync("edits", "jo", second);
        await ExpectAsync("jo", "edits", unread: [], read: [second]);
        await ExpectAsync("jo-anne", "edits", unread: [second]);
        await ExpectAsync("ann", "edits", unread: []);
    }

    [Fact]
    public async Task A_mention_is_of_the_membership_in_which_it_was_written()
    {
        await JoinAsync("stay", "bea", "kay");
        var early = await SayAsync("stay", "bea", "@kay lee");
        await JoinAsync("stay", "kay lee");
        await ExpectAsync("kay lee", "stay", unread: []);
        await ExpectAsync("kay", "stay", unread: [early]);

        await _rooms.LeaveAsync("stay", "kay");
        await JoinAsync("stay", "kay");
        await ExpectAsync("kay", "stay", unread: []);

        await _rooms.EditAsync("stay", "bea", early, "@kay lee!");
        await ExpectAsync("kay lee", "stay", unread: [], read: [early]);
    }

    [Fact]
    public async Task An_edit_shows_no_message_from_before_the_join_of_a_private_room()
    {
        var room = RoomName.Private("mentions");
        await _rooms.CreateAsync(room, "cem");
        await _rooms.DoAsync(room, "cem", RoomAct.Invite, "dora");
        var secret = await SayAsync(room, "cem", "secret about @dora");
        await ExpectAsync("dora", room, unread: []);

        await JoinAsync(room, "dora");
        await _rooms.EditAsync(room, "cem", secret, "secret about @dora!");
        await ExpectAsync("dora", room, unread: [await SayAsync(room, "cem", "welcome @dora")]);
    }

    [Fact]
    public async Task A_block_hides_mentions_while_it_lasts()
    {
        await JoinAsync("blocks", "tro", "vic");
        var before = await SayAsync("blocks", "tro", "@vic one");
        await ResolveAsync();
        await _rooms.BlockAsync("vic", "tro");
        var during = await SayAsync("blocks", "tro", "@vic two");
        await ExpectAsync("vic", "blocks", unread: []);

        await _rooms.BlockAsync("vic", "tro", isOff: true);
        await ExpectAsync("vic", "blocks", unread: [during, before]);
    }

    [Fact]
    public async Task A_new_display_name_does_not_change_what_is_resolved()
    {
        await JoinAsync("names", "eli", "u1", "u2");
        await node.Running.Host.Store.SetDisplayNameAsync("u1", "Fay Ray");
        var seq = await SayAsync("names", "eli", "@fay ray");
        await ResolveAsync();

        await node.Running.Host.Store.SetDisplayNameAsync("u1", "Fay Wray");
        await node.Running.Host.Store.SetDisplayNameAsync("u2", "Fay Ray");

        await ExpectAsync("u1", "names", unread: [seq]);
        await ExpectAsync("u2", "names", unread: []);
    }

    [Fact]
    public async Task Counts_are_exact_behind_thousands_of_newer_messages_and_mentions()
    {
        await JoinAsync("quiet", "gus", "hal");
        await JoinAsync("busy", "gus", "hal");
        await SayAsync("quiet", "gus", "@hal");
        foreach (var numbers in Enumerable.Range(0, 5_400).Chunk(200))
            await Task.WhenAll(numbers.Select(number => SayAsync("busy", "gus", number < 2_500 ? "@hal" : "chatter")));

        using var upgraded = new RoomJournal(node.Store.Address, clock: new FakeTimeProvider(DateTimeOffset.UtcNow));
        upgraded.Backlog.EventsMax = 150;

        Assert.Equal([("busy", 2_500), ("quiet", 1)], await CountsAsync("hal"));
        Assert.Equal([2_500, 1], await CountsInSlicesAsync());
        upgraded.Backlog.TimeLimit = TimeSpan.Zero;
        Assert.Equal([2_099, 1], await CountsInSlicesAsync()); // Those among the newest 5,000 events, as 0.2.1 counts.
        Assert.True(
            (
                await upgraded.Mentions.ListAsync("hal", await upgraded.Lists.ReadableAsync("hal"), long.MaxValue, 1)
            ).IsPartial
        );
        await ResolveAsync();
        Assert.Equal([("busy", 2_500), ("quiet", 1)], await CountsAsync("hal"));
        Assert.Equal([2_500, 1], await CountsInSlicesAsync());

        async Task<IEnumerable<int>> CountsInSlicesAsync() =>
            (await upgraded.Unread.WithCountsAsync("hal", await upgraded.Lists.ListAsync("hal"))).Select(room =>
                room.Mentions
            );
    }

    [Fact]
    public async Task Pages_continue_from_unresolved_to_stored_mentions()
    {
        string[] rooms = ["pages", RoomName.Direct("ivy", "jan")];
        await JoinAsync(rooms[0], "ivy", "jan");
        await JoinAsync(rooms[1], "ivy");
        for (var number = 0; number < 8; number++)
        {
            await SayAsync(rooms[number % 2], "ivy", $"@jan {number}");
            if (number == 4)
                await ResolveAsync();
        }

        await _rooms.EditAsync("pages", "ivy", 3, "@jan 9");
        var first = await _rooms.MentionsOfAsync("jan", limit: 4);
        var second = await _rooms.MentionsOfAsync("jan", first.Before, limit: 4);

        Assert.Equal(
            "76543219",
            string.Concat(first.Messages.Concat(second.Messages).Select(found => found.Entry.Text[^1]))
        );
        Assert.Equal((4, 0), (first.Messages.Count, second.Before));
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => _rooms.MentionsOfAsync("jan", limit: 101));
    }

    [Fact]
    public async Task A_long_backlog_is_listed_whole_with_its_edits_and_deletions()
    {
        await JoinAsync("long", "kim", "lou");
        var (edited, deleted) = (await SayAsync("long", "kim", "@lou"), await SayAsync("long", "kim", "@lou"));
        await ResolveAsync();
        await _rooms.EditAsync("long", "kim", edited, "@lou again");
        await _rooms.DeleteAsync("long", "kim", deleted);
        await Task.WhenAll(Enumerable.Range(0, 30).Select(_ => SayAsync("long", "kim", "@lou")));
        using var journal = new RoomJournal(node.Store.Address);
        journal.Backlog.EventsMax = 10;

        var page = await journal.Mentions.ListAsync(
            "lou",
            await journal.Lists.ReadableAsync("lou"),
            long.MaxValue,
            100
        );

        Assert.Equal((false, 31, edited), (page.IsPartial, page.Messages.Count, page.Messages[^1].Item.Seq));
    }

    [Fact]
    public async Task A_large_room_is_read_once_in_a_while_and_still_knows_who_joins_and_leaves()
    {
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        using var journal = new RoomJournal(node.Store.Address, clock: clock);
        await Task.WhenAll(
            Enumerable.Range(0, MentionResolver.SmallRoomMax).Select(number => JoinAsync("hall", $"m{number}"))
        );
        await JoinAsync("hall", "mo", "mo ray");
        Assert.Equal(["mo ray"], await RecipientsAsync("@mo ray"));

        await _rooms.LeaveAsync("hall", "mo ray");
        await JoinAsync("hall", "newcomer");
        await node.Running.Host.Store.SetDisplayNameAsync("m7", "Seven");
        Assert.Equal(["mo", "newcomer"], await RecipientsAsync("@mo ray, @newcomer, @seven"));

        clock.Advance(MentionResolver.NamesKeptFor);
        Assert.Equal(["m7"], await RecipientsAsync("@seven"));

        async Task<IEnumerable<string>> RecipientsAsync(string text) =>
            (await journal.Mentions.UnreadByAsync("hall", await SayAsync("hall", "m0", text))).Order(
                StringComparer.Ordinal
            );
    }

    [Fact]
    public async Task Mentions_of_expired_messages_and_ended_memberships_are_not_shown_and_then_deleted()
    {
        await JoinAsync("old", "ned", "oda", "pia");
        var expired = await SayAsync("old", "ned", "@oda");
        var kept = await SayAsync("old", "ned", "@oda @pia");
        await ResolveAsync();

        await _rooms.LeaveAsync("old", "pia");
        await WriteAsync(new StatementWork(JournalRows.DeleteUpTo(node.Store.Address, "room/old", expired), default));
        await ExpectAsync("oda", "old", unread: [kept]);
        Assert.Equal(3, RowsOf("old"));

        var writer = new MentionWriter(node.Journal, WriteAsync);
        for (var slice = 0; slice < 3; slice++)
            await writer.CleanUpAsync(default);
        Assert.Equal(1, RowsOf("old"));

        using var later = new RoomJournal(
            node.Store.Address,
            () => new(TimeSpan.FromDays(1), 0),
            new FakeTimeProvider(DateTimeOffset.UtcNow.AddDays(2))
        );
        Assert.Empty(
            (await later.Mentions.ListAsync("oda", await later.Lists.ReadableAsync("oda"), long.MaxValue, 10)).Messages
        );
    }

    [Fact]
    public async Task A_writer_that_was_overtaken_stores_nothing()
    {
        await JoinAsync("race", "quinn", "rae");
        await ResolveAsync();
        var seq = await SayAsync("race", "quinn", "@rae");
        var slow = new MentionWriter(node.Journal, async work =>
        {
            await _rooms.EditAsync("race", "quinn", seq, "nobody");
            await ResolveAsync();
            await WriteAsync(work);
        });

        await slow.StepAsync(default);

        Assert.Equal(0, RowsOf("race"));
    }

    [Fact]
    public async Task Forgetting_a_user_deletes_mentions_of_them_and_by_them()
    {
        await JoinAsync("forget", "sol", "tam", "uli");
        await SayAsync("forget", "sol", "@tam @uli");
        await SayAsync("forget", "tam", "@sol @uli");
        await ResolveAsync();

        await WriteAsync(new StatementWork(node.Journal.Mentions.Tables.Forget("sol"), default));

        Assert.Equal(1, RowsOf("forget"));
    }

    [Fact]
    public async Task A_damaged_message_hides_no_other_mention()
    {
        await JoinAsync("damage", "val", "wes");
        var damaged = await SayAsync("damage", "val", "@wes");
        var intact = await SayAsync("damage", "val", "@wes");
        await WriteAsync(
            new StatementWork(
                $"""
                UPDATE {node.Store.Address.Table(JournalSchema.Journal)} SET message = @bytes
                WHERE persistence_id = 'room/damage' AND sequence_number = @seq
                """,
                [("bytes", new byte[] { 0x0a, (byte)'@' }), ("seq", damaged)],
                default
            )
        );

        await ResolveAsync();

        Assert.Equal([intact], (await _rooms.MentionsOfAsync("wes")).Messages.Select(found => found.Entry.Seq));
    }

    /// <summary>
    /// Checks the count, the list and whom the feed would tell, before and after the new events are resolved.
    /// </summary>
    private async Task ExpectAsync(string user, string room, long[] unread, long[]? read = null)
    {
        var messages = (await _rooms.HistoryAsync(room))
            .Where(entry => entry.Kind == RoomEntryKind.Said)
            .Select(entry => entry.Seq)
            .Reverse()
            .ToList();
        for (var pass = 0; pass < 2; pass++)
        {
            Assert.Equal(unread.Length, (await _rooms.RoomsOfAsync(user)).Sum(own => own.Mentions));
            Assert.Equal(
                [.. unread, .. read ?? []],
                (await _rooms.MentionsOfAsync(user)).Messages.Select(found => found.Entry.Seq)
            );
            var recipients = await Task.WhenAll(messages.Select(seq => node.Journal.Mentions.UnreadByAsync(room, seq)));
            Assert.Equal(unread, messages.Where((_, index) => recipients[index].Contains(user)));
            await ResolveAsync();
        }
    }

    private async Task ResolveAsync()
    {
        var writer = new MentionWriter(node.Journal, WriteAsync);
        for (var hasMore = true; hasMore; )
            hasMore = await writer.StepAsync(default);
    }

    private async Task JoinAsync(string room, params string[] users)
    {
        foreach (var user in users)
            Assert.Equal(RoomRefusal.None, (await _rooms.JoinAsync(room, user)).Refusal);
    }

    private async Task<long> SayAsync(string room, string user, string text) =>
        (await _rooms.SayAsync(room, user, text)).Seq;

    private async Task<IEnumerable<(string, int)>> CountsAsync(string user) =>
        (await _rooms.RoomsOfAsync(user)).Select(room => (room.Room, room.Mentions));

    private Task WriteAsync(StoreWork work) => JournalStore.Of(node.Running.System).WriteAsync(work);

    private long RowsOf(string room) =>
        (long)
            node.Store.Execute(
                $"SELECT count(*) FROM {node.Journal.Mentions.Tables.Mentions} WHERE room = 'room/{room}'"
            )!;

    public class Node : IAsyncLifetime
    {
        internal TestStore Store { get; private set; } = null!;

        internal RoomNode Running { get; private set; } = null!;

        internal RoomJournal Journal { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Store = NewStore();
            Journal = new RoomJournal(Store.Address);
            Running = await RoomNode.StartAsync(Store.Address);
        }

        public async Task DisposeAsync()
        {
            await Running.DisposeAsync();
            Journal.Dispose();
            Store.Dispose();
        }

        private protected virtual TestStore NewStore() => new();
    }

    public sealed class PostgresNode : Node, IDisposable
    {
        private readonly PostgresServer _server = new();

        public void Dispose() => _server.Dispose();

        private protected override TestStore NewStore() => new(_server.Store(PostgresServer.NewSchema()));
    }
}
