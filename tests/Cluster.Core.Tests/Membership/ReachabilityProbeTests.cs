using ActorCluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;
using Akka.TestKit.Xunit2;

namespace ActorCluster.Tests.Membership;

public sealed class ReachabilityProbeTests() : TestKit(Plain)
{
    private const string Plain =
        "akka { loglevel = OFF, actor.provider = cluster, remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }";

    [Fact]
    public async Task A_member_that_reads_nothing_on_a_connection_that_stands_is_dialled_anew()
    {
        using var starter = ActorSystem.Create(Sys.Name, Plain);
        var member = Incarnation.Create(Cluster.Get(Sys), "ann");
        var daemon = starter.ActorSelection($"{member.Address}/system/cluster");
        await daemon.ResolveOne(TestCluster.DefaultTimeout);
        // What Akka tells a reader when a second connection comes from the same system.
        var stopReading = typeof(RemoteSettings).Assembly.GetType(
            "Akka.Remote.EndpointWriter+StopReading",
            throwOnError: true
        )!;
        Sys.ActorSelection("/system/endpointManager/*/endpointWriter/*")
            .Tell(Activator.CreateInstance(stopReading, TestActor, TestActor));
        await ExpectMsgAsync<object>(TestCluster.DefaultTimeout);
        await Assert.ThrowsAsync<ActorNotFoundException>(() => daemon.ResolveOne(TimeSpan.FromSeconds(1)));

        var greetings = new ReachabilityProbe(starter);
        await TestCluster.UntilAsync("it answers", () => greetings.IsReachable(member));
    }
}
