using System.Collections.Concurrent;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Akka.Actor;
using Akka.Event;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Controllers;

public sealed class SingletonActorTests(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<string> _log = [];

    [Fact]
    public async Task Graceful_hand_overs_lose_no_message_and_terms_never_overlap()
    {
        await using var net = Net(new());
        var nodes = await net.StartInOrderAsync("ann", "bob", "carl");
        var first = await TokenAsync(nodes[2]);
        var proxy = nodes[2].Region<Tally>();
        var answers = new List<Task<long>>();

        foreach (
            var handOver in (Func<Task>[])
                [() => nodes[2].Controllers.SwitchAsync("tally", "bob", first), nodes[1].StopAsync]
        )
        {
            for (var done = handOver(); !done.IsCompleted; await Task.WhenAny(done, Task.Delay(2)))
                answers.Add(proxy.Ask<long>("token", TestCluster.DefaultTimeout));
        }
        answers.Add(proxy.Ask<long>("token", TestCluster.DefaultTimeout));

        Assert.Equal(first + 2, (await Task.WhenAll(answers)).Max());
        Assert.Equal(
            [$"start {first}", $"stop {first}", $"start {first + 1}", $"stop {first + 1}", $"start {first + 2}"],
            _log
        );
    }

    [Fact]
    public async Task After_a_crash_it_answers_on_another_node_with_a_higher_token()
    {
        await using var net = Net(new());
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var before = await TokenAsync(nodes[1]);

        await nodes[0].CrashAsync();
        await nodes[1].ServesWithAsync();
        await TestCluster.UntilAsync("the next term", () => _log, found => found.Contains($"start {before + 1}")); // Until then a message may go to the dead node.

        Assert.Equal(before + 1, await TokenAsync(nodes[1]));
    }

    [Fact]
    public async Task A_host_that_loses_the_database_stops_it_before_another_starts_it()
    {
        await using var net = Net(new());
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var before = await TokenAsync(nodes[1]);

        nodes[0].CutStore();

        await TestCluster.UntilAsync("the next term", () => _log.Count, found => found == 3);
        Assert.Equal([$"start {before}", $"stop {before}", $"start {before + 1}"], _log);
    }

    [Fact]
    public async Task Without_a_host_a_proxy_keeps_the_newest_messages_and_delivers_them_in_order()
    {
        await using var net = Net(new() { Hosts = "bob", BufferSize = 3 });
        var ann = (await net.StartInOrderAsync("ann"))[0];
        var dropped = ann.CreateTestProbe();
        ann.System.EventStream.Subscribe(dropped, typeof(DeadLetter));

        for (var i = 1; i <= 5; i++)
            ann.Region<Tally>().Tell(i);
        await dropped.FishForMessageAsync<DeadLetter>(letter => letter.Message is 2, TestCluster.DefaultTimeout);
        await net.Start("bob").ServesWithAsync(ann);

        await TestCluster.UntilAsync("all is delivered", () => _log.Count, found => found == 4);
        Assert.Equal(["start 1", "got 3", "got 4", "got 5"], _log);
    }

    [Fact]
    public async Task An_actor_that_stops_by_itself_starts_again_in_a_new_term()
    {
        await using var net = Net(new());
        var ann = (await net.StartInOrderAsync("ann"))[0];
        var before = await TokenAsync(ann);

        ann.Region<Tally>().Tell("stop");

        await TestCluster.UntilAsync("it has started again", () => _log.Count, found => found == 3);
        Assert.Equal(before + 1, await TokenAsync(ann));
    }

    [Fact]
    public async Task Buffered_messages_outlast_a_start_that_fails()
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithSingletonActor<Tally>("tally", (term, _) => term.Token switch
                    {
                        1 => Props.Create(() => new Tally(term.Token, _log)).WithDispatcher("no-such-dispatcher"),
                        2 => Props.Create(() => new Tally(term.Token, null!)),
                        _ => Props.Create(() => new Tally(term.Token, _log)),
                    }),
        };

        Assert.Equal(3, await TokenAsync((await net.StartInOrderAsync("ann"))[0]));
    }

    [Fact]
    public async Task Without_a_buffer_messages_arrive_once_it_runs()
    {
        await using var net = Net(new() { BufferSize = 0 });
        var ann = (await net.StartInOrderAsync("ann"))[0];

        await TestCluster.UntilAsync("a message arrives", () =>
        {
            ann.Region<Tally>().Tell(7);
            return _log.Contains("got 7");
        });
    }

    private static Task<long> TokenAsync(TestNode through) =>
        through.Region<Tally>().Ask<long>("token", TestCluster.DefaultTimeout);

    private TestNet Net(SingletonActorOptions options) =>
        new(output)
        {
            With = akka =>
                akka.WithSingletonActor<Tally>(
                    "tally",
                    (term, _) => Props.Create(() => new Tally(term.Token, _log)),
                    options
                ),
        };

    internal sealed class Tally(long token, ConcurrentQueue<string> log) : UntypedActor
    {
        protected override void PreStart() => log.Enqueue($"start {token}");

        protected override void PostStop() => log.Enqueue($"stop {token}");

        protected override void OnReceive(object message)
        {
            if (message is "token")
                Sender.Tell(token);
            else if (message is "stop")
                Context.Stop(Self);
            else
                log.Enqueue($"got {message}");
        }
    }
}
