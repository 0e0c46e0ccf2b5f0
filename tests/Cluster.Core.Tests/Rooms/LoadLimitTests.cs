using ActorCluster.Entities;

namespace ActorCluster.Tests.Rooms;

public sealed class LoadLimitTests
{
    private readonly LoadLimit _limit = new();
    private long _nowMs;

    [Fact]
    public void Twice_the_load_keeps_the_backlog_short_and_all_is_admitted_again_when_it_ends()
    {
        var (backlog, longest, rejected) = (new Queue<long>(), 0, 0);
        Run(seconds: 60, offered: 40);
        Assert.InRange(longest, 1, 3_000);
        Assert.InRange(backlog.Count, 1, 600);
        Assert.InRange(rejected, 110_000, 120_000);
        Assert.True(_limit.IsOverloaded);

        Run(seconds: 1, offered: 2);
        Assert.False(_limit.IsOverloaded);
        Assert.True(_limit.Admits(30_000));

        // Rooms answer 20 calls in each 10 ms.
        void Run(int seconds, int offered)
        {
            for (var end = _nowMs + (1_000 * seconds); _nowMs < end; _limit.Tick(_nowMs += 10))
            {
                for (var i = 0; i < offered; i++)
                {
                    if (_limit.Admits(backlog.Count))
                        backlog.Enqueue(_nowMs);
                    else
                        rejected++;
                }
                for (var i = 0; i < 20 && backlog.TryDequeue(out var sent); i++)
                    _limit.RecordReply(_nowMs - sent);
                longest = Math.Max(longest, backlog.Count);
            }
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    public void Calls_that_wait_for_a_dead_node_keep_nobody_out(int quickAnswers)
    {
        for (; _nowMs < 10_000; _limit.Tick(_nowMs += 50))
        {
            for (var i = 0; i < quickAnswers; i++)
                _limit.RecordReply(3);
            Assert.True(_limit.Admits(20_000));
        }
    }
}
