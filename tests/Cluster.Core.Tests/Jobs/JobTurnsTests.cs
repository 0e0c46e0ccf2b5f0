using ActorCluster.Jobs;

namespace ActorCluster.Tests.Jobs;

public sealed class JobTurnsTests
{
    /// <summary>A job is the letter of its lane, and the digit of its user if it has one.</summary>
    [Theory]
    [InlineData(4, "a", "", "a a a a a", "a a a a")]
    [InlineData(4, "ab", "", "a a a a a", "a a a")]
    [InlineData(4, "ab", "a a a", "a b b", "b")]
    [InlineData(4, "ab", "", "a a a a b b b", "a b a b")]
    [InlineData(1, "ab", "", "a a", "a")]
    [InlineData(8, "abcde", "", "a a a a a a a a", "a a a a a a")]
    [InlineData(8, "a", "a1", "a1 a1 a1 a2", "a2 a1")]
    [InlineData(8, "a", "a1 a1 a2 a2 a3 a4", "a3 a4 a5", "a5")]
    [InlineData(8, "ab", "a1 a1", "b1 b2", "b2")]
    public void No_lane_and_no_user_takes_the_last_slots(
        int slots,
        string lanes,
        string running,
        string waiting,
        string chosen
    )
    {
        var limits = lanes.ToDictionary(lane => new JobLane($"{lane}"), _ => new JobLimit(slots, KeepsReserve: true));

        Assert.Equal(Parse(chosen), new JobTurns().Choose(limits, Parse(running), Parse(waiting)));
    }

    [Fact]
    public void Users_take_turns_in_a_single_slot()
    {
        var turns = new JobTurns();
        Dictionary<JobLane, JobLimit> limits = new() { [new("a")] = new(1, KeepsReserve: true) };
        string[] queues = ["a1 a1", "a1 a2", "a1 a2", "a1 a2"];

        Assert.Equal(
            Parse("a1 a2 a1 a2"),
            queues.SelectMany(waiting => turns.Choose(limits, [], Parse(waiting))).ToList()
        );
    }

    private static List<JobClaim> Parse(string jobs) =>
        [
            .. jobs.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Select(job => new JobClaim(new(job[..1]), job.Length > 1 ? job[1] : 0)),
        ];
}
