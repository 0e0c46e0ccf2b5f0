using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Notifications;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Feed;

public sealed class StuckRoomTests(ITestOutputHelper output)
{
    private readonly ConcurrentQueue<FeedEvent> _begun = [];
    private readonly ConcurrentQueue<FeedEvent> _handled = [];
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _gates = [];
    private bool _hasHandler = true;

    [Fact]
    public async Task Other_rooms_pass_a_slow_call()
    {
        await using var net = Net(concurrency: 2);
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        await SayAsync(rooms, "busy", "slow", "second");
        await BegunAsync("slow");

        await SayAsync(rooms, "lobby", "other");
        await HandledAsync("other");
        Gate("slow").SetResult();

        await HandledAsync("second");
        Assert.Equal(["other", "slow", "second"], Texts);
    }

    [Fact]
    public async Task What_is_erased_while_it_waits_is_not_delivered()
    {
        await using var net = Net(concurrency: 2);
        var node = (await net.StartInOrderAsync("ann"))[0];
        await node.Rooms.JoinAsync("busy", "eve");
        var first = await node.Rooms.SayAsync("busy", "eve", "first");
        await BegunAsync("first");
        await SayAsync(node.Rooms, "busy", "slow");
        await node.Rooms.DoAsync("busy", "eve", RoomAct.Topic, text: "a secret");
        await node.Rooms.ReactAsync("busy", "eve", first.Seq, "👍");
        Gate("first").SetResult();
        await BegunAsync("slow");
        await node.Get<IUserData>().EraseAsync("eve");
        await SayAsync(node.Rooms, "busy", "last");
        Gate("slow").SetResult();

        await HandledAsync("last");
        Assert.Equal(["first", "slow", "last"], Texts);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public async Task An_erasure_takes_its_texts_from_causes_and_from_what_waits_for_a_handler_that_is_away()
    {
        await using var net = Net(concurrency: 1);
        var node = (await net.StartInOrderAsync("ann"))[0];
        await node.Rooms.JoinAsync("busy", "eve");
        await node.Rooms.SayAsync("busy", "eve", "poison of eve");
        await node.ShowsAsync("stuck", "cause", "InvalidOperationException: No, thanks. poison of eve");
        node = await RestartAsync(net, node, hasHandler: false);
        await node.Rooms.CreateAsync("plans", "eve", "a secret title", "a secret topic");

        await node.Get<IUserData>().EraseAsync("eve");

        Assert.Equal([""], await node.SeeAsync("stuck", "cause"));
        node = await RestartAsync(net, node, hasHandler: true);
        await SayAsync(node.Rooms, "busy", "second");
        await SayAsync(node.Rooms, "plans", "third");
        await HandledAsync("second");
        await HandledAsync("third");
        Assert.Contains(_handled, e => e is { Room: "plans", Entry.Kind: RoomEntryKind.Created });
        Assert.All(_handled, e => Assert.DoesNotMatch("secret|poison", WebhookBody.Build(e)));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public async Task A_message_that_is_deleted_during_a_slow_call_reaches_no_further_recipient()
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithMissedMessageHandler<Push>("push"),
            Services = (_, services) => services.AddSingleton(this),
        };
        var rooms = (await net.StartInOrderAsync("ann"))[0].Rooms;
        foreach (var user in (string[])["kim", "lea", "max"])
            await rooms.JoinAsync("busy", user);
        var sent = await rooms.SayAsync("busy", "kim", "@lea @max");
        await SayAsync(rooms, "busy", "@lea");
        await BegunAsync("@lea @max");

        await rooms.DeleteAsync("busy", "kim", sent.Seq);
        await Task.Delay(FeedRowCache.MaxAge);
        Gate("push").SetResult();

        await HandledAsync("@lea");
        Assert.Equal(["@lea @max", "@lea"], Texts);
    }

