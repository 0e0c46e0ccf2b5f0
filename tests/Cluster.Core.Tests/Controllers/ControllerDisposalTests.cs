using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Controllers;

public sealed class ControllerDisposalTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_controller_that_is_no_service_is_disposed_after_its_run()
    {
        var disposed = new TaskCompletionSource();
        await using var net = new TestNet(output)
        {
            Services = (_, services) => services.AddSingleton(disposed),
            With = akka => akka.WithController<Brief>(),
        };

        await net.StartInOrderAsync("ann");

        await TestCluster.UntilAsync("it is disposed", () => disposed.Task.IsCompleted);
    }

    private sealed class Brief(TaskCompletionSource disposed) : IController, IDisposable
    {
        public Task RunAsync(ControllerTerm term, CancellationToken stop) => Task.CompletedTask;

        public void Dispose() => disposed.TrySetResult();
    }
}
