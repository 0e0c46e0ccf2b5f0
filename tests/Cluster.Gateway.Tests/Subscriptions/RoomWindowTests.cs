using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests.ChatRooms;

public class RoomWindowTests
{
    [Fact]
    public void Nothing_is_readable_before_the_owner_has_answered()
    {
        var stream = new RoomWindow();
        stream.OnCommitted(Items(5, 5));
        Assert.False(stream.IsLive);
        Assert.False(stream.IsBehind);
        Assert.False(stream.TryRead(0, [], 10));
    }

    [Fact]
    public void A_stream_begins_at_the_owners_newest_item_and_sends_those_behind_it_to_the_journal()
    {
        var stream = new RoomWindow();
        stream.OnSubscribed(head: 10, count: 3);
        Assert.False(stream.TryRead(9, [], 10));
        Assert.Empty(Read(stream, 10));
        stream.OnCommitted(Items(11, 12));
        Assert.Equal([11, 12], Read(stream, 10));
    }

    [Theory]
    [InlineData(1, 1_000)]
    [InlineData(256, 256)]
    [InlineData(100_000, 32)]
    public void A_node_with_many_rooms_keeps_fewer_items_of_each_once_readers_have_had_their_turn(int rooms, int kept)
    {
        var stream = new RoomWindow();
        stream.OnSubscribed(0, 3);
        stream.OnCommitted(Items(1, 1_000));

        stream.Shrink(rooms);
        Assert.Equal(0, stream.Before);

        stream.Shrink(rooms);
        Assert.Equal(1_000 - kept, stream.Before);
        Assert.Equal([999, 1_000], Read(stream, 998));
    }

    [Fact]
    public void A_push_with_a_gap_before_it_is_read_from_the_journal()
    {
        var stream = new RoomWindow();
        stream.OnSubscribed(10, 3);
        stream.OnCommitted(Items(13, 14));
        Assert.True(stream.IsBehind);
        Assert.Empty(Read(stream, 10));
        stream.Append(Items(11, 12));
        Assert.True(stream.IsBehind); // The page ends before what was pushed.
        stream.Append(Items(13, 14));
        Assert.False(stream.IsBehind);
        Assert.Equal([11, 12, 13, 14], Read(stream, 10));
    }

    [Fact]
    public void A_renewed_subscription_finds_what_was_pushed_to_nobody()
    {
        var stream = new RoomWindow();
        stream.OnSubscribed(10, 3);
        stream.OnSubscribed(12, 3);
        Assert.True(stream.IsBehind);
        stream.Append(Items(11, 12));
        Assert.Equal([11, 12], Read(stream, 10));
    }

    [Fact]
    public void A_former_owner_that_speaks_late_changes_nothing()
    {
        var stream = new RoomWindow();
        stream.OnSubscribed(10, 3);
        stream.OnSubscribed(9, 2);
        stream.OnCommitted(Items(9, 10));
        Assert.False(stream.IsBehind);
        Assert.Equal((10, 3), (stream.Last, stream.Members));
    }

    [Theory]
    [InlineData(10)]
    [InlineData(11)]
    [InlineData(4_294_967_295)] // -1 as a 32-bit number.
    [InlineData(6_442_450_943)]
    [InlineData(long.MaxValue)]
    public void A_cursor_at_or_beyond_the_end_reads_nothing(long after)
    {
        var stream = new RoomWindow();
        stream.OnSubscribed(5, 0);
        stream.OnCommitted(Items(6, 10));
        Assert.Empty(Read(stream, after));
    }

