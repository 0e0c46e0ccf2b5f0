using ActorCluster.Effects;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Effects;

public sealed class LaneQueueTests
{
    [Fact]
    public async Task A_receiver_that_hangs_leaves_room_for_others_and_a_wake_during_a_step_is_not_lost()
    {
        var gate = new TaskCompletionSource<bool>();
        var quick = new TaskCompletionSource();
        var slowSteps = 0;
        var queue = new LaneQueue(lane =>
        {
            if (EffectAddress.ReceiverIn(lane) == "quick")
                quick.SetResult();
            else
                Interlocked.Increment(ref slowSteps);
            return gate.Task;
        });
        for (var i = 0; i < 2 * LaneQueue.RunningMax; i++)
            queue.Wake(EffectAddress.Lane($"{i}", "slow"));

        queue.Wake(EffectAddress.Lane("0", "slow"));
        queue.Wake(EffectAddress.Lane("0", "quick"));

        await quick.Task.WaitAsync(TestCluster.DefaultTimeout);
        Assert.InRange(slowSteps, 0, LaneQueue.RunningPerReceiverMax);
        gate.SetResult(false);
        await TestCluster.UntilAsync("all have run", () => slowSteps == (2 * LaneQueue.RunningMax) + 1);
    }
}