    [Fact]
    public async Task An_operator_sees_a_stuck_event_and_skips_it()
    {
        await using var net = Net(concurrency: 1);
        var node = (await net.StartInOrderAsync("ann"))[0];
        await SayAsync(node.Rooms, "busy", "poison", "second");
        var id = await BegunAsync("poison");
        await SayAsync(node.Rooms, "lobby", "other");
        var other = await HandledAsync("other");

        await net.NotedAsync($"Feed handler bot failed at event {id} (room/busy, seq 2)");
        await node.ShowsAsync(
            "stuck",
            "handler room seq event cause",
            $"bot room/busy 2 {id} InvalidOperationException: No, thanks."
        );
        var warning = await WarningAsync(node);
        Assert.Contains($"{id}", warning, StringComparison.Ordinal);
        Assert.DoesNotContain("busy", warning, StringComparison.Ordinal); // Findings are public.
        await Assert.ThrowsAsync<ArgumentException>(() => node.TryAsync("feed-skip", "handler=bto", $"event={id}"));
        await Assert.ThrowsAsync<ArgumentException>(() => node.TryAsync("feed-skip", "handler=bot", "event=2"));
        Assert.False((await node.TryAsync("feed-skip", "handler=bot", $"event={other}")).Done);

        await node.DoAsync("feed-skip", "handler=Bot", $"event=evt_{id:N}");

        await HandledAsync("second");
        Assert.Equal(["other", "second"], Texts);
        Assert.Empty(await node.SeeAsync("stuck", "event"));
        Assert.False((await node.TryAsync("feed-retry", "handler=bot", $"event={id}")).Done);
        await node.ShowsAsync("audit", "who what outcome", $"olga skip event {id} of feed handler bot done.");
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public async Task A_request_that_a_receiver_rejects_is_retried_at_once_and_skipped_by_its_webhook_id()
    {
        using var receiver = new ScriptedReceiver();
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
                options.Webhooks["crm"] = new()
                {
                    Url = receiver.Url,
                    Secret = "a secret of its own",
                    Events = "message.sent",
                },
        };
        var node = (await net.StartInOrderAsync("ann"))[0];
        await SayAsync(node.Rooms, "lobby", new string('会', 8_000), "second");
        var id = (await receiver.AnswerAsync("413 Content Too Large", "Retry-After: 3600"))["webhook-id"];
        await node.ShowsAsync(
            "stuck",
            "attempts cause",
            "1 WebhookRejectedException: The receiver responded with 413."
        );

        await node.DoAsync("feed-retry", "handler=webhook-crm", $"event={id}");
        Assert.Equal(id, (await receiver.AnswerAsync("413 Content Too Large", "Retry-After: 3600"))["webhook-id"]);
        await node.ShowsAsync("stuck", "attempts", "2");
        await node.DoAsync("feed-skip", "handler=webhook-crm", $"event={id}");

        Assert.Contains("second", (await receiver.AnswerAsync("200 OK"))["body"], StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public async Task A_request_for_a_handler_that_runs_nowhere_is_rejected()
    {
        await using var net = Net(concurrency: 1);
        var node = (await net.StartInOrderAsync("ann"))[0];
        await SayAsync(node.Rooms, "busy", "poison");
        var id = await BegunAsync("poison");
        await node.ShowsAsync("stuck", "event", $"{id}");
        node = await RestartAsync(net, node, hasHandler: false);

        var outcome = await node.TryAsync("feed-skip", "handler=bot", $"event={id}");

        Assert.False(outcome.Done);
        Assert.StartsWith("Feed handler bot is not running on any node", outcome.Reason, StringComparison.Ordinal);
        Assert.Equal([$"{id}"], await node.SeeAsync("stuck", "event"));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public async Task A_request_that_the_handlers_node_does_not_answer_is_withdrawn()
    {
        await using var net = Net(concurrency: 1);
        var node = (await net.StartInOrderAsync("ann"))[0];
        await SayAsync(node.Rooms, "lobby", "other");
        await HandledAsync("other");
        var table = new StuckEventTable(node.Node.Store);
        var unknownToIt = new StuckEvent(1_000, Guid.NewGuid(), "room/busy", 2, DateTimeOffset.UtcNow, 1, "");
        await node.Node.AdminConnection.TransactAsync(db => table.SaveAsync(db, "bot", [], [unknownToIt]));

        var outcome = await node.TryAsync("feed-skip", "handler=bot", $"event={unknownToIt.Id}");

        Assert.False(outcome.Done);
        Assert.StartsWith("The request was withdrawn", outcome.Reason, StringComparison.Ordinal);
        Assert.Equal(
            StuckRequest.None,
            await node.Node.AdminConnection.ReadAsync(db => table.RequestOfAsync(db, "bot", unknownToIt.Id))
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    [Trait("Duration", "long")]
    public async Task A_stuck_event_and_what_has_passed_it_are_restored_from_SQLite_into_PostgreSQL()
    {
        using var server = new PostgresServer();
        await using var net = Net(concurrency: 1);
        var node = (await net.StartInOrderAsync("ann"))[0];
        await SayAsync(node.Rooms, "busy", "poison", "second");
        await SayAsync(node.Rooms, "lobby", "other");
        await HandledAsync("other");
        await SayAsync(node.Rooms, "late", "poison 2");
        await node.ShowsAsync("stuck", "room", "room/late"); // It is saved together with the progress.
        var backup = await ToolTests.JsonAsync("backup", $"{net.Folder}/backups", "--store", net.Store);
        await node.StopAsync();

        await ToolTests.JsonAsync("restore", $"{backup["backup"]}", "--store", $"postgres:{server.ConnectionString}");

        node = net.Start("ann", server.ConnectionString);
        await node.ServesWithAsync();
        Assert.Equal(["room/busy", "room/late"], await node.SeeAsync("stuck", "room"));
        await node.ShowsAsync("handlers", "handler node", "bot ann");
        await node.DoAsync("feed-skip", "handler=bot", $"event={await BegunAsync("poison")}");
        await HandledAsync("second");
        Assert.Equal(["other", "second"], Texts);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    [Trait("Duration", "long")]
    public async Task A_stuck_event_survives_a_crash_and_is_skipped_through_another_node()
    {
        using var server = new PostgresServer();
        await using var net = Net(concurrency: 4);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        var bob = net.Start("bob", server.ConnectionString);
        await TestCluster.ServeAsync(ann, bob);
        await SayAsync(bob.Rooms, "lobby", "poison", "second");
        var first = await BegunAsync("poison");
        await SayAsync(bob.Rooms, "busy", "poison 2", "third");
        var second = await BegunAsync("poison 2");
        await bob.ShowsAsync("stuck", "event", $"{second}");

        await bob.DoAsync("feed-skip", "handler=bot", $"event={second}");
        await HandledAsync("third");
        await bob.DoAsync("feed-retry", "handler=bot", $"event={first}");
        await ann.CrashAsync();
        await WarningAsync(bob);
        await bob.DoAsync("feed-skip", "handler=bot", $"event={first}");

        await HandledAsync("second");
        Assert.Equal(["third", "second"], Texts);
        Assert.Empty(await bob.SeeAsync("stuck", "event"));
    }

    private IEnumerable<string> Texts => _handled.Select(e => e.Entry.Text).Where(text => text.Length > 0);

    private static async Task SayAsync(IChatRooms rooms, string room, params string[] texts)
    {
        await rooms.JoinAsync(room, "kim");
        foreach (var text in texts)
            await rooms.SayAsync(room, "kim", text);
    }

    private static async Task<string> WarningAsync(TestNode node)
    {
        string? Warning() =>
            node
                .Features.Stages.Warnings.Select(finding => finding.Text)
                .FirstOrDefault(warning => $"{warning}".StartsWith("Feed handler bot", StringComparison.Ordinal));

        await TestCluster.UntilAsync("the node warns", () => Warning(), found => found is not null);
        return Warning()!;
    }

    private static async Task<Guid> FindAsync(ConcurrentQueue<FeedEvent> events, string text)
    {
        await TestCluster.UntilAsync(
            $"the feed brings '{text}'",
            () => events,
            found => found.Any(e => e.Entry.Text == text)
        );
        return events.First(e => e.Entry.Text == text).Id;
    }

    private async Task<TestNode> RestartAsync(TestNet net, TestNode node, bool hasHandler)
    {
        await node.StopAsync();
        _hasHandler = hasHandler;
        return (await net.StartInOrderAsync("ann"))[0];
    }

    private TaskCompletionSource Gate(string text) =>
        _gates.GetOrAdd(text, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));

    private Task<Guid> BegunAsync(string text) => FindAsync(_begun, text);

    private Task<Guid> HandledAsync(string text) => FindAsync(_handled, text);

    private TestNet Net(int concurrency) =>
        new(output)
        {
            With = akka =>
            {
                if (!_hasHandler)
                    return;
                akka.WithFeedHandler<Bot>("bot", feed =>
                {
                    feed.Concurrency = concurrency;
                    feed.Timeout = TimeSpan.FromHours(1);
                });
            },
            Services = (_, services) => services.AddSingleton(this),
        };

    private sealed class Push(StuckRoomTests test) : IMissedMessageHandler
    {
        public async Task HandleAsync(MissedMessage missed, CancellationToken cancel)
        {
            var sent = new FeedEvent(missed.Room, missed.Message);
            test._begun.Enqueue(sent);
            await test.Gate("push").Task.WaitAsync(cancel);
            test._handled.Enqueue(sent);
        }
    }

    private sealed class Bot(StuckRoomTests test) : IFeedHandler
    {
        public async Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            test._begun.Enqueue(feedEvent);
            var text = feedEvent.Entry.Text;
            if (text.StartsWith("poison", StringComparison.Ordinal))
                throw new InvalidOperationException($"No, thanks. {text}");
            if (text is "first" or "slow")
                await test.Gate(text).Task.WaitAsync(cancel);
            test._handled.Enqueue(feedEvent);
        }
    }
}
