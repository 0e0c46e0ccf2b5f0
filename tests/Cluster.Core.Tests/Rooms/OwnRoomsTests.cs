using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Rooms;

public sealed class SqliteOwnRoomsTests : OwnRoomsTests
{
    public SqliteOwnRoomsTests()
        : base(new TestStore()) { }
}

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresOwnRoomsTests(PostgresOwnRoomsTests.Server server)
    : OwnRoomsTests(new TestStore(server.Postgres.Store(PostgresServer.NewSchema()))),
        IClassFixture<PostgresOwnRoomsTests.Server>
{
    public sealed class Server : IDisposable
    {
        public PostgresServer Postgres { get; } = new();

        public void Dispose() => Postgres.Dispose();
    }
}

/// <summary>What stands beside the rooms' journals, as programs see it, on both databases.</summary>
public abstract class OwnRoomsTests : IDisposable
{
    private readonly TestStore _store;

    private protected OwnRoomsTests(TestStore store) => _store = store;

    [Fact]
    public async Task A_blocked_user_neither_moves_a_conversation_up_nor_brings_it_back()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var (rooms, direct) = (node.Client, RoomName.Direct("vic", "tro"));
        await rooms.JoinAsync(direct, "tro");
        var said = await rooms.SayAsync(direct, "tro", "rude");
        await rooms.BlockAsync("vic", "tro");
        var before = Assert.Single(await rooms.RoomsOfAsync("vic")).At;
        await rooms.JoinAsync("raku", "vic");

        await rooms.BlockAsync("tro", "vic");
        Assert.Equal(before, (await rooms.RoomsOfAsync("vic")).Single(own => own.Room == direct).At);
        await rooms.LeaveAsync(direct, "vic");
        await rooms.BlockAsync("tro", "vic", isOff: true);
        await rooms.DeleteAsync(direct, "tro", said.Seq);
        Assert.Equal(["raku"], await ListAsync());

        await Task.WhenAll(rooms.LeaveAsync(direct, "vic"), rooms.JoinAsync(direct, "vic"));
        Assert.Equal(["raku", direct], await ListAsync());
        await Task.WhenAll(rooms.JoinAsync(direct, "vic"), rooms.LeaveAsync(direct, "vic"));
        Assert.Equal(["raku"], await ListAsync());
        await rooms.SayAsync(direct, "vic", "Stop it.");
        Assert.Equal([direct, "raku"], await ListAsync());

