namespace ActorCluster.SignalR.Tests;

public sealed class LinkTests
{
    /// <summary>Frames are lost, repeated and delayed, and the network is cut for longer than a lease.</summary>
    [Fact]
    public void Entries_arrive_once_and_in_order_and_no_lease_outlives_a_change_that_has_settled()
    {
        var settledUnseen = 0;
        for (var seed = 0; seed < 40; seed++)
        {
            var random = new Random(seed);
            End one = new(new Link(1, 2)),
                other = new(new Link(2, 1));
            var now = TimeSpan.FromHours(1);
            for (var step = 0; step < 1_200; step++)
            {
                var isFaulty = step < 1_000;
                now += TimeSpan.FromMilliseconds(random.Next(60));
                foreach (var (from, to) in new[] { (one, other), (other, one) })
                {
                    if (isFaulty && random.Next(3) == 0)
                        from.Write(random.Next(50) == 0 ? 100_000 : random.Next(4, 200), now);
                    if (step % 10 == 0)
                        from.Link.Tick(now);
                    from.Link.TakeFrames(now, from.OnTheWay);
                    var isCut = isFaulty && (step / 100 + seed + (from == one ? 0 : seed % 2)) % 4 == 0;
                    if (!isCut)
                        Carry(from, to, now, isFaulty ? random : null);
                    else if (seed % 3 == 0)
                        from.OnTheWay.Clear();

                    if (from.Written.Skip(to.Read).All(entry => !entry.Settled.IsCompleted))
                        continue;
                    settledUnseen++;
                    Assert.False(to.Link.HasLease(now), $"Seed {seed}, step {step}");
                }
            }
            Assert.Equal((one.Written.Count, other.Written.Count), (other.Read, one.Read));
            Assert.True(one.Link.HasLease(now) && one.Link.Backlog == 0, $"Seed {seed}");
        }
        Assert.True(settledUnseen > 1_000);
    }

    [Fact]
    public void No_more_than_the_window_is_on_its_way()
    {
        End one = new(new Link(1, 2)),
            other = new(new Link(2, 1));
        var now = TimeSpan.FromHours(1);
        other.Link.TakeFrames(now, other.OnTheWay);
        Carry(other, one, now, null);

        one.Write(5 * Link.WindowBytes, now);
        one.Link.TakeFrames(now, one.OnTheWay);

        Assert.InRange(
            one.OnTheWay.Sum(frame => frame.Data.Length),
            Link.WindowBytes,
            Link.WindowBytes + Frame.DataBytesMax
        );
        Assert.All(one.OnTheWay, frame => Assert.InRange(frame.Data.Length, 0, Frame.DataBytesMax));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(500, 0)]
    [InlineData(1_250, 20)]
    [InlineData(90_000, 40)]
    public void Only_a_busy_node_holds_messages_back(double rate, double milliseconds) =>
        Assert.Equal(milliseconds, BatchDelay.For(rate, TimeSpan.FromMilliseconds(40)).TotalMilliseconds);

    [Fact]
    public void The_first_message_after_a_burst_is_not_held_back()
    {
        var delay = new BatchDelay(TimeSpan.FromMilliseconds(40));
        for (var tick = 0; tick < 1_950_000; tick++)
            delay.CountMessage(TimeSpan.FromHours(1) + TimeSpan.FromTicks(tick));
        Assert.Equal(40, delay.Current.TotalMilliseconds);

        delay.CountMessage(TimeSpan.FromHours(1) + TimeSpan.FromMilliseconds(300));

        Assert.Equal(TimeSpan.Zero, delay.Current);
    }

    private static void Carry(End from, End to, TimeSpan now, Random? faults)
    {
        var frames = from.OnTheWay.ToList();
        from.OnTheWay.Clear();
        foreach (var frame in frames)
        {
            var fault = faults?.Next(12);
            if (fault is 0 or 1)
                from.OnTheWay.Add(frame);
            if (fault is 1 or 2)
                continue;
            Assert.False(to.Link.Receive(frame, now));
            while (to.Link.TryRead(out var entry))
                Assert.True(entry.SequenceEqual(from.Written[to.Read++].Bytes));
        }
    }

    private sealed class End(Link link)
    {
        public Link Link => link;

        public List<(byte[] Bytes, Task Settled)> Written { get; } = [];

        public List<Frame> OnTheWay { get; } = [];

        public int Read { get; set; }

        public void Write(int length, TimeSpan now)
        {
            var bytes = new byte[length];
            new Random(Written.Count).NextBytes(bytes);
            link.Write(bytes);
            Written.Add((bytes, link.WaitUntilAppliedAsync(now)));
        }
    }
}
