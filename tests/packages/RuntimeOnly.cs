// A singleton actor in a stock cluster of one, with the package ActorCluster.Runtime alone. Exits with 0 if it answers.
using ActorCluster.Hosting;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("own", akka =>
    akka.WithRemoting("127.0.0.1", 0)
        .WithClustering()
        .WithClusterStore(builder.Configuration.GetSection("Cluster"))
        .WithSingletonActor<Echo>("echo", Props.Create<Echo>())
        .AddStartup((system, _) => Cluster.Get(system).Join(Cluster.Get(system).SelfAddress))
);

using var host = builder.Build();
await host.StartAsync();
var answer = await host
    .Services.GetRequiredService<IRequiredActor<Echo>>()
    .ActorRef.Ask<string>("hello", TimeSpan.FromSeconds(30));
await host.StopAsync();
return answer == "hello" ? 0 : 1;

internal sealed class Echo : UntypedActor
{
    protected override void OnReceive(object message) => Sender.Tell(message);
}
