using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Hosting;
using ActorCluster.Legacy;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using ActorCluster.Tests.Rooms;
using ActorCluster.Tests.Shared;
using Microsoft.Data.Sqlite;
using Promise.Stores;

namespace ActorCluster.Tests.Legacy;

public sealed class TakeOverTests(PostgresServer postgres) : IClassFixture<PostgresServer>
{
    private static readonly DateTimeOffset LongAgo = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rooms_come_over_with_their_events_members_and_known_commands(bool isPostgres)
    {
        using var store = Copy(isPostgres);
        var before = store.Read("SELECT * FROM journal ORDER BY entity, entity_seq");

        await store.StartAsync();

        Assert.Equal(store.Held.Rooms.Select(r => $"room/{Shown(store, r)}|{r.Seq}").Order(StringComparer.Ordinal), store.Read("SELECT persistence_id, max(sequence_number) FROM ac_journal GROUP BY persistence_id").Order(StringComparer.Ordinal));
        foreach (var room in store.Held.Rooms) await RequireWholeAsync(store, room);
        Assert.Single(store.Log, line => line.Contains($"{store.Held.Rooms.Length} rooms with {store.Held.Rooms.Sum(r => r.Seq):N0} events migrated", StringComparison.Ordinal));
        Assert.Equal(before, store.Read("SELECT * FROM journal ORDER BY entity, entity_seq"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_room_goes_on_at_the_next_number(bool isPostgres)
    {
        using var store = Copy(isPostgres);
        await store.StartAsync();
        await using var node = await RoomNode.StartAsync(store.Address);
        var rooms = new ChatRoomClient(node.Host);
        var busy = store.Held.Rooms.Single(r => r.Name == "busy");

        Assert.Equal(new RoomReply(RoomRefusal.None, busy.Seq + 1, busy.Members.Length), await rooms.SayAsync("busy", "ann", "and on"));
        Assert.Equal(new RoomReply(RoomRefusal.None, busy.Members[0].JoinedSeq, busy.Members.Length), await rooms.JoinAsync("busy", busy.Members[0].User) with { Head = busy.Members[0].JoinedSeq });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_former_tables_are_reported_with_statements_after_which_the_rooms_still_open(bool isPostgres)
    {
        using var store = Copy(isPostgres);
        await store.StartAsync();
        await using (var db = await store.Address.OpenAsync(SessionKind.Writer, SqliteOpenMode.ReadWrite))
        {
            var advice = await FormerTables.AdviceAsync(db, store.Address);
            foreach (var statement in advice.Split("run: ")[1].Split(';', StringSplitOptions.RemoveEmptyEntries)) await db.RunAsync(statement);

            Assert.Equal("", await FormerTables.AdviceAsync(db, store.Address));
            Assert.All(await Migrations.TablesAsync(db, store.Address), table => Assert.Matches("^(ac|sqlite)_", table));
        }

        await store.StartAsync();
        foreach (var room in store.Held.Rooms) await RequireWholeAsync(store, room);
    }

    [Fact]
    public async Task A_second_start_takes_nothing()
    {
        using var store = Copy(isPostgres: false);
        await store.StartAsync();
        store.Change("DELETE FROM ac_journal WHERE persistence_id='room/lobby'");
        store.Log.Clear();

        await store.StartAsync();

        Assert.Empty(store.Log);
        Assert.Empty(store.Read("SELECT 1 FROM ac_journal WHERE persistence_id='room/lobby'"));
    }

    /// <summary>By the conditions that its statements have.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_former_node_that_thaws_afterwards_writes_nothing_and_ends(bool isPostgres)
    {
        using var store = Copy(isPostgres);
        Revive(store, LongAgo);
        Assert.NotEqual(0, store.Change("UPDATE shard SET epoch=7, owner_inc=3, target_inc=3, state='owned' WHERE type='room'"));
        var (cluster, view) = (store.Read("SELECT uuid FROM cluster"), store.Read("SELECT view+1 FROM cluster"));

        await store.StartAsync();

        Assert.Equal(0, store.Change("UPDATE shard SET next_seq=next_seq+1 WHERE epoch=7 AND owner_inc=3")); // Append.
        Assert.Equal(0, store.Change("UPDATE member SET lease_seq=lease_seq+1 WHERE inc=3 AND status<>'down'")); // Renewal.
        Assert.Empty(store.Read("SELECT 1 FROM member WHERE inc=3 AND status='up'")); // Before it takes shards again.
        Assert.NotEqual(cluster, store.Read("SELECT uuid FROM cluster")); // It ends for good when it sees another.
        Assert.Equal(view, store.Read("SELECT view FROM cluster JOIN view_log USING (view) WHERE members=''"));
    }

    [Fact]
    public async Task A_live_process_of_the_former_engine_refuses_the_start()
    {
        using var store = Copy(isPostgres: false);
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllText(path, "its mark");
            Revive(store, DateTimeOffset.UtcNow);
            store.Change($"UPDATE member SET lock_path='{path}', lock_boot_id='{File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim()}', lock_nonce='its mark' WHERE inc=3");
            using (new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None))
            {
                var refused = await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync());
                Assert.StartsWith($"node1 of the classic engine still runs on this database: its process holds {path}. Stop all of its nodes", refused.Message, StringComparison.Ordinal);
                Assert.Equal(64, refused.ExitCode);
                Assert.Empty(Ours(store));
            }
            await store.StartAsync(); // Its end is proved, however young its lease is.
        }
        finally
        {
            File.Delete(path);
        }
    }

    [Fact]
    public async Task A_live_session_of_the_former_engine_refuses_the_start()
    {
        using var store = Copy(isPostgres: true);
        Revive(store, LongAgo);
        using (var session = store.Open())
        {
            using var hold = session.CreateCommand();
            hold.CommandText = "SELECT pg_advisory_lock_shared(hashtextextended(uuid::text || '#3', 0)) FROM cluster";
            hold.ExecuteNonQuery();
            var refused = await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync());
            Assert.StartsWith("node1 of the classic engine still runs on this database: its session holds its lock.", refused.Message, StringComparison.Ordinal);
            hold.CommandText = "SELECT pg_advisory_unlock_all()";
            hold.ExecuteNonQuery();
        }
        await store.StartAsync();
    }

