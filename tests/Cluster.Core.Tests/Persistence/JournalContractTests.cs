using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;
using static ActorCluster.Tests.Persistence.PluginNode;

namespace ActorCluster.Tests.Persistence;

public sealed class SqliteJournalContractTests(SqlitePluginNode node)
    : JournalContractTests(node),
        IClassFixture<SqlitePluginNode>
{
    [Fact]
    public async Task An_id_does_not_end_at_a_null_character()
    {
        await WriteAsync(Plugin.Ours, "prefix", "short");
        await WriteAsync(Plugin.Ours, "prefix\0more", "long");

        Assert.Equal(["long"], (await Node.ReplayAsync(Plugin.Ours, "prefix\0more")).Payloads);
    }
}

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresJournalContractTests(PostgresPluginNode node)
    : JournalContractTests(node),
        IClassFixture<PostgresPluginNode>
{
    [Fact]
    public async Task An_id_that_the_database_rejects_fails_its_own_recovery_alone()
    {
        var id = NewId();
        await WriteAsync(Plugin.Ours, id, "paid");
        var queries = new RecoveryQueries(new JournalStore(Node.Store.Address));

        var lookups = Enumerable
            .Range(0, 50)
            .Select(i => queries.HighestAsync(i == 30 ? "a\0b" : id, 0, default))
            .ToList();

        await Assert.ThrowsAsync<Npgsql.PostgresException>(() => lookups[30]);
        Assert.All(await Task.WhenAll(lookups.Where((_, i) => i != 30)), highest => Assert.Equal(1, highest));
    }

    [Fact]
    public async Task Snapshots_and_deletions_succeed_in_a_shared_commit()
    {
        var scribes = Enumerable.Range(0, 60).Select(_ => Node.Start(Plugin.Ours, NewId())).ToList();
        await Task.WhenAll(scribes.Select(scribe => Scribe.DoAsync(scribe, order => order.Write("paid"))));
        // While the first commits sleep, all other writes gather for the next.
        Node.Store.Execute(
            """
            CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(0.02); RETURN NULL; END $$;
            CREATE TRIGGER slow AFTER INSERT ON ac_snapshot EXECUTE FUNCTION slow();
            CREATE TRIGGER slow AFTER DELETE ON ac_journal EXECUTE FUNCTION slow()
            """
        );

        Assert.All(
            await Task.WhenAll(scribes.Select(scribe => Scribe.DoAsync(scribe, order => order.SaveSnapshot("state")))),
            saved => Assert.IsType<SaveSnapshotSuccess>(saved)
        );
        Assert.All(
            await Task.WhenAll(scribes.Select(scribe => Scribe.DoAsync(scribe, order => order.DeleteMessages(1)))),
            gone => Assert.IsType<DeleteMessagesSuccess>(gone)
        );
        Node.Store.Execute("DROP FUNCTION slow CASCADE");
    }
}

/// <summary>
/// Our plugins and the stock ones behave alike, on both databases, and each reads what the other has written.
/// </summary>
public abstract class JournalContractTests(PluginNode node)
{
    private static readonly DateTime s_noon = new(2026, 3, 1, 12, 0, 0, DateTimeKind.Utc);
    private static int _ids;

    public static TheoryData<Plugin> Each => [Plugin.Ours, Plugin.Stock];

    public static TheoryData<Plugin, Plugin> WriterAndReader =>
        new()
        {
            { Plugin.Ours, Plugin.Ours },
            { Plugin.Stock, Plugin.Stock },
            { Plugin.Ours, Plugin.Stock },
            { Plugin.Stock, Plugin.Ours },
        };

    protected PluginNode Node => node;

    [Theory]
    [MemberData(nameof(WriterAndReader))]
    public async Task An_actor_recovers_its_snapshot_and_the_events_after_it(Plugin writer, Plugin reader)
    {
        var id = NewId();
        var first = await WriteAsync(writer, id, "a", "b");
        Assert.IsType<SaveSnapshotSuccess>(await Scribe.DoAsync(first, order => order.SaveSnapshot(new Note("ab"))));
        await Scribe.DoAsync(first, order => order.Write("c", new Note("d")));

        var second = node.Start(reader, id);

        Assert.Equal([new Note("ab"), "c", new Note("d")], await Scribe.RecoveredAsync(second));
        Assert.Equal(5L, await Scribe.DoAsync(second, order => order.Write("e")));
    }

