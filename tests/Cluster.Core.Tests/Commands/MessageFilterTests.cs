using System.Collections.Concurrent;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

public sealed class MessageFilterTests(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<OutgoingMessage> _seen = [];
    private readonly TaskCompletionSource _gate = new();

    [Fact]
    public async Task Filters_pass_rewrite_and_reject_and_a_retry_takes_effect_once()
    {
        await using var net = new TestNet(output)
        {
            Services = (_, services) =>
                services
                    .AddSingleton(this)
                    .AddScoped<IMessageFilter, Scripted>()
                    .AddSingleton<IMessageFilter, Second>(),
            Settings = (_, options) => options.Limits.FilterTimeout = TimeSpan.FromSeconds(3),
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        var (rooms, others) = (nodes[0].Rooms, nodes[1].Rooms);
        await rooms.JoinAsync("lobby", "eve");

        var card = await rooms.SendAsync(
            "lobby",
            "eve",
            new("darn") { Type = "card", Data = JsonElement.Parse("[1]") }
        );
        Assert.Equal(
            ("lobby", "eve", "darn", "card", "[1]"),
            _seen.Select(m => (m.Room, m.User, m.Text, m.Type, $"{m.Data}")).Single()
        );
        Assert.Equal("No spam.", (await rooms.EditAsync("lobby", "eve", card.Seq, "spam")).Reason);
        Assert.Equal((card.Seq, "card"), (_seen.Last().EditOf, _seen.Last().Type));
        Assert.Equal(RoomRefusal.NoSuchMessage, (await rooms.EditAsync("lobby", "eve", 99, "early")).Refusal);

        foreach (var text in (string[])["only once", "stamp"])
        {
            var once = Guid.NewGuid();
            Assert.Equal(
                await rooms.SayAsync("lobby", "eve", text, once),
                await others.SayAsync("lobby", "eve", text, once)
            );
        }

        var failed = await Task.WhenAll(
            ((string[])["throw", "hang", "block", "break"]).Select(text => rooms.SayAsync("lobby", "eve", text))
        );
        Assert.All(failed, reply =>
            Assert.Equal(
                (RoomRefusal.Filtered, "The message could not be checked, so it was not sent. Try again later."),
                (reply.Refusal, reply.Reason)
            )
        );
        _gate.SetResult();
        await Task.WhenAll(
            rooms.SayAsync("lobby", "eve", "slow"),
            rooms.SayAsync("lobby", "eve", "spam"),
            rooms.SayAsync("lobby", "eve", "quick")
        );

        var stored = await rooms.HistoryAsync("lobby", after: 1);
        Assert.Equal(["**** (checked)", "only once", "stamp 1", "slow", "quick"], stored.Select(entry => entry.Text));
        Assert.Equal("[1]", $"{stored[0].Data}");
        Assert.Single(net.Notes, note => note.Contains("A message filter failed", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Calls_that_never_end_are_bounded()
    {
        var calls = new ApplicationCalls(
            new ServiceCollection().BuildServiceProvider(),
            TimeSpan.FromSeconds(1),
            runningMax: 2
        );
        var never = new TaskCompletionSource<int>();

        await Task.WhenAll(
            Enumerable
                .Range(0, 2)
                .Select(_ => Assert.ThrowsAsync<TimeoutException>(() => calls.RunAsync((_, _) => never.Task)))
        );

        await Assert.ThrowsAsync<ApplicationBusyException>(() => calls.RunAsync((_, _) => never.Task));
        never.SetResult(4);
        await TestCluster.UntilAsync(
            "calls are taken again",
            () => calls.RunAsync((_, _) => never.Task),
            result => result == 4
        );
    }

    private sealed class Scripted(MessageFilterTests test) : IMessageFilter
    {
        public async ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel)
        {
            test._seen.Enqueue(message);
            var attempt = test._seen.Count(seen => seen.Text == message.Text);
            if (message.Text == "hang")
                await test._gate.Task;
            if (message.Text == "block")
                test._gate.Task.Wait(CancellationToken.None);
            if (message.Text == "slow")
                await TestCluster.UntilAsync(
                    "the later message is filtered",
                    () => test._seen,
                    found => found.Any(seen => seen.Text == "quick")
                );
            return message.Text switch
            {
                "darn" => FilterResult.Rewrite("****"),
                "spam" => FilterResult.Reject("No spam."),
                "only once" when attempt > 1 => FilterResult.Reject("You repeat yourself."),
                "stamp" => FilterResult.Rewrite($"stamp {attempt}"),
                "break" => FilterResult.Rewrite("\ud800"),
                "throw" => throw new InvalidOperationException("The secret cause."),
                _ => FilterResult.Pass,
            };
        }
    }

    private sealed class Second : IMessageFilter
    {
        public ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel) =>
            new(message.Text == "****" ? FilterResult.Rewrite("**** (checked)") : FilterResult.Pass);
    }
}
