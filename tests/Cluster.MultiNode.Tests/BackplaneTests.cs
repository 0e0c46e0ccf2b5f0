using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.MultiNode.Tests;

/// <summary>The SignalR backplane on three processes over PostgreSQL, with the official client.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Postgres)]
public sealed class BackplaneTests(ITestOutputHelper output)
{
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Clients_of_surviving_nodes_lose_nothing_when_a_node_is_killed_or_returns_or_the_database_stops()
    {
        using var server = new PostgresServer();
        await using var cluster = new SampleCluster(0, postgres: server.ConnectionString);
        for (var i = 1; i <= 3; i++)
            cluster.Nodes.Add(cluster.Add($"node{i}", HubServer.Flag, "true"));
        cluster.Nodes.ForEach(node => node.Release = typeof(HubServer).Assembly.Location);
        await cluster.StartAsync();
        await using Speaker doomed = await Speaker.JoinAsync(cluster[0], 0),
            ann = await Speaker.JoinAsync(cluster[1], 1),
            bob = await Speaker.JoinAsync(cluster[2], 2);
        using var stop = new CancellationTokenSource();
        var talking = Task.WhenAll(ann.TalkAsync(stop.Token), bob.TalkAsync(stop.Token));
        var asked = ann.Hub.InvokeAsync<string>("Ask", doomed.Hub.ConnectionId);
        await doomed.Asked.Task.WaitAsync(s_limit);
        await GoesOnAsync("before the kill");

        await cluster[0].KillAsync();
        var sinceKill = Stopwatch.StartNew();
        Assert.Matches("^System.IO.IOException: .* is gone", await asked.WaitAsync(s_limit));
        output.WriteLine($"the client result failed {sinceKill.ElapsedMilliseconds} ms after the kill");
        Assert.Equal(2, await ann.Hub.InvokeAsync<int>("Count"));
        await GoesOnAsync("after the kill");

        server.Stop();
        await Await.UntilAsync(
            "node2 misses the database",
            s_limit,
            async () => !await cluster[1].IsReadyAsync(),
            cluster[1].DescribeAsync
        );
        await using var newcomer = await Speaker.JoinAsync(cluster[2], 3);
        await GoesOnAsync("without the database");
        Assert.NotEmpty(newcomer.From(ann));
        server.Start();

        await cluster[0].StartAsync();
        await cluster[0].ReadyAsync();
        await using var returned = await Speaker.JoinAsync(cluster[0], 4);
        var saidBefore = ann.Said;
        await GoesOnAsync("after the restart");
        await stop.CancelAsync();
        await talking;

        foreach (var (listener, speaker) in new[] { (ann, ann), (ann, bob), (bob, ann), (bob, bob), (returned, ann) })
        {
            await UntilAsync("all has arrived", () => listener.From(speaker).LastOrDefault() == speaker.Said);
            var first = listener == returned ? Math.Min(listener.From(speaker)[0], saidBefore + 2) : 1;
            Assert.Equal(Enumerable.Range(first, speaker.Said - first + 1), listener.From(speaker));
        }
        output.WriteLine($"{ann.Said + bob.Said} messages, none lost, duplicated or reordered");

        Task GoesOnAsync(string when)
        {
            var (fromAnn, fromBob) = (ann.Said + 200, bob.Said + 200);
            return UntilAsync($"the talk goes on {when}", () =>
                bob.From(ann).Count >= fromAnn && ann.From(bob).Count >= fromBob
            );
        }

        Task UntilAsync(string expected, Func<bool> holds) =>
            Await.UntilAsync(
                expected,
                s_limit,
                () => Task.FromResult(holds()),
                async () => $"{talking.Exception} {await cluster[1].DescribeAsync()}"
            );
    }

    private sealed class Speaker(HubConnection hub, int id) : IAsyncDisposable
    {
        private readonly ConcurrentQueue<(int Sender, int Number)> _heard = [];
        private readonly TaskCompletionSource<int> _answer = new();

        public HubConnection Hub => hub;

        public int Id => id;

        public int Said { get; private set; }

        public TaskCompletionSource Asked { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public static async Task<Speaker> JoinAsync(SampleNode node, int id)
        {
            var hub = new HubConnectionBuilder()
                .WithUrl(new Uri(node.Clients, "/hub"))
                .AddJsonProtocol(HubServer.WithReflection)
                .Build();
            var speaker = new Speaker(hub, id);
            hub.On("Said", (int sender, int number) => speaker._heard.Enqueue((sender, number)));
            hub.On<int>("Ask", () =>
            {
                speaker.Asked.SetResult();
                return speaker._answer.Task;
            });
            await hub.StartAsync();
            await hub.InvokeAsync("Join");
            return speaker;
        }

        public List<int> From(Speaker sender) =>
            [.. _heard.Where(said => said.Sender == sender.Id).Select(said => said.Number)];

        public async Task TalkAsync(CancellationToken stop)
        {
            using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
            while (!stop.IsCancellationRequested && await pace.WaitForNextTickAsync(CancellationToken.None))
            {
                await hub.InvokeAsync("Say", id, Said + 1, CancellationToken.None);
                Said++;
            }
        }

        public ValueTask DisposeAsync()
        {
            _answer.TrySetResult(0);
            return hub.DisposeAsync();
        }
    }
}
