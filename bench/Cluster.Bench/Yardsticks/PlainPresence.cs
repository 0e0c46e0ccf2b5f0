using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Configuration;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>A sharded actor for each user on one node and a proxy on another, with Akka.NET's defaults.</summary>
internal sealed class PlainPresence(ActorSystem system, IActorRef proxy) : IAsyncDisposable
{
    public const string Command = "--plain-presence";

    private const string Owner = "owner";
    private static readonly IMessageExtractor Users = HashCodeMessageExtractor.Create(64, message =>
        (message as Question)?.User
    );

    /// <summary>Says its address, and serves until its standard input ends.</summary>
    public static async Task ServeAsync()
    {
        var cluster = Start(Owner);
        await cluster.JoinAsync(cluster.SelfAddress).ConfigureAwait(false);
        await ClusterSharding
            .Get(cluster.System)
            .StartAsync(
                "user",
                Props.Create<Person>(),
                ClusterShardingSettings.Create(cluster.System).WithRole(Owner),
                Users
            )
            .ConfigureAwait(false);
        Console.WriteLine(cluster.SelfAddress);
        await Console.In.ReadToEndAsync().ConfigureAwait(false);
    }

    public static async Task<PlainPresence> JoinAsync(string owner)
    {
        var cluster = Start("asker");
        await cluster.JoinAsync(Address.Parse(owner)).ConfigureAwait(false);
        return new PlainPresence(
            cluster.System,
            await ClusterSharding.Get(cluster.System).StartProxyAsync("user", Owner, Users).ConfigureAwait(false)
        );
    }

    public async Task<bool> IsOnlineAsync(string user) =>
        (await proxy.Ask<Answer>(new Question(user), TimeSpan.FromSeconds(30)).ConfigureAwait(false)).IsOnline;

    public async ValueTask DisposeAsync() => await system.Terminate().ConfigureAwait(false);

    private static Akka.Cluster.Cluster Start(string role) =>
        Akka.Cluster.Cluster.Get(
            ActorSystem.Create(
                "plain",
                ConfigurationFactory
                    .ParseString(
                        $$"""akka { loglevel = OFF, stdout-loglevel = OFF, actor.provider = cluster, cluster.roles = [{{role}}], remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 } }"""
                    )
                    .WithFallback(ClusterSharding.DefaultConfig())
            )
        );

    internal sealed record Question(string User);

    internal sealed record Answer(string User, bool IsOnline);

    private sealed class Person : ReceiveActor
    {
        public Person() => Receive<Question>(question => Sender.Tell(new Answer(question.User, IsOnline: true)));
    }
}