        async Task<IEnumerable<string>> ListAsync() => (await rooms.RoomsOfAsync("vic")).Select(own => own.Room);
    }

    [Fact]
    public async Task A_conversation_that_both_users_hid_keeps_its_history_and_a_message_shows_it_to_both()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var (rooms, direct) = (node.Client, RoomName.Direct("ann", "bob"));
        await rooms.SayAsync(direct, "ann", "before");
        foreach (var user in (string[])["ann", "bob"])
            await rooms.LeaveAsync(direct, user);
        Assert.Empty((await rooms.RoomsOfAsync("ann")).Concat(await rooms.RoomsOfAsync("bob")));

        await rooms.SayAsync(direct, "ann", "after");

        Assert.Equal(0, Assert.Single(await rooms.RoomsOfAsync("ann")).Unread);
        Assert.Equal(2, Assert.Single(await rooms.RoomsOfAsync("bob")).Unread);
        Assert.Equal(["before", "after"], (await rooms.HistoryAsync(direct)).Skip(1).Select(entry => entry.Text));
    }

    [Fact]
    public async Task A_blocked_user_raises_no_count_by_reactions_or_edits_in_a_shared_room()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var rooms = node.Client;
        foreach (var user in (string[])["vic", "tro"])
            await rooms.JoinAsync("raku", user);
        var (own, other) = (
            await rooms.SayAsync("raku", "vic", "mine"),
            await rooms.SayAsync("raku", "tro", "harmless")
        );
        await rooms.ReadUpToAsync("raku", "vic", other.Seq);
        await rooms.BlockAsync("vic", "tro");

        await rooms.ReactAsync("raku", "tro", own.Seq, "👎");
        await rooms.EditAsync("raku", "tro", other.Seq, "@vic rude");

        Assert.Equal([(0, 0)], (await rooms.RoomsOfAsync("vic")).Select(room => (room.Unread, room.Mentions)));
        Assert.Empty((await rooms.MentionsOfAsync("vic")).Messages);
    }

    [Fact]
    public async Task Invitations_by_a_blocked_user_are_not_listed_even_if_they_are_old()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var rooms = node.Client;
        foreach (var user in (string[])["tro", "ann"])
        {
            await rooms.JoinAsync("of tro", user);
            await rooms.JoinAsync("of ann", user);
        }
        await rooms.JoinAsync("without tro", "ann");
        await rooms.DoAsync("of tro", "tro", RoomAct.Invite, "vic");
        await rooms.DoAsync("of tro", "ann", RoomAct.Invite, "victor");
        await rooms.DoAsync("of ann", "ann", RoomAct.Invite, "vic");
        await rooms.DoAsync("without tro", "ann", RoomAct.Invite, "vic");

        await rooms.BlockAsync("vic", "tro");

        Assert.Equal(["of ann", "without tro"], await ListAsync());
        Assert.All(await rooms.RoomsOfAsync("vic"), own => Assert.Equal(0, own.Read));
        _store.Execute($"UPDATE {_store.Address.Table("ac_member")} SET read_to = 0 WHERE since = 0"); // As 0.2.1 writes them.
        Assert.Equal(["of ann", "without tro"], await ListAsync());
        _store.Execute($"DELETE FROM {_store.Address.Table("ac_journal")} WHERE manifest = 'room.managed.v1'"); // As the retention does.
        Assert.Equal(["without tro"], await ListAsync());
        await rooms.BlockAsync("vic", "tro", isOff: true);
        Assert.Equal(["of ann", "of tro", "without tro"], await ListAsync());

        async Task<IEnumerable<string>> ListAsync() =>
            (await rooms.RoomsOfAsync("vic")).Select(own => own.Room).Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task Everybody_finds_his_rooms_with_what_he_has_not_read()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var rooms = node.Client;
        var budget = RoomName.Private("x8Fq");
        await rooms.CreateAsync(budget, "ann", "Budget", "2027");
        await rooms.DoAsync(budget, "ann", RoomAct.Invite, "bob");
        await rooms.JoinAsync("raku", "bob");
        await rooms.JoinAsync("raku", "ann");
        await rooms.JoinAsync(RoomName.Direct("eve", "bob"), "eve");
        foreach (var text in (string[])["one", "two", "three"])
            await rooms.SayAsync("raku", "ann", text);
        await rooms.JoinAsync("raku", "eve");
        await rooms.ReadUpToAsync("raku", "bob", 3);
        await rooms.ReadUpToAsync("raku", "bob", 2); // Never back.

        var own = (await rooms.RoomsOfAsync("bob")).ToDictionary(r => r.Room);
        Assert.Equal([budget, RoomName.Direct("bob", "eve"), "raku"], own.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(("Budget", 0, 0), (own[budget].Title, own[budget].Since, own[budget].Unread));
        Assert.Equal(
            (RoomRole.Owner, 6, 3, 2),
            (own["raku"].Role, own["raku"].Head, own["raku"].Read, own["raku"].Unread)
        );
        Assert.Equal(["ann", "bob"], await rooms.MembersAsync("raku", limit: 2));
        Assert.Equal(["eve"], await rooms.MembersAsync("raku", "bob"));

        await rooms.DoAsync("raku", "bob", RoomAct.Moderator, "ann");
        await rooms.LeaveAsync("raku", "bob");
        await rooms.LeaveAsync(budget, "bob"); // He declines.
        Assert.Equal([RoomName.Direct("bob", "eve")], (await rooms.RoomsOfAsync("bob")).Select(r => r.Room));
        Assert.Equal(RoomRole.Owner, (await rooms.RoomsOfAsync("ann")).Single(r => r.Room == "raku").Role);
    }

    [Fact]
    public async Task What_was_deleted_or_written_over_is_in_the_store_no_more()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var rooms = node.Client;
        await rooms.JoinAsync("raku", "ann");
        await rooms.SayAsync("raku", "ann", "first secret");
        await rooms.SayAsync("raku", "ann", "other secret");
        var edits = await Task.WhenAll(
            rooms.EditAsync("raku", "ann", 2, "second secret"),
            rooms.ReactAsync("raku", "ann", 2, "👍"),
            rooms.EditAsync("raku", "ann", 2, "fine")
        );
        Assert.Equal([4, 5, 6], edits.Select(e => e.Seq).Order());
        Assert.Equal(RoomRefusal.None, (await rooms.DeleteAsync("raku", "ann", 3)).Refusal);
        Assert.Equal(RoomRefusal.NoSuchMessage, (await rooms.EditAsync("raku", "ann", 3, "back")).Refusal);
        Assert.Equal(RoomRefusal.NoSuchMessage, (await rooms.DeleteAsync("raku", "ann", 99)).Refusal);

        var history = await rooms.HistoryAsync("raku");
        Assert.True(history[1].Text is "fine" or "second secret"); // Whichever came last.
        Assert.True(history[2] is { Text: "", IsOff: true });
        Assert.Single(history, h => h.Kind == RoomEntryKind.Edited && h.Text.Length > 0);
        var stored = _store.Address.IsPostgres
            ? "string_agg(encode(message, 'escape'), '')"
            : "group_concat(CAST(message AS TEXT), '')";
        var rows = (string)_store.Execute($"SELECT {stored} FROM {_store.Address.Table("ac_journal")}")!;
        Assert.DoesNotContain("other", rows, StringComparison.Ordinal);
        Assert.DoesNotContain("first", rows, StringComparison.Ordinal);
        Assert.Equal(1, rows.Split("fine").Length + rows.Split("second").Length - 2); // One text in one place.
    }

    [Fact]
    public async Task One_finds_what_was_said_where_one_may_read_it()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var (rooms, secret) = (node.Client, RoomName.Private("x8Fq"));
        await rooms.CreateAsync(secret, "ann");
        await rooms.SayAsync(secret, "ann", "Apples before bob");
        await rooms.DoAsync(secret, "ann", RoomAct.Invite, "bob");
        await rooms.JoinAsync(secret, "bob");
        await rooms.SayAsync(secret, "ann", "Äpfel, apples");
        await rooms.JoinAsync("raku", "ann");
        foreach (var text in (string[])["apple %", "pear", "an APPLE_", "gone apple"])
            await rooms.SayAsync("raku", "ann", text);
        await rooms.DeleteAsync("raku", "ann", 5);
        await rooms.EditAsync("raku", "ann", 3, "no pear, an apple");
        await rooms.JoinAsync("raku", "bob");

        Assert.Equal(["an APPLE_", "no pear, an apple", "apple %", "Äpfel, apples"], await FindAsync("bob", "apple"));
        Assert.Equal(5, (await FindAsync("ann", "apple")).Length);
        Assert.Equal(["Äpfel, apples"], await FindAsync("bob", "äpfel"));
        Assert.Equal(["apple %"], await FindAsync("bob", "%"));
        Assert.Equal(["an APPLE_"], await FindAsync("bob", "apple", 1));
        Assert.Empty(await FindAsync("eve", "apple"));

        async Task<string[]> FindAsync(string user, string text, int limit = 20) =>
            [.. (await rooms.SearchAsync(user, text, limit)).Select(f => f.Entry.Text)];
    }

    [Fact]
    public async Task Own_and_deleted_messages_are_not_unread_and_mentions_are_counted()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var rooms = node.Client;
        await node.Host.Store.SetDisplayNameAsync("u17", "山田太郎");
        foreach (var user in (string[])["u17", "vic"])
            await rooms.JoinAsync("raku", user);
        await rooms.DeleteAsync("raku", "vic", (await rooms.SayAsync("raku", "vic", "@u17 oops")).Seq);
        foreach (var text in (string[])["＠山田太郎さん", "@U17, look", "@u170 and info@u17.example"])
            await rooms.SayAsync("raku", "vic", text);
        await rooms.SayAsync("raku", "u17", "@u17 myself");

        Assert.Equal([(3, 2)], (await rooms.RoomsOfAsync("u17")).Select(room => (room.Unread, room.Mentions)));
        Assert.Equal([(1, 0)], (await rooms.RoomsOfAsync("vic")).Select(room => (room.Unread, room.Mentions)));

        // These have the bytes by which the database finds an own and a deleted message.
        foreach (var text in (string[])["\n\u0003u17", "\u00a0\u0001"])
            await rooms.SayAsync("raku", "vic", text);
        Assert.Equal(5, Assert.Single(await rooms.RoomsOfAsync("u17")).Unread);
    }

    [Fact]
    public async Task Marks_in_one_statement_move_forward_only_and_stop_at_the_newest_event()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var rooms = node.Client;
        var direct = RoomName.Direct("山田 \"Y\"", "ann");
        foreach (var user in (string[])["ann", "bob", "eve"])
            await rooms.JoinAsync("raku", user);
        await rooms.DoAsync("raku", "ann", RoomAct.Invite, "kim");
        foreach (var room in (string[])["raku", "raku", direct, direct])
            await rooms.SayAsync(room, "ann", "text");
        await rooms.ReadUpToAsync("raku", "eve", 6);
        var members = _store.Address.Table("ac_member");
        _store.Execute($"INSERT INTO {members} VALUES('ann', 'room/without events', 1, 1, 1)");

        Assert.True(
            await ((RoomStore)node.Host.Store).WriteAsync([
                new("ann", "raku", 5),
                new("bob", "raku", long.MaxValue),
                new("eve", "raku", 4),
                new("kim", "raku", 6),
                new("lee", "raku", 6),
                new("山田 \"Y\"", direct, 2),
                new("ann", "without events", 9),
            ])
        );

        foreach (
            var (user, room, read) in ((string, string, long)[])
                [("ann", "raku", 5), ("bob", "raku", 6), ("eve", "raku", 6), ("山田 \"Y\"", direct, 2)]
        )
            Assert.Equal(
                read,
                Assert.Single((await node.Host.Store.RoomsOfAsync(user, new ListPart(Room: room)))!).Read
            );
        Assert.Equal(4L, _store.Execute($"SELECT read_to FROM {members} WHERE user_name = 'kim'")); // It names the invitation's event.
    }

    [Fact]
    public async Task Invitations_displace_no_membership_and_a_cut_list_can_be_continued()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        await node.Client.JoinAsync("own", "lea");
        using (var journal = new FilledJournal(_store))
            await Task.WhenAll(
                Enumerable
                    .Range(0, 1_005)
                    .Select(number => journal.AddAsync($"spam{number}", new CreatedEvent("max")))
                    .ToList()
            );
        var members = _store.Address.Table("ac_member");
        _store.Execute($"INSERT INTO {members} SELECT 'lea', room, 0, role, 0 FROM {members} WHERE user_name = 'max'");
        var calls = new TrustedCalls(node.Host);

        var first = await calls.SendAsync("lea", new OwnRoomsRequest(), default);
        var second = await calls.SendAsync("lea", new OwnRoomsRequest(first.Next), default);

        Assert.Contains(first.Rooms, room => room.Room == "own");
        Assert.Equal((1_006, 0), (first.Rooms.Concat(second.Rooms).DistinctBy(room => room.Room).Count(), second.Next));
    }

    [Fact]
    public async Task The_directory_has_the_public_rooms_with_members_in_pages()
    {
        await using var node = await RoomNode.StartAsync(_store.Address);
        var rooms = node.Client;
        await rooms.CreateAsync("a", "ann", "Projekt X");
        await rooms.CreateAsync("b", "ann", topic: "Alles über PROJEKTE");
        foreach (var room in (string[])["c", "projekt-leer", "projekt-y", RoomName.Private("projekt")])
            await rooms.CreateAsync(room, "ann");
        await rooms.LeaveAsync("projekt-leer", "ann");

        var first = await rooms.DirectoryAsync("proj", limit: 2);
        var second = await rooms.DirectoryAsync("proj", first.Next, limit: 2);

        Assert.Equal(["a", "b", "projekt-y"], first.Rooms.Concat(second.Rooms).Select(room => room.Room));
        Assert.Equal("", second.Next);
        Assert.Equal(["b"], (await rooms.DirectoryAsync("uber")).Rooms.Select(room => room.Room));
        Assert.Empty((await rooms.FindMessagesAsync("bob", new() { Room = "a", Text = "x" })).Messages);
    }

    public void Dispose() => _store.Dispose();
}