    [Theory]
    [InlineData("UPDATE journal SET payload=substr(payload, 1, 3) WHERE entity='room/lobby' AND entity_seq=3", "event 3 of room/lobby")]
    [InlineData("UPDATE journal SET kind='room.closed.v1' WHERE entity='room/busy' AND entity_seq=2100", "event 2100 of room/busy: A room knows no event 'room.closed.v1'")]
    [InlineData("DELETE FROM journal WHERE entity='room/busy' AND entity_seq=2100", "event 2101 of room/busy: Event 2100 is missing")]
    [InlineData("DELETE FROM journal WHERE entity='room/lobby' AND entity_seq<3", "event 3 of room/lobby: 2 events before it are gone, and no sound snapshot holds them")]
    [InlineData("UPDATE journal SET kind='room.message.v1' WHERE entity='room/crowd' AND entity_seq=66", "event 67 of room/crowd: Its events make 55 members, and its last client was told of 54")]
    public async Task A_damaged_event_is_named_and_nothing_taken_over(string damage, string named)
    {
        using var store = Copy(isPostgres: false);
        Assert.NotEqual(0, store.Change(damage));

        var refused = await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync());

        Assert.Contains($"is damaged at {named}", refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', refused.Message);
        Assert.Empty(Ours(store));
        Assert.Equal("3", Assert.Single(store.Read("SELECT DISTINCT epoch FROM shard WHERE type='room'")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_room_whose_beginning_is_gone_comes_over_from_its_snapshot(bool isPostgres)
    {
        using var store = Copy(isPostgres);
        var first = long.Parse(store.Read("SELECT min(entity_seq) FROM snapshot WHERE entity='room/busy'")[0], CultureInfo.InvariantCulture) - 100;
        Assert.Equal(first - 1, store.Change($"DELETE FROM journal WHERE entity='room/busy' AND entity_seq<{first}"));

        await store.StartAsync();

        await RequireWholeAsync(store, store.Held.Rooms.Single(r => r.Name == "busy"), first);
    }

    [Fact]
    public async Task A_damaged_snapshot_gives_way_to_a_sound_one()
    {
        using var store = Copy(isPostgres: false);
        var first = long.Parse(store.Read("SELECT min(entity_seq) FROM snapshot WHERE entity='room/busy'")[0], CultureInfo.InvariantCulture) - 100;
        store.Change($"DELETE FROM journal WHERE entity='room/busy' AND entity_seq<{first}");
        store.Change("UPDATE snapshot SET crc32c=crc32c+1 WHERE entity='room/busy' AND entity_seq=(SELECT min(entity_seq) FROM snapshot WHERE entity='room/busy')");

        await store.StartAsync();

        await RequireWholeAsync(store, store.Held.Rooms.Single(r => r.Name == "busy"), first);
    }

    [Theory]
    [InlineData(false, "PRAGMA user_version=10", "has schema version 10; this build knows up to 9. Start the newer release that wrote it.")]
    [InlineData(false, "PRAGMA user_version=8", "has schema version 8; this build knows 9. Start the last release of that engine on it once")]
    [InlineData(true, "UPDATE schema_version SET version=8", "has schema version 8; this build knows up to 7. Start the newer release that wrote it.")]
    public async Task A_schema_of_another_release_is_refused(bool isPostgres, string other, string words)
    {
        using var store = Copy(isPostgres);
        store.Change(other);

        Assert.Contains(words, (await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync())).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_a_program_kept_there_itself_is_left_and_named()
    {
        using var store = Copy(isPostgres: false);
        const string Columns = "epoch, owner_inc, batch_id, kind, payload, result, at";
        store.Change("INSERT INTO shard_type(type, shard_count) VALUES('order', 16)");
        store.Change($"INSERT INTO journal(shard_no, shard_seq, entity, entity_seq, {Columns}) SELECT 600, 1, 'order/17', 1, {Columns} FROM journal WHERE entity='room/lobby' AND entity_seq=1");
        store.Change("INSERT INTO timer VALUES(600, 'order/17', 'due', 64, 0, 'remind', x'')");

        await store.StartAsync();

        Assert.Equal("Left in the classic engine's database: entities of type order, 1 timer. The classic engine can still read them there", store.Log[^1]);
        Assert.Empty(store.Read("SELECT 1 FROM ac_journal WHERE persistence_id LIKE 'order%'"));
    }

    [Fact]
    public async Task Rooms_of_both_engines_are_never_mixed()
    {
        using var store = Copy(isPostgres: false);
        await store.StartAsync();
        store.Change("DELETE FROM ac_taken_over");

        Assert.Contains("holds rooms of the classic engine, and others that were written since", (await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync())).Message, StringComparison.Ordinal);
    }

    private FormerCopy Copy(bool isPostgres) => new(isPostgres ? postgres : null);

    /// <summary>Its newest node looks as if it had never stopped.</summary>
    private static void Revive(FormerCopy store, DateTimeOffset renewed) =>
        Assert.Equal(1, store.Change($"UPDATE member SET status='up', lease_at={renewed.ToUnixTimeMilliseconds()} WHERE inc=3"));

    private static IReadOnlyList<string> Ours(FormerCopy store) => store.Read("SELECT name FROM sqlite_schema WHERE name LIKE 'ac!_%' ESCAPE '!'");

    /// <summary>Of two names that look alike, the second is told by a number.</summary>
    private static string Shown(FormerCopy store, ReleasedRoom room)
    {
        var form = ChatNames.Former(room.Name, 1);
        return form != room.Name && store.Held.Rooms.Any(r => r.Name == form) ? $"{form} (2)" : form;
    }

    private static async Task RequireWholeAsync(FormerCopy store, ReleasedRoom room, long first = 1)
    {
        using var journal = new RoomJournal(store.Address);
        var items = await journal.ReadAsync(Shown(store, room), 0, int.MaxValue);
        Assert.Equal(
            room.Items.Where(i => i.Seq >= first).Select(i => (i.Seq, i.Kind, i.User, i.Text, i.At)),
            items.Select(i => (i.Seq, i.Event.Kind, i.Event.User, (i.Event as SaidEvent)?.Text, i.AtUnixMs)));

        var memory = store.Recover(Shown(store, room));
        Assert.Equal((room.Seq, room.Members.Length), (memory.Head, memory.Members));
        foreach (var (user, joined) in room.Members) Assert.Equal(new RoomStanding(joined, room.Seq, room.Members.Length), memory.Standing(user));

        var members = 0;
        var after = room.Items.ToDictionary(i => i.Seq, i => members += i.Kind switch { "created" or "joined" => 1, "left" => -1, _ => 0 });
        foreach (var client in room.Items.GroupBy(i => i.Client))
        {
            foreach (var (place, item) in client.OrderByDescending(i => i.Command).Index())
            {
                var id = new CommandId(new ClientId(UInt128.Parse(item.Client, NumberStyles.HexNumber, CultureInfo.InvariantCulture)), item.Command);
                var turn = memory.Take(new SayCommand("nobody", ""), id, IRoomHost.Unordered, item.At);
                if (place >= CommandWindow.PerClientMax) Assert.Equal(HostFailure.TooOld, turn.Failure?.Kind);
                else Assert.Equal(new RoomReply(RoomRefusal.None, item.Seq, item.Seq >= first ? after[item.Seq] : room.Members.Length), turn.Reply);
            }
        }
    }
}
