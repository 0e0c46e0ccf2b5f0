using System.Globalization;
using ActorCluster.Hosting;

namespace ActorCluster.Tests.Upgrades;

public sealed class SqliteTakeOverTests() : TakeOverTests(postgres: null)
{
    [Fact]
    public async Task A_second_start_takes_nothing()
    {
        using var store = Copy();
        await store.StartAsync();
        store.Change("DELETE FROM ac_journal WHERE persistence_id='room/lobby'");
        store.Log.Clear();

        await store.StartAsync();

        Assert.Empty(store.Log);
        Assert.Empty(store.Read("SELECT 1 FROM ac_journal WHERE persistence_id='room/lobby'"));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_live_process_of_the_former_engine_refuses_the_start()
    {
        using var store = Copy();
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllText(path, "its mark");
            Revive(store, DateTimeOffset.UtcNow);
            store.Change(
                $"UPDATE member SET lock_path='{path}', lock_boot_id='{File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim()}', lock_nonce='its mark' WHERE inc=3"
            );
            using (new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None))
            {
                var refused = await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync());
                Assert.StartsWith(
                    $"node1 of the classic engine still runs on this database: its process holds {path}. Stop all of its nodes",
                    refused.Message,
                    StringComparison.Ordinal
                );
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

    [Theory]
    [InlineData(
        "UPDATE journal SET payload=substr(payload, 1, 3) WHERE entity='room/lobby' AND entity_seq=3",
        "event 3 of room/lobby"
    )]
    [InlineData(
        "UPDATE journal SET kind='room.closed.v1' WHERE entity='room/busy' AND entity_seq=2100",
        "event 2100 of room/busy: This release does not know the room event 'room.closed.v1'"
    )]
    [InlineData(
        "DELETE FROM journal WHERE entity='room/busy' AND entity_seq=2100",
        "event 2101 of room/busy: Event 2100 is missing"
    )]
    [InlineData(
        "DELETE FROM journal WHERE entity='room/lobby' AND entity_seq<3",
        "event 3 of room/lobby: 2 events before it are gone, and no intact snapshot has them"
    )]
    [InlineData(
        "UPDATE journal SET kind='room.message.v1' WHERE entity='room/crowd' AND entity_seq=66",
        "event 67 of room/crowd: Its events result in 55 members, but its last reply to a client reported 54"
    )]
    public async Task A_damaged_event_is_named_and_nothing_taken_over(string damage, string named)
    {
        using var store = Copy();
        Assert.NotEqual(0, store.Change(damage));

        var refused = await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync());

        Assert.Contains($"is damaged at {named}", refused.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', refused.Message);
        Assert.Empty(Ours(store));
        Assert.Equal("3", Assert.Single(store.Read("SELECT DISTINCT epoch FROM shard WHERE type='room'")));
    }

    [Fact]
    public async Task A_damaged_snapshot_gives_way_to_a_sound_one()
    {
        using var store = Copy();
        var first =
            long.Parse(
                store.Read("SELECT min(entity_seq) FROM snapshot WHERE entity='room/busy'")[0],
                CultureInfo.InvariantCulture
            ) - 100;
        store.Change($"DELETE FROM journal WHERE entity='room/busy' AND entity_seq<{first}");
        store.Change(
            "UPDATE snapshot SET crc32c=crc32c+1 WHERE entity='room/busy' AND entity_seq=(SELECT min(entity_seq) FROM snapshot WHERE entity='room/busy')"
        );

        await store.StartAsync();

        await RequireWholeAsync(store, store.Held.Rooms.Single(r => r.Name == "busy"), first);
    }

    [Fact]
    public async Task What_a_program_kept_there_itself_is_left_and_named()
    {
        using var store = Copy();
        const string Columns = "epoch, owner_inc, batch_id, kind, payload, result, at";
        store.Change("INSERT INTO shard_type(type, shard_count) VALUES('order', 16)");
        store.Change(
            $"INSERT INTO journal(shard_no, shard_seq, entity, entity_seq, {Columns}) SELECT 600, 1, 'order/17', 1, {Columns} FROM journal WHERE entity='room/lobby' AND entity_seq=1"
        );
        store.Change("INSERT INTO timer VALUES(600, 'order/17', 'due', 64, 0, 'remind', x'')");

        await store.StartAsync();

        Assert.Equal(
            "Left in the classic engine's database: entities of type order, 1 timer. The classic engine can still read them there",
            store.Log[^1]
        );
        Assert.Empty(store.Read("SELECT 1 FROM ac_journal WHERE persistence_id LIKE 'order%'"));
    }

    [Fact]
    public async Task Rooms_of_both_engines_are_never_mixed()
    {
        using var store = Copy();
        await store.StartAsync();
        store.Change("DELETE FROM ac_taken_over");

        Assert.Contains(
            "holds rooms of the classic engine, and also rooms that this engine has written",
            (await Assert.ThrowsAsync<ClusterStartException>(() => store.StartAsync())).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(
        "PRAGMA user_version=10",
        "has schema version 10; this build knows up to 9. Start the newer release that wrote it."
    )]
    [InlineData(
        "PRAGMA user_version=8",
        "has schema version 8; this build knows 9. Start the last release of that engine on it once"
    )]
    public Task A_schema_of_another_release_is_refused(string other, string words) => RequireRefusedAsync(other, words);

    private static IReadOnlyList<string> Ours(FormerCopy store) =>
        store.Read("SELECT name FROM sqlite_schema WHERE name LIKE 'ac!_%' ESCAPE '!'");
}
