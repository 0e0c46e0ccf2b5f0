using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway.Tests;

public sealed class HostedServiceTests
{
    [Fact]
    public async Task A_service_that_is_added_after_AddAkka_finds_its_actor_when_it_starts()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder, after: services =>
            services.AddSingleton<Reader>().AddHostedService(all => all.GetRequiredService<Reader>())
        );
        Assert.Equal(node.Get<ActorSystem>().DeadLetters, node.Get<Reader>().Found);
    }

    internal sealed class Reader(IRequiredActor<RealNode> actor) : IHostedService
    {
        public IActorRef? Found { get; private set; }

        public Task StartAsync(CancellationToken cancellationToken) => Task.FromResult(Found = actor.ActorRef);

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