    [Theory]
    [MemberData(nameof(WriterAndReader))]
    public async Task Events_keep_their_payload_manifest_and_time(Plugin writer, Plugin reader)
    {
        var id = $"{NewId()} 'ü' \"会\" \\ 😀";
        var before = DateTime.UtcNow.Ticks;
        var scribe = await WriteAsync(writer, id, new Note("one"), new Note(""));
        await Scribe.DoAsync(scribe, order => order.Write(new Tagged("three", ["red"]), scribe));

        var replay = await node.ReplayAsync(reader, id);

        Assert.Equal([new Note("one"), new Note(""), "three", scribe], replay.Payloads);
        Assert.Equal("note", replay.Events[0].Manifest);
        Assert.All(replay.Events, stored => Assert.Equal(id, stored.PersistenceId));
        Assert.All(replay.Events, stored => Assert.InRange(stored.Timestamp, before, DateTime.UtcNow.Ticks));
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task A_replay_keeps_to_its_bounds(Plugin plugin)
    {
        var id = NewId();
        await WriteAsync(plugin, id, "a", "b", "c", "d", "e");

        Assert.Equal([3, 4, 5], (await node.ReplayAsync(plugin, id, from: 3)).Numbers);
        Assert.Equal([1, 2], (await node.ReplayAsync(plugin, id, from: 0, to: 2)).Numbers);
        Assert.Equal([2, 3], (await node.ReplayAsync(plugin, id, from: 2, to: 4, max: 2)).Numbers);
        Assert.Equal([4], (await node.ReplayAsync(plugin, id, from: 4, to: 4, max: 9)).Numbers);
        Assert.Empty((await node.ReplayAsync(plugin, id, from: 3, to: 2)).Events);
        Assert.Empty((await node.ReplayAsync(plugin, id, max: 0)).Events);
        Assert.Equal(5, (await node.ReplayAsync(plugin, id, to: 2)).Highest);
        Assert.Equal(0, (await node.ReplayAsync(plugin, id, from: 6)).Highest); // The actor goes on from its snapshot's number.
        Assert.Equal(0, (await node.ReplayAsync(plugin, NewId())).Highest);
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task A_long_journal_with_gaps_is_replayed_in_order(Plugin plugin)
    {
        const long Far = 5_000_000_000;
        var id = NewId();
        long[] numbers = [.. Enumerable.Range(1, RecoveryQueries.PageSize + 5), Far, Far + 2];
        node.Store.Execute(
            "INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, identifier, manifest, message) VALUES "
                + string.Join(
                    ',',
                    numbers.Reverse().Select(seq => $"('{id}', {seq}, FALSE, 1, 7001, 'note', {Bytes("x")})")
                )
        );

        Assert.Equal(numbers, await NumbersAsync(node.Start(plugin, id)));
        Assert.Equal([1_005, Far], (await node.ReplayAsync(plugin, id, from: 1_005, max: 2)).Numbers);
        Assert.Equal([Far], (await node.ReplayAsync(plugin, id, from: 2_000, to: Far + 1)).Numbers);

        async Task<IEnumerable<long>> NumbersAsync(IActorRef scribe)
        {
            Assert.Equal(Far + 3, await Scribe.DoAsync(scribe, order => order.Write("next")));
            return (await node.ReplayAsync(plugin, id, to: Far + 2)).Numbers;
        }
    }

    [Theory]
    [MemberData(nameof(WriterAndReader))]
    public async Task Deleted_events_are_not_replayed_and_their_numbers_stay_in_use(Plugin writer, Plugin reader)
    {
        var id = NewId();
        var scribe = await WriteAsync(writer, id, new Tagged("a", ["all"]), "b", "c", "d");

        Assert.IsType<DeleteMessagesSuccess>(await Scribe.DoAsync(scribe, order => order.DeleteMessages(2)));
        Assert.Equal([3], (await node.ReplayAsync(reader, id, max: 1)).Numbers);

        Assert.IsType<DeleteMessagesSuccess>(
            await Scribe.DoAsync(scribe, order => order.DeleteMessages(long.MaxValue))
        );
        Assert.Equal(1L, Count($"ac_journal WHERE persistence_id = '{id}'"));
        Assert.Equal(0L, Count($"ac_tags WHERE persistence_id = '{id}'"));
        var next = node.Start(reader, id);
        Assert.Empty(await Scribe.RecoveredAsync(next));
        Assert.Equal(5L, await Scribe.DoAsync(next, order => order.Write("e")));
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task Event_adapters_apply_in_both_directions(Plugin plugin)
    {
        var id = NewId();
        await WriteAsync(plugin, id, new Sentence("paid and sent"));

        Assert.Equal(["PAID", "AND", "SENT"], await Scribe.RecoveredAsync(node.Start(plugin, id)));
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task A_row_without_a_serializer_id_is_read_by_its_type(Plugin plugin)
    {
        var id = NewId();
        node.Store.Execute(
            $"""
            INSERT INTO ac_snapshot(persistence_id, sequence_number, created, manifest, snapshot)
            VALUES('{id}', 1, 1, 'System.Byte[]', {Bytes("s")});
            INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, manifest, message)
            VALUES('{id}', 2, FALSE, 1, 'System.Byte[]', {Bytes("e")})
            """
        );

        Assert.Equal(["s"u8.ToArray(), "e"u8.ToArray()], await Scribe.RecoveredAsync(node.Start(plugin, id)));
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task A_write_that_cannot_be_serialized_is_rejected_whole_and_alone(Plugin plugin)
    {
        var id = NewId();
        var scribe = node.Start(plugin, id);

        await Scribe.DoAsync(scribe, order =>
        {
            order.Write("a");
            order.Write("b", Note.Unwritable);
            order.Write("c");
        });
        await Scribe.RecoveredAsync(scribe); // It answers once the three writes have ended.

        Assert.Equal([1, 4], (await node.ReplayAsync(plugin, id)).Numbers);
        Assert.IsType<NotSupportedException>(await Scribe.DoAsync(scribe, order => order.Write(Note.Unwritable)));
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task The_second_of_two_instances_cannot_write(Plugin plugin)
    {
        var id = NewId();
        var stale = node.Start(plugin, id);
        await Scribe.RecoveredAsync(stale);
        await WriteAsync(plugin, id, "first");

        Assert.IsAssignableFrom<Exception>(await Scribe.DoAsync(stale, order => order.Write("second")));
        Assert.Equal(["first"], (await node.ReplayAsync(plugin, id)).Payloads);
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task Actors_that_recover_together_get_their_own_events_and_an_unreadable_one_fails_alone(Plugin plugin)
    {
        var ids = Enumerable.Range(0, 20).Select(_ => NewId()).ToList();
        await Task.WhenAll(
            ids.Select((id, i) => WriteAsync(Plugin.Ours, id, id, i == 7 ? Note.Unreadable : new Note(id), "last"))
        );

        var replays = await Task.WhenAll(ids.Select(id => node.ReplayAsync(plugin, id)));

        Assert.IsType<FormatException>(replays[7].Failure?.GetBaseException());
        Assert.All(Enumerable.Range(0, ids.Count).Except([7]), i =>
            Assert.Equal([ids[i], new Note(ids[i]), "last"], replays[i].Payloads)
        );
    }

    [Fact]
    public async Task Our_journal_names_the_event_that_cannot_be_deserialized()
    {
        var id = NewId();
        await WriteAsync(Plugin.Ours, id, "a", Note.Unreadable);

        var failure = Assert.IsType<InvalidDataException>((await node.ReplayAsync(Plugin.Ours, id)).Failure);

        Assert.Equal($"Event 2 of {id} cannot be deserialized: Not this note.", failure.Message);
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task Each_tag_points_at_its_own_event(Plugin plugin)
    {
        var id = NewId();
        var scribe = node.Start(plugin, id);
        for (var i = 0; i < 3; i++)
            await Scribe.DoAsync(scribe, order => order.Write(new Tagged("paid", ["red", "green", "blue"])));

        Assert.Equal(
            9L,
            Count(
                $"""
                ac_tags t JOIN ac_journal j
                ON j.ordering = t.ordering_id AND j.persistence_id = '{id}' AND j.sequence_number = t.sequence_nr
                """
            )
        );
    }

    [Theory]
    [MemberData(nameof(WriterAndReader))]
    public async Task The_newest_snapshot_within_the_upper_bounds_is_loaded(Plugin writer, Plugin reader)
    {
        var id = await SaveSnapshotsAsync(writer, 3);

        var newest = await node.LoadAsync(reader, id);
        Assert.Equal(new SnapshotMetadata(id, 3, s_noon.AddHours(3)), newest?.Metadata);
        Assert.Equal(new Note("3"), newest?.Snapshot);
        Assert.Equal(2, await SeqAsync(new(2)));
        Assert.Equal(2, await SeqAsync(new(long.MaxValue, s_noon.AddHours(2))));
        Assert.Equal(1, await SeqAsync(new(2, s_noon.AddHours(1.5))));
        Assert.Equal(1, await SeqAsync(SnapshotSelectionCriteria.Latest, to: 1));
        Assert.Equal(3, await SeqAsync(new(long.MaxValue, DateTime.MaxValue, minSequenceNr: 4)));
        Assert.Null(await SeqAsync(new(3, s_noon)));
        Assert.Null(await node.LoadAsync(reader, NewId()));

        async Task<long?> SeqAsync(SnapshotSelectionCriteria criteria, long to = long.MaxValue) =>
            (await node.LoadAsync(reader, id, criteria, to))?.Metadata.SequenceNr;
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task A_snapshot_replaces_one_of_the_same_number_and_a_load_reports_the_serializers_error(Plugin plugin)
    {
        var id = await SaveSnapshotsAsync(plugin, 1);
        Assert.IsType<SaveSnapshotSuccess>(
            await node.AskSnapshotsAsync(plugin, new SaveSnapshot(new(id, 1, s_noon), Note.Unreadable))
        );

        var failed = await node.AskSnapshotsAsync(
            plugin,
            new LoadSnapshot(id, SnapshotSelectionCriteria.Latest, long.MaxValue)
        );

        Assert.IsType<FormatException>(Assert.IsType<LoadSnapshotFailed>(failed).Cause);
    }

    [Theory]
    [MemberData(nameof(Each))]
    public async Task Snapshots_are_deleted_by_their_metadata_and_by_criteria(Plugin plugin)
    {
        var id = await SaveSnapshotsAsync(plugin, 5);

        await DeleteAsync(new DeleteSnapshot(new(id, 5, s_noon.AddDays(1))), left: 4);
        await DeleteAsync(new DeleteSnapshot(new(id, 4, s_noon)), left: 4); // That one is newer than what is meant.
        await DeleteAsync(new DeleteSnapshot(new(id, 4, DateTime.MinValue)), left: 3);
        await DeleteAsync(new DeleteSnapshots(id, new SnapshotSelectionCriteria(3, s_noon)), left: 3);
        await DeleteAsync(new DeleteSnapshots("other", SnapshotSelectionCriteria.Latest), left: 3);
        // The one difference: the stock plugin ignores the lower bound, and so deletes more than it was asked to.
        await DeleteAsync(
            new DeleteSnapshots(id, new(2, DateTime.MaxValue, minSequenceNr: 2)),
            left: plugin == Plugin.Ours ? 2 : 1
        );
        await DeleteAsync(new DeleteSnapshots(id, SnapshotSelectionCriteria.Latest), left: 0);

        async Task DeleteAsync(object request, long left)
        {
            Assert.True(
                await node.AskSnapshotsAsync(plugin, request) is DeleteSnapshotSuccess or DeleteSnapshotsSuccess
            );
            Assert.Equal(left, Count($"ac_snapshot WHERE persistence_id = '{id}'"));
        }
    }

    [Fact]
    public async Task The_stock_plugins_recover_the_snapshot_and_events_of_a_room()
    {
        const string Id = "room/raku";
        var rooms = node.Node.Rooms;
        await rooms.JoinAsync("raku", "eve");
        await Task.WhenAll(Enumerable.Range(0, 1_000).Select(i => rooms.SayAsync("raku", "eve", $"{i}")));
        await TestCluster.UntilAsync(
            "the room has a snapshot",
            () => Count($"ac_snapshot WHERE persistence_id = '{Id}'"),
            found => found is > 0L
        );
        await rooms.SayAsync("raku", "eve", "last");

        var recovered = await Scribe.RecoveredAsync(node.Start(Plugin.Stock, Id));
        var replay = await node.ReplayAsync(Plugin.Stock, Id);

        Assert.IsType((await node.LoadAsync(Plugin.Ours, Id))!.Snapshot.GetType(), recovered[0]);
        Assert.All(recovered.Concat(replay.Payloads), value => Assert.True(value is IWire and not UnknownWire));
        Assert.Equal(Enumerable.Range(1, 1_002).Select(seq => (long)seq), replay.Numbers);
        Assert.Equal(
            (await node.ReplayAsync(Plugin.Ours, Id)).Payloads.Select(Serialized),
            replay.Payloads.Select(Serialized)
        );

        byte[] Serialized(object value) => node.Node.System.Serialization.Serialize(value);
    }

    protected static string NewId() => $"order-{Interlocked.Increment(ref _ids)}";

    protected async Task<IActorRef> WriteAsync(Plugin plugin, string id, params object[] events)
    {
        var scribe = node.Start(plugin, id);
        Assert.Equal((long)events.Length, await Scribe.DoAsync(scribe, order => order.Write(events)));
        return scribe;
    }

    /// <summary>Snapshot N is taken N hours after noon. Returns their persistence id.</summary>
    private async Task<string> SaveSnapshotsAsync(Plugin plugin, int count)
    {
        var id = NewId();
        for (var seq = 1; seq <= count; seq++)
        {
            var save = new SaveSnapshot(new(id, seq, s_noon.AddHours(seq)), new Note($"{seq}"));
            Assert.IsType<SaveSnapshotSuccess>(await node.AskSnapshotsAsync(plugin, save));
        }

        return id;
    }

    private object? Count(string rows) => node.Store.Execute($"SELECT count(*) FROM {rows}");

    private string Bytes(string text) => node.Store.Address.IsPostgres ? $"'{text}'" : $"CAST('{text}' AS BLOB)";
}
