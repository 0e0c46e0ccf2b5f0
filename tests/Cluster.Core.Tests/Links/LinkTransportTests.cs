using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using ActorCluster.Links;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Remote;
using Akka.Remote.Transport;
using Akka.Remote.Transport.DotNetty;
using Akka.TestKit.TestActors;
using Google.Protobuf;

namespace ActorCluster.Tests.Links;

public sealed class LinkTransportTests : IAsyncLifetime
{
    private static readonly ClusterSecret Ours = new(["ours"]);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly List<ActorSystem> _systems = [];
    private readonly ConcurrentBag<Incarnation> _members = [];
    private readonly ConcurrentBag<Address> _suspects = [];

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => Task.WhenAll(_systems.Select(system => system.Terminate()));

    [Theory]
    [InlineData(true, true, "localhost")]
    [InlineData(true, false, "127.0.0.1")]
    [InlineData(false, true, "localhost")]
    public async Task Messages_small_and_large_go_there_and_back_also_with_the_transport_of_Akka(
        bool callerIsOurs,
        bool calledIsOurs,
        string host
    ) => await Start(callerIsOurs, host).EchoesAsync(Start(calledIsOurs, host));

    [Fact]
    public async Task A_node_in_the_middle_passes_on_to_members_alone_and_only_while_it_lives()
    {
        var (ann, bob, carl) = (Start(), Start(), Start());
        Assert.False(await ann.Transport.Dialler.CanReachAsync(bob.Address, carl.Address));

        _members.Add(bob.Incarnation);
        ann.Ways.RouteThrough(bob.Address, carl.Address);
        await ann.EchoesAsync(bob);
        Assert.True(Assert.Single(ann.Transport.Links).IsRelayed);

        await carl.System.Terminate();
        await TestCluster.UntilAsync(
            "both ends have lost the link",
            () => ann.Transport.Links.Concat(bob.Transport.Links),
            found => !found.Any()
        );
    }

    [Fact]
    public async Task A_dial_that_hangs_does_not_fail_where_a_way_is_found_meanwhile()
    {
        using var mute = new TcpListener(IPAddress.Loopback, 0);
        mute.Start();
        var (ann, bob) = (Start(), Start());
        ann.Ways.RouteThrough(bob.Address, bob.Address.WithPort(((IPEndPoint)mute.LocalEndpoint).Port));
        var dialled = ann.Transport.Associate(bob.Address);
        ann.Ways.RouteDirectly(bob.Address);
        Assert.False(((Link)await dialled.WaitAsync(Patience)).IsRelayed);
    }

    [Fact]
    public async Task A_link_that_closes_before_its_handshake_accepts_that_frame_alone()
    {
        var (ann, bob) = (Start(), Start());
        var link = (Link)await ann.Transport.Associate(bob.Address).WaitAsync(Patience);

        link.HangUp();

        Assert.True(link.Write(ByteString.CopyFromUtf8("handshake")));
        Assert.False(link.Write(ByteString.CopyFromUtf8("message")));
    }

    [Fact]
    public async Task What_is_watched_is_not_forgotten_while_one_member_cannot_dial_another()
    {
        var (ann, bob) = (Start(), Start());
        _members.Add(bob.Incarnation);
        await WatchAsync("first");

        ann.Ways.RouteThrough(bob.Address, Start(secret: new(["another"])).Address);
        Assert.Single(ann.Transport.Links).HangUp();
        await TestCluster.UntilAsync("ann has dialled in vain", () =>
        {
            ann.System.ActorSelection($"{bob.Address}/user/echo").Tell("hello");
            return _suspects.Count > 1;
        });
        ann.Ways.RouteDirectly(bob.Address);
        await WatchAsync("second");

        async Task WatchAsync(string name)
        {
            bob.System.ActorOf(Props.Empty, name);
            Assert.True(
                await (await ann.System.ActorSelection($"{bob.Address}/user/{name}").ResolveOne(Patience)).GracefulStop(
                    Patience
                )
            );
        }
    }

    [Fact]
    public async Task A_dial_that_Akka_has_given_up_leaves_no_link_behind()
    {
        var (ann, bob) = (Start(), Start());
        _members.Add(bob.Incarnation);
        ann.Ways.RouteThrough(bob.Address, Start(secret: new(["another"])).Address);
        ann.System.ActorSelection($"{bob.Address}/user/echo").Tell("hello");
        await TestCluster.UntilAsync("ann dials", () => !_suspects.IsEmpty);

        ((IRemoteActorRefProvider)ann.System.Provider).Quarantine(bob.Address, uid: null);
        await bob.EchoesAsync(ann);
        ann.Ways.RouteDirectly(bob.Address);

        await Assert.ThrowsAsync<TimeoutException>(() =>
            TestCluster.UntilAsync(
                "a second link",
                () => ann.Transport.Links,
                found => found.Any(l => l.IsOutbound),
                TimeSpan.FromSeconds(1)
            )
        );
        await ann.EchoesAsync(bob);
    }

