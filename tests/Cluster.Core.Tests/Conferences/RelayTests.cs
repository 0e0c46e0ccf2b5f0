using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorCluster.Conferences;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Media;
using ActorCluster.Placement;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Conferences;

/// <summary>
/// Two nodes, each a zone with a media server. Ann and bob are at the head office, eve and kim at the branch.
/// </summary>
public sealed class RelayTests(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(20);
    private static readonly MediaRequest s_publish = new MediaRequest.Publish("offer", [MediaKind.Audio]);

    private readonly ConcurrentDictionary<string, FakeRelayServer> _servers = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<ConferenceEntry> _entries = new();
    private TestNet _net = null!;
    private TestNode[] _nodes = [];

    private FakeRelayServer Head => _servers["head"];

    private FakeRelayServer Branch => _servers["branch"];

    private IConferences Conferences => _nodes[0].Get<IConferences>();

    public async Task InitializeAsync()
    {
        _net = new TestNet(output)
        {
            Services = (name, services) => services.AddSingleton<IMediaServer>(_servers.GetOrAdd(name, _ => new())),
            With = akka =>
            {
                var options = ClusterNode.GetOrAdd(akka.WithConferences()).Get<OptionsFeature>().Options;
                options.Node.Zone = options.Node.Name;
            },
        };
        _nodes = await _net.StartInOrderAsync("head", "branch");
        await UntilAsync(
            "both have reported",
            () => _nodes[0].Get<IConferencePlacement>().ExplainAsync("any").GetAwaiter().GetResult().Candidates,
            found => found.All(node => node.Obstacle is null)
        );
    }

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        foreach (var server in _servers.Values)
            server.Crash(); // A node that stops waits for its receivers.
        await _net.DisposeAsync();
    }

    [Fact]
    public async Task A_stream_is_relayed_once_and_only_while_somebody_there_receives_it()
    {
        await BeginAsync();
        Assert.Equal("ann", Head.Sent);
        Assert.Equal("", Branch.Sent);
        await TestCluster.UntilAsync<List<string>>(
            "the operator sees both servers",
            () => _nodes[0].SeeAsync("servers", "node zone participants"),
            servers => servers.SequenceEqual(["branch branch 2", "head head 2"]),
            s_patience
        );

        await HearsAsync("kim", "ann", "bob");
        Assert.Equal("ann bob", Head.Sent);
        await Conferences.DoAsync("call", "ann", ConferenceAct.Remove, "kim");
        await UntilAsync("bob's relay ends", () => Head.Sent, found => found == "ann");
        Branch.Drop("call", "eve");
        await UntilAsync("ann's relay ends", () => Head.Sent, found => found == "");
    }

    [Theory]
    [InlineData("head", "ann bob")]
    [InlineData("branch", "eve kim")]
    public async Task When_one_server_crashes_only_its_participants_reconnect(string crashed, string moved)
    {
        await BeginAsync();
        var before = (await Conferences.ViewAsync("call"))!.Seq;

        _servers[crashed].Crash();

        await UntilAsync(
            "they have a server again",
            () => Later(before).Count(entry => entry is { User.Length: > 0, Node.Length: > 0 }),
            found => found >= 2
        );
        Assert.DoesNotContain(Later(before), entry => entry.Kind == ConferenceEntryKind.Placed);
        Assert.Equal(
            moved,
            string.Join(
                ' ',
                Later(before).Select(entry => entry.User).Where(user => user.Length > 0).Distinct().Order()
            )
        );
        await HearsAsync("eve", "ann");
    }

    [Fact]
    public async Task Where_relays_fail_the_participants_use_one_server()
    {
        await BeginAsync();
        foreach (var server in _servers.Values)
            server.Failure = new MediaException(MediaFailure.Full, "No port is free.");

        await UntilAsync(
            "all use one server",
            () => ((string[])["ann", "bob", "eve", "kim"]).Select(ServerOf).Distinct(),
            found => found.Count() == 1
        );
        await DoneAsync("ann", s_publish);
        await HearsAsync("eve", "ann");
    }

    [Fact]
    public async Task A_relay_that_its_origin_has_not_confirmed_in_time_is_not_offered()
    {
        await BeginAsync();
        var slow = new TaskCompletionSource();
        Branch.Receiving = slow.Task;

        var offer = await CallAsync("eve", new MediaRequest.Subscribe([new MediaStream("ann", MediaKind.Audio)]));
        slow.SetResult();

        Assert.Equal((null, 0), (offer.Failure, offer.Sections.Length));
        await HearsAsync("eve", "ann");
    }

    [Fact]
    public async Task The_audience_of_a_webinar_cannot_send_and_is_cut_off_when_it_leaves_the_stage()
    {
        await Conferences.ScheduleAsync("call", "ann", new() { IsWebinar = true, HasLobby = false });
        await Conferences.JoinAsync("call", "eve");
        var rejection = await CallAsync("eve", s_publish);
        Assert.Equal((MediaFailure.Refused, Webinar.AudienceCannotSend), (rejection.Failure, rejection.Text));

        await Conferences.DoAsync("call", "eve", ConferenceAct.Hand);
        await Conferences.DoAsync("call", "ann", ConferenceAct.Stage, "eve");
        await DoneAsync("eve", s_publish);
        await Conferences.DoAsync("call", "ann", ConferenceAct.Unstage, "eve");

        await UntilAsync("the server stops her", () => Branch.Calls, found => found.Contains("stop eve"));
        Assert.True((await Conferences.ViewAsync("call"))!.People.Single().IsInAudience);
    }

    private static Task<T> UntilAsync<T>(string what, Func<T> look, Func<T, bool> isSo) =>
        TestNet.UntilAsync(what, look, isSo, s_patience);

    private IEnumerable<ConferenceEntry> Later(long after) => _entries.Where(entry => entry.Seq > after);

    private string? ServerOf(string user) =>
        _entries.LastOrDefault(entry => entry.Kind == ConferenceEntryKind.Assigned && entry.User == user)?.Node;

    /// <summary>Ann and bob send, and eve and kim hear ann.</summary>
    private async Task BeginAsync()
    {
        foreach (var user in (string[])["ann", "bob", "eve", "kim"])
        {
            await Conferences.JoinAsync("call", user);
            await DoneAsync(user, new MediaRequest.Subscribe([]));
        }

        _ = Task.Run(async () =>
        {
            await foreach (var entry in Conferences.ListenAsync("call", 0, _stop.Token))
                _entries.Enqueue(entry);
        });
        await UntilAsync(
            "each is on their zone's server",
            () => $"{ServerOf("bob")} {ServerOf("eve")} {ServerOf("kim")}",
            found => found == "head branch branch"
        );
        await DoneAsync("ann", s_publish);
        await DoneAsync("bob", s_publish);
        await HearsAsync("eve", "ann");
        await HearsAsync("kim", "ann");
    }

    private Task<MediaReply> CallAsync(string user, MediaRequest request) =>
        _nodes[user is "ann" or "bob" ? 0 : 1].Get<IMediaCalls>().CallAsync("call", user, request);

    private Task<MediaFailure?> DoneAsync(string user, MediaRequest request) =>
        UntilAsync(
            $"{user} has {request}",
            () => CallAsync(user, request).GetAwaiter().GetResult().Failure,
            found => found is null
        );

    /// <summary>Senders publish again, as clients do after a move.</summary>
    private Task<ImmutableArray<MediaSection>> HearsAsync(string user, params string[] senders) =>
        UntilAsync(
            $"{user} hears all",
            () =>
            {
                foreach (var sender in senders)
                    CallAsync(sender, s_publish).GetAwaiter().GetResult();
                var subscribe = new MediaRequest.Subscribe([
                    .. senders.Select(sender => new MediaStream(sender, MediaKind.Audio)),
                ]);
                return CallAsync(user, subscribe).GetAwaiter().GetResult().Sections;
            },
            sections => sections.Length == senders.Length
        );
}
