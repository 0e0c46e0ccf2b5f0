using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Releases;
using ActorCluster.Storage;
using ActorCluster.Tests.Rooms;
using ActorCluster.Tests.Shared;
using ActorCluster.Upgrades;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Tests.Upgrades;

/// <summary>The first start on a database of the classic engine, whichever kind it is.</summary>
public abstract class TakeOverTests(PostgresServer? postgres)
{
    private protected static readonly DateTimeOffset LongAgo = DateTimeOffset.UnixEpoch;

    [Fact]
    public async Task Rooms_come_over_with_their_events_members_and_known_commands()
    {
        using var store = Copy();
        var before = store.Read("SELECT * FROM journal ORDER BY entity, entity_seq");

        await store.StartAsync();

        Assert.Equal(
            store.Held.Rooms.Select(r => $"room/{Shown(store, r)}|{r.Seq}").Order(StringComparer.Ordinal),
            store
                .Read("SELECT persistence_id, max(sequence_number) FROM ac_journal GROUP BY persistence_id")
                .Order(StringComparer.Ordinal)
        );
        foreach (var room in store.Held.Rooms)
            await RequireWholeAsync(store, room);
        Assert.Single(store.Log, line =>
            line.Contains(
                $"{store.Held.Rooms.Length} rooms with {store.Held.Rooms.Sum(r => r.Seq):N0} events migrated",
                StringComparison.Ordinal
            )
        );
        Assert.Equal(before, store.Read("SELECT * FROM journal ORDER BY entity, entity_seq"));
    }

    [Fact]
    public async Task A_room_goes_on_at_the_next_number()
    {
        using var store = Copy();
        await store.StartAsync();
        await using var node = await RoomNode.StartAsync(store.Address);
        var rooms = new ChatRoomClient(node.Host);
        var busy = store.Held.Rooms.Single(r => r.Name == "busy");

        Assert.Equal(
            new RoomReply(RoomRefusal.None, busy.Seq + 1, busy.Members.Length),
            await rooms.SayAsync("busy", "ann", "and on")
        );
        Assert.Equal(
            new RoomReply(RoomRefusal.None, busy.Members[0].JoinedSeq, busy.Members.Length),
            await rooms.JoinAsync("busy", busy.Members[0].User) with
            {
                Head = busy.Members[0].JoinedSeq,
            }
        );
    }

    [Fact]
    public async Task The_former_tables_are_reported_with_statements_after_which_the_rooms_still_open()
    {
        using var store = Copy();
        await store.StartAsync();
        await using (var db = await store.Address.OpenAsync(SessionKind.Writer, SqliteOpenMode.ReadWrite))
        {
            var advice = await TakenOverTables.AdviceAsync(db, store.Address);
            foreach (var statement in advice.Split("run: ")[1].Split(';', StringSplitOptions.RemoveEmptyEntries))
                await db.RunAsync(statement);

            Assert.Equal("", await TakenOverTables.AdviceAsync(db, store.Address));
            Assert.All(await Migrations.TablesAsync(db, store.Address), table =>
                Assert.Matches("^(ac|sqlite)_", table)
            );
        }

        await store.StartAsync();
        foreach (var room in store.Held.Rooms)
            await RequireWholeAsync(store, room);
    }

    /// <summary>By the conditions that its statements have.</summary>
    [Fact]
    public async Task A_former_node_that_thaws_afterwards_writes_nothing_and_ends()
    {
        using var store = Copy();
        Revive(store, LongAgo);
        Assert.NotEqual(
            0,
            store.Change("UPDATE shard SET epoch=7, owner_inc=3, target_inc=3, state='owned' WHERE type='room'")
        );
        var (cluster, view) = (store.Read("SELECT uuid FROM cluster"), store.Read("SELECT view+1 FROM cluster"));

        await store.StartAsync();

        Assert.Equal(0, store.Change("UPDATE shard SET next_seq=next_seq+1 WHERE epoch=7 AND owner_inc=3")); // Append.
        Assert.Equal(0, store.Change("UPDATE member SET lease_seq=lease_seq+1 WHERE inc=3 AND status<>'down'")); // Renewal.
        Assert.Empty(store.Read("SELECT 1 FROM member WHERE inc=3 AND status='up'")); // Before it takes shards again.
        Assert.NotEqual(cluster, store.Read("SELECT uuid FROM cluster")); // It ends for good when it sees another.
        Assert.Equal(view, store.Read("SELECT view FROM cluster JOIN view_log USING (view) WHERE members=''"));
    }

