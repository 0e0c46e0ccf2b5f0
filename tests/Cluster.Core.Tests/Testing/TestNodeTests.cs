using ActorCluster.Controller;
using ActorCluster.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Testing;

public sealed class TestNodeTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Who_comes_back_on_its_port_has_no_cuts_and_who_is_frozen_stops_in_good_order()
    {
        await using var cluster = new TestCluster(output);
        var nodes = await cluster.StartInOrderAsync("ann", "bob");
        await nodes[1].CutAsync(nodes[0]);
        await nodes[1].CrashAsync();

        var bob = cluster.Start("bob", port: nodes[1].Port);
        await TestCluster.ServeAsync(nodes[0], bob);

        await bob.FreezeAsync();
        Assert.Equal(0, await bob.StopAsync());
        await cluster.NotedAsync("it left in good order");
    }

    [Fact]
    public async Task A_controller_that_is_slow_to_stop_does_not_end_the_test_process()
    {
        var work = new SlowWork(
            new(TaskCreationOptions.RunContinuationsAsynchronously),
            new(TaskCreationOptions.RunContinuationsAsynchronously)
        );
        await using var cluster = new TestCluster(output)
        {
            Services = (_, services) => services.AddSingleton(work),
            With = akka => akka.WithController<SlowToStop>(),
        };
        var ann = (await cluster.StartInOrderAsync("ann"))[0];
        await work.Began.Task.WaitAsync(TestCluster.DefaultTimeout);

        ann.CutStore();

        Assert.True(await work.EndedAfterItsTerm.Task.WaitAsync(TestCluster.DefaultTimeout));
    }

    private sealed record SlowWork(TaskCompletionSource Began, TaskCompletionSource<bool> EndedAfterItsTerm);

    private sealed class SlowToStop(SlowWork work) : IController
    {
        public async Task RunAsync(ControllerTerm term, CancellationToken stop)
        {
            work.Began.TrySetResult();
            await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(2 * ControllerTimes.Default.StopTimeout, CancellationToken.None);
            work.EndedAfterItsTerm.TrySetResult(term.IsOver);
        }
    }
}