    [Fact]
    public void Whatever_is_lost_repeated_or_late_every_reader_gets_every_item_once_in_order() =>
        Simulate(seed: 1, runs: 60);

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(20260112)]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public void That_holds_for_many_runs(int seed) => Simulate(seed, runs: 200);

    private static void Simulate(int seed, int runs)
    {
        for (var run = 0; run < runs; run++)
        {
            var random = new Random(seed + (run * 7919));
            var journal = new List<RoomItem>();
            var members = new List<int> { 0 };
            var stream = new RoomWindow();
            var readers = new List<(long Start, long After)>();
            var heads = new List<(long Head, int Members)>(); // What owners have answered, and may answer again.
            var sent = new List<List<RoomItem>>(); // May arrive again, or for the first time, whenever.
            for (var step = 0; step < 300; step++)
            {
                switch (random.Next(9))
                {
                    case 0 or 1 or 2:
                        var first = journal.Count;
                        for (var i = random.Next(1, 6); i > 0; i--)
                            Append(journal, members, random);
                        sent.Add([.. journal[first..].Select(Copy)]);
                        if (random.Next(3) > 0)
                            stream.OnCommitted(sent[^1]);
                        break;
                    case 3 when sent.Count > 0:
                        stream.OnCommitted(sent[random.Next(sent.Count)]);
                        break;
                    case 4:
                        heads.Add((journal.Count, members[^1]));
                        stream.OnSubscribed(journal.Count, members[^1]);
                        break;
                    case 5 when heads.Count > 0:
                        var (head, count) = heads[random.Next(heads.Count)];
                        stream.OnSubscribed(head, count);
                        break;
                    case 6 when stream.IsBehind:
                        Fill(random.Next(1, 8));
                        break;
                    case 7 when stream.IsLive:
                        readers.Add((stream.Last, stream.Last));
                        break;
                    default:
                        for (var i = 0; i < readers.Count; i++)
                            readers[i] = Advance(readers[i], random.Next(1, 10));
                        break;
                }
            }
            stream.OnSubscribed(journal.Count, members[^1]);
            while (stream.IsBehind)
                Fill(100);
            Assert.True(
                stream.Last == journal.Count,
                $"Seed {seed}, run {run}: the journal ends at {journal.Count}, the stream at {stream.Last}."
            );
            Assert.True(
                stream.Members == members[^1],
                $"Seed {seed}, run {run}: {members[^1]} members, the stream counts {stream.Members}."
            );
            foreach (var reader in readers)
            {
                var at = reader;
                while (at.After < journal.Count)
                    at = Advance(at, 1000);
            }

            void Fill(int items) => stream.Append([.. journal.Skip((int)stream.Last).Take(items).Select(Copy)]);

            (long Start, long After) Advance((long Start, long After) reader, int max)
            {
                var items = new List<RoomItem>();
                if (!stream.TryRead(reader.After, items, max))
                    items = [.. journal.Where(i => i.Seq > reader.After && i.Seq <= stream.Last).Take(max)];
                var next = reader.After;
                foreach (var item in items)
                {
                    Assert.True(item.Seq == next + 1, $"Seed {seed}, run {run}: item {item.Seq} follows {next}.");
                    Assert.True(
                        item.Event == journal[(int)item.Seq - 1].Event,
                        $"Seed {seed}, run {run}: item {item.Seq} is another than the journal's."
                    );
                    if (item.MembersAfter is { } counted)
                        Assert.True(
                            counted == members[(int)item.Seq],
                            $"Seed {seed}, run {run}: {members[(int)item.Seq]} members after {item.Seq}; counted {counted}."
                        );
                    next = item.Seq;
                }
                return (reader.Start, next);
            }
        }
    }

    private static void Append(List<RoomItem> journal, List<int> members, Random random)
    {
        var seq = journal.Count + 1;
        var user = $"u{seq}";
        RoomEvent happened = random.Next(3) switch
        {
            0 => new JoinedEvent(user),
            1 when members[^1] > 0 => new LeftEvent(user),
            _ => new SaidEvent(user, $"text {seq}"),
        };
        journal.Add(new RoomItem(seq, happened, seq));
        members.Add(
            members[^1]
                + (
                    happened is JoinedEvent ? 1
                    : happened is LeftEvent ? -1
                    : 0
                )
        );
    }

    [Fact]
    public void A_deletion_removes_the_content_of_an_edit_whose_message_is_older_than_the_window()
    {
        var stream = new RoomWindow();
        stream.OnSubscribed(head: 2_000, count: 3);
        stream.OnCommitted([
            new RoomItem(2_001, new EditedEvent("ada", 10, "secret") { Data = "1" }, 1),
            new RoomItem(2_002, new DeletedEvent("ada", 10), 2),
        ]);

        var items = new List<RoomItem>();
        stream.TryRead(2_000, items, 10);

        Assert.Equal(new EditedEvent("ada", 10, null), items[0].Event);
    }

    private static RoomItem Copy(RoomItem item) => new(item.Seq, item.Event, item.AtUnixMs);

    private static List<RoomItem> Items(long from, long to)
    {
        var items = new List<RoomItem>();
        for (var seq = from; seq <= to; seq++)
            items.Add(new RoomItem(seq, new SaidEvent("ada", $"{seq}"), seq));
        return items;
    }

    private static List<long> Read(RoomWindow stream, long after)
    {
        var items = new List<RoomItem>();
        Assert.True(stream.TryRead(after, items, 1000));
        return [.. items.Select(i => i.Seq)];
    }
}