    [Fact]
    public async Task A_room_whose_beginning_is_gone_comes_over_from_its_snapshot()
    {
        using var store = Copy();
        var first =
            long.Parse(
                store.Read("SELECT min(entity_seq) FROM snapshot WHERE entity='room/busy'")[0],
                CultureInfo.InvariantCulture
            ) - 100;
        Assert.Equal(first - 1, store.Change($"DELETE FROM journal WHERE entity='room/busy' AND entity_seq<{first}"));

        await store.StartAsync();

        await RequireWholeAsync(store, store.Held.Rooms.Single(r => r.Name == "busy"), first);
    }

    private protected FormerCopy Copy() => new(postgres);

    private protected async Task RequireRefusedAsync(string change, string words)
    {
        using var store = Copy();
        store.Change(change);

        Assert.Contains(
            words,
            (await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync())).Message,
            StringComparison.Ordinal
        );
    }

    /// <summary>Its newest node looks as if it had never stopped.</summary>
    private protected static void Revive(FormerCopy store, DateTimeOffset renewed) =>
        Assert.Equal(
            1,
            store.Change($"UPDATE member SET status='up', lease_at={renewed.ToUnixTimeMilliseconds()} WHERE inc=3")
        );

    /// <summary>Of two names that look alike, the second is told by a number.</summary>
    private static string Shown(FormerCopy store, ReleasedRoom room)
    {
        var form = ClassicNames.Convert(room.Name, 1);
        return form != room.Name && store.Held.Rooms.Any(r => r.Name == form) ? $"{form} (2)" : form;
    }

    private protected static async Task RequireWholeAsync(FormerCopy store, ReleasedRoom room, long first = 1)
    {
        using var journal = new RoomJournal(store.Address);
        var items = await journal.ReadAsync(Shown(store, room), 0, int.MaxValue);
        Assert.Equal(
            room.Items.Where(i => i.Seq >= first).Select(i => (i.Seq, i.Kind, i.User, i.Text, i.At)),
            items.Select(i => (i.Seq, i.Event.Kind, i.Event.User, (i.Event as SaidEvent)?.Text, i.AtUnixMs))
        );

        var memory = store.Recover(Shown(store, room));
        Assert.Equal((room.Seq, room.Members.Length), (memory.Head, memory.Members));
        foreach (var (user, joined) in room.Members)
            Assert.Equal(new MembershipStatus(joined, room.Seq, room.Members.Length), memory.StatusOf(user));

        var members = 0;
        var after = room.Items.ToDictionary(
            i => i.Seq,
            i =>
                members += i.Kind switch
                {
                    "created" or "joined" => 1,
                    "left" => -1,
                    _ => 0,
                }
        );
        foreach (var client in room.Items.GroupBy(i => i.Client))
        {
            foreach (var (place, item) in client.OrderByDescending(i => i.Command).Index())
            {
                var id = new CommandId(
                    new ClientId(UInt128.Parse(item.Client, NumberStyles.HexNumber, CultureInfo.InvariantCulture)),
                    item.Command
                );
                var turn = memory.Handle(new SayCommand("nobody", ""), id, IRoomHost.Unordered, item.At);
                if (place >= CommandWindow.PerClientMax)
                    Assert.Equal(CallFailure.TooOld, turn.Failure?.Kind);
                else
                    Assert.Equal(
                        new RoomReply(
                            RoomRefusal.None,
                            item.Seq,
                            item.Seq >= first ? after[item.Seq] : room.Members.Length
                        ),
                        turn.Reply
                    );
            }
        }
    }
}