    [Fact]
    public async Task Who_is_no_member_any_more_is_dialled_no_more()
    {
        var (ann, bob) = (Start(), Start());
        _members.Add(bob.Incarnation);
        await bob.Transport.Shutdown();
        var dialled = ann.Transport.Associate(bob.Address);
        await TestCluster.UntilAsync("ann tries again", () => _suspects.Count, found => found > 1);
        _members.Clear();
        await Assert.ThrowsAsync<InvalidAssociationException>(() => dialled.WaitAsync(Patience));
    }

    [Theory]
    [InlineData("ours", true)]
    [InlineData("another", false)]
    [InlineData(null, false)]
    public async Task Only_who_shows_the_secret_is_answered(string? secret, bool isAnswered)
    {
        // Deriving a key is slow on purpose, and the node gives a caller only three seconds from when it connects.
        var certificate = secret is null ? null : new ClusterSecret([secret]).Certificate;
        var ann = Start();
        _members.Add(ann.Incarnation);
        using var caller = new TcpClient(ann.Address.Host, ann.Address.Port!.Value);
        var tls = new SslStream(caller.GetStream(), false, (_, _, _, _) => true);
        using var connection = new Connection(tls, 100);
        var refusal = await Record.ExceptionAsync(async () =>
        {
            await tls.AuthenticateAsClientAsync("any", certificate is null ? null : [certificate], false);
            connection.Write([0, .. System.Text.Encoding.UTF8.GetBytes(LinkRoutes.KeyOf(ann.Address))]);
            await connection.FlushAsync();
            await connection.ReadOneAsync(default);
        });
        Assert.Equal(isAnswered, refusal is null);
    }

    [Fact]
    public async Task Nobody_dials_a_node_of_another_secret() =>
        await Assert.ThrowsAsync<InvalidAssociationException>(() =>
            Start().Transport.Associate(Start(secret: new(["another", "ours"])).Address)
        );

    [Fact]
    public async Task A_link_that_nobody_reads_takes_no_more_and_can_be_ended()
    {
        using var deaf = new TcpListener(IPAddress.Loopback, 0);
        deaf.Start();
        var ann = Start();
        var dialled = ann.Transport.Associate(ann.Address.WithPort(((IPEndPoint)deaf.LocalEndpoint).Port));
        using var unread = await new Connector(Ours, 100, AddressFamily.InterNetwork).AcceptAsync(
            await deaf.AcceptSocketAsync(),
            default
        );
        var (link, megabyte) = ((Link)await dialled, ByteString.CopyFrom(new byte[1 << 20]));

        Assert.InRange(Enumerable.Range(0, 1_000).Count(_ => link.Write(megabyte)), Link.UnsentBytesMax >> 20, 100);
        link.HangUp();
        await TestCluster.UntilAsync("it has ended", () => ann.Transport.Links, found => !found.Any());
    }

    private End Start(bool isOurs = true, string host = "127.0.0.1", ClusterSecret? secret = null)
    {
        var ways = new LinkRoutes(secret ?? Ours, () => _members, _suspects.Add);
        var config = $$"""
            akka { loglevel = OFF, stdout-loglevel = OFF, actor.provider = remote, remote.retry-gate-closed-for = 100ms }
            akka.remote.dot-netty.tcp { hostname = "{{host}}", port = 0, enable-ssl = true, maximum-frame-size = 4MiB, connection-timeout = 60s }
            {{(
                isOurs
                    ? $"akka.remote.dot-netty.tcp.transport-class = \"{typeof(LinkTransport).AssemblyQualifiedName}\""
                    : ""
            )}}
            """;
        var tls = new DotNettySslSetup(
            Ours.Certificate,
            suppressValidation: false,
            requireMutualAuthentication: true,
            (shown, _, _, _, _) => Ours.IsOurs(shown)
        );
        var system = (ExtendedActorSystem)
            ActorSystem.Create("links", BootstrapSetup.Create().WithConfig(config).And(ways).And(tls));
        _systems.Add(system);
        system.ActorOf(Props.Create<SimpleEchoActor>(), "echo");
        return new End(system, ways);
    }

    private sealed record End(ExtendedActorSystem System, LinkRoutes Ways)
    {
        public Address Address => System.Provider.DefaultAddress;

        public Incarnation Incarnation =>
            new()
            {
                Id = Address.Port!.Value,
                Name = "any",
                Address = $"{Address}",
                Uid = 0,
                State = IncarnationState.Up,
            };

        public LinkTransport Transport => Ways.Transport!;

        public Task EchoesAsync(End other) =>
            Task.WhenAll(
                Enumerable
                    .Range(0, 22)
                    .Select(async power =>
                    {
                        var sent = new byte[1 << power];
                        new Random(power).NextBytes(sent);
                        var back = await System
                            .ActorSelection($"{other.Address}/user/echo")
                            .Ask<byte[]>(sent, Patience);
                        Assert.True(sent.SequenceEqual(back));
                    })
            );
    }
}
