using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Effects;

public sealed class SqliteEffectTests(ITestOutputHelper output) : EffectTests(output, null)
{
    [Fact]
    public async Task A_transaction_leaves_no_copy_of_its_effects_in_the_file()
    {
        await StartAsync();
        await using var own = Store.Open();
        await using var connection = new SqliteConnection($"Data Source={own.DataSource};Pooling=False");
        connection.Open();
        await using var transaction = connection.BeginTransaction();
        var secret = Effect.Send("agent", "b", new Say("nothing") { From = "a secret" });
        var stuck = Effect.Send("unknown", "c", new Say(""));

        await Node.Get<IEffects>()
            .AddAsync(transaction, [.. Enumerable.Repeat(secret, 20), .. Enumerable.Repeat(stuck, 60)]);
        transaction.Commit();
        await TestCluster.UntilAsync("the secrets are handed over", () => Count("ac_effect") == 60);
        await Node.StopAsync();
        Store.Execute("PRAGMA wal_checkpoint(TRUNCATE)");

        using var file = new StreamReader(
            File.Open(own.DataSource, FileMode.Open, FileAccess.Read, FileShare.ReadWrite)
        );
        Assert.DoesNotContain("a secret", await file.ReadToEndAsync(), StringComparison.Ordinal);
    }
}

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresEffectTests(ITestOutputHelper output, PostgresWriterTests.Server server)
    : EffectTests(output, server.Postgres),
        IClassFixture<PostgresWriterTests.Server>
{
    [Fact]
    public async Task The_repair_of_a_timer_locks_its_row_only_to_change_it()
    {
        await StartAsync();

        await RepairAsync(due: 9);
        await RepairAsync(due: 9);
        Assert.Equal(1, Count("ac_entity_timer WHERE due = 9 AND xmax = 0")); // A lock leaves its transaction in xmax.

        await RepairAsync(due: 8);
        Assert.Equal(1, Count("ac_entity_timer WHERE due = 8"));

        Task RepairAsync(long due)
        {
            var repair = new TimerTable(Store.Address).Ensure("entity/clock/c", "clock", seq: 1, due);
            return Node.Get<EntityKindsFeature>().Journal.WriteAsync(new StatementWork(repair, CancellationToken.None));
        }
    }

    [Fact]
    public async Task Serializable_transactions_do_not_conflict_over_their_effects()
    {
        await StartAsync();
        await using var one = Store.Open();
        await using var other = Store.Open();
        var both = new[] { one, other }
            .Select(connection => connection.BeginTransaction(System.Data.IsolationLevel.Serializable))
            .ToList();

        for (var i = 0; i < 4; i++)
            await Node.Get<IEffects>().AddAsync(both[i % 2], [Effect.Send("agent", $"r{i % 2}", new Say($"{i}"))]);
        both.ForEach(transaction => transaction.Commit());

        await DeliveredAsync();
        Assert.Equal(["0", "2", "1", "3"], [.. await HeardAsync("r0"), .. await HeardAsync("r1")]);
    }
}

public abstract class EffectTests(ITestOutputHelper output, PostgresServer? server) : AgentNodes(output, server)
{
    [Fact]
    public async Task A_type_names_the_kind_under_which_it_is_registered()
    {
        With = akka => akka.WithJob<Whisper>("soft").WithJob<Whisper>("softer");
        await StartAsync();
        await using var connection = Store.Open();
        await using var transaction = connection.BeginTransaction();
        var (effects, jobs) = (Node.Get<IEffects>(), Node.Get<IJobs>());

        var unknown = await Assert.ThrowsAsync<ArgumentException>(() =>
            effects.AddAsync(transaction, [Effect.Send<AskingAgents>("b", new Say("no"))])
        );
        await effects.AddAsync(transaction, [Effect.Send<Agents>("b", new Say("typed")), Effect.Job<Shout>("effect")]);
        transaction.Commit();
        var job = await jobs.WaitAsync(await jobs.SubmitAsync<Shout>("direct"));

        await HearsAsync("b", "typed");
        await DeliveredAsync();
        Assert.Equal("DIRECT", job!.Result);
        Assert.Equal(2, Count("ac_job WHERE kind = 'shout'"));
        Assert.Contains("AskingAgents, which must be the rules of one kind", unknown.Message, StringComparison.Ordinal);
        Assert.StartsWith(
            "Whisper is registered as soft and softer",
            (await Assert.ThrowsAsync<ArgumentException>(() => jobs.SubmitAsync<Whisper>())).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Each_kind_of_effect_is_handed_over_and_its_outcome_comes_back()
    {
        Rules = new AskingAgents();
        await StartAsync();
        await Node.Rooms.JoinAsync("lobby", "eve");
        await AnswerAsync(async () => await Entities.GetAsync("gone"));
        await Entities.DeleteAsync("gone");

        await SendAsync("a", new("", "agent b one", "agent b no", "agent b nothing", "agent b two"));
        await SendAsync("c", new("", "room lobby hi", "room nowhere ho", "agent gone hey", "agent c self"));
        await SendAsync("d", new("", "job shout hang", "job shout loud", "job shout fail"));
        await HearsAsync("d", "loud::LOUD");
        await Node.Get<IJobs>()
            .CancelAsync(Guid.Parse((string)Store.Execute("SELECT id FROM ac_job WHERE input = 'hang'")!));
        await DeliveredAsync();

        Assert.Equal(["one", "two"], await HeardAsync("b"));
        Assert.Equal(["one::one", "no:No:", "nothing::", "two::two"], await HeardAsync("a"));
        Assert.Equal(["hey:Deleted:", "hi::", "ho:NotInRoom:", "self", "self::self"], (await HeardAsync("c")).Order());
        Assert.Matches(
            "^fail:(?=.*hoarse).{1000}:,hang:Cancelled:,loud::LOUD$",
            string.Join(',', (await HeardAsync("d")).Order())
        );
        Assert.Equal("hi", Assert.Single(await Node.Rooms.HistoryAsync("lobby", after: 1)).Text);
    }

    [Fact]
    public async Task The_outcome_for_a_deleted_entity_is_dropped_although_its_kind_is_gone()
    {
        Rules = new AskingAgents();
        await StartAsync();
        await SendAsync("a", new("", "agent b poison"));
        await Entities.DeleteAsync("a");
        await Node.StopAsync();
        Store.Execute(
            """
            UPDATE ac_journal SET persistence_id = 'entity/retired/a' WHERE persistence_id = 'entity/agent/a';
            UPDATE ac_effect SET sender = 'retired/a', lane = replace(lane, 'agent/a', 'retired/a')
            """
        );
        Rules = new AskingAgents { Poison = "fixed" };

        await StartAsync();

        await DeliveredAsync();
        Assert.Equal(["poison"], await HeardAsync("b"));
    }

    [Fact]
    public async Task Effects_and_outcomes_arrive_once_and_in_order_although_a_node_dies()
    {
        Rules = new AskingAgents();
        var ann = await StartAsync();
        await StartAsync("bob", ann);
        var senders = Enumerable.Range(0, 8).ToList();
        var numbers = Enumerable.Range(0, 100).ToList();
        await Task.WhenAll(senders.Select(s => HeardAsync($"s{s}")));
        await Task.WhenAll(
            senders.Select(s => SendAsync($"s{s}", new("", [.. numbers.Select(n => $"agent r{s % 3} {s}.{n}")])))
        );
        await HearsAsync("r0", "0.3");

        await ann.CrashAsync();
        await DeliveredAsync();

        foreach (var s in senders)
        {
            Assert.Equal(
                numbers.Select(n => $"{s}.{n}"),
                (await HeardAsync($"r{s % 3}")).Where(text => text[0] == '0' + s)
            );
            Assert.Equal(numbers.Select(n => $"{s}.{n}::{s}.{n}"), await HeardAsync($"s{s}"));
        }
    }

    [Fact]
    public async Task A_duplicate_that_no_receiver_remembers_changes_nothing()
    {
        await StartAsync();
        await Node.Rooms.JoinAsync("lobby", "eve");
        await SendAsync("b", new("first"));
        var kinds = Node.Get<EntityKindsFeature>();
        var handover = new EffectHandover(kinds, Node.Get<RoomEffectsFeature>(), Node.Get<JobsFeature>().Intake);

        await Assert.ThrowsAsync<CallFailedException>(() => RepeatAsync(Effect.Send("agent", "b", new Say("again"))));
        await Assert.ThrowsAsync<CallFailedException>(() => RepeatAsync(Effect.Post("lobby", "again")));
        await RepeatAsync(Effect.Job("shout"));

        Assert.Equal(["first"], await HeardAsync("b"));
        Assert.Equal(2, (await Node.Rooms.SayAsync("lobby", "eve", "next")).Seq);
        Assert.Equal(0, Count("ac_job"));

        Task RepeatAsync(Effect ended)
        {
            List<NewEffect> stored = [];
            kinds.Find("agent")!.Effects.Write([ended], outcomeBuild: null, stored);
            var (receiver, body) = stored[0];
            var row = new EffectClaim(EffectAddress.Lane("agent/a", receiver), 1, Guid.NewGuid(), false, default);
            return handover.AttemptAsync(new(row, "agent/a", receiver, body.ToBytes(), null));
        }
    }

    [Fact]
    public async Task A_failing_effect_holds_up_only_its_own_pair_until_it_is_retried_or_skipped()
    {
        await StartAsync();
        await SendAsync("gone", new("hello"));
        await Entities.DeleteAsync("gone");

        await SendAsync(
            "a",
            new("", "agent b poison", "agent b later", "agent c free", "agnet b x", "agent gone x", "job whisper x")
        );
        await SendAsync("z", new("", "agent b other"));

        var poisoned = await StuckAsync("The rules threw InvalidOperationException: poisoned");
        Assert.Equal(["other"], await HeardAsync("b"));
        Assert.Equal(["free"], await HeardAsync("c"));
        await Node.ShowsAsync("waitingEffects", "sender receiver waiting", "agent/a agent/b 2");
        await TestCluster.UntilAsync("it is a finding", () =>
            Node.Get<EffectsFeature>().Warnings.Any(text => text is not null)
        );
        foreach (
            var cause in new[] { "No running node has the kind 'agnet'", "The receiver is deleted", "kind 'whisper'" }
        )
            await Node.DoAsync("effect-skip", $"effect= {(await StuckAsync(cause)).ToUpperInvariant()} ");
        Store.Execute("UPDATE ac_effect SET due = due + 3600000 WHERE attempts > 0");
        await Node.DoAsync("effect-retry", $"effect={poisoned}");
        ((Agents)Rules).Poison = "fixed";
        await DeliveredAsync();
        Assert.Equal(["other", "poison", "later"], await HeardAsync("b"));
        Assert.False((await Node.TryAsync("effect-skip", $"effect={poisoned}")).Done);
        await Assert.ThrowsAsync<ArgumentException>(() => Node.TryAsync("effect-skip", "effect=7"));
        await TestCluster.UntilAsync("the finding is gone", () =>
            Node.Get<EffectsFeature>().Warnings.All(text => text is null)
        );
    }

    [Fact]
    public async Task One_action_skips_the_effects_of_a_pair_or_those_with_the_same_cause()
    {
        Rules = new AskingAgents();
        await StartAsync();
        await SendAsync("a", new("", "agent b poison", "agent b two", "agent b three"));
        await SendAsync("z", new("", "job whisper x", "job mumble w"));
        await SendAsync("y", new("", "job whisper y"));
        await TestCluster.UntilAsync("all are stuck", () => Count("ac_effect WHERE attempts >= 3") == 4);
        var poisoned = $"effect={await StuckAsync("poisoned")}";

        await Assert.ThrowsAsync<ArgumentException>(() => Node.TryAsync("effect-skip", poisoned, "scope=all"));
        await Node.DoAsync("effect-skip", poisoned, "scope= Pair");
        await Node.DoAsync("effect-skip", $"effect={await StuckAsync("whisper")}", "scope=cause");

        await TestCluster.UntilAsync("one other cause is left", () => Count("ac_effect") == 1);
        Assert.Equal(["poison:Skipped:", "two:Skipped:", "three:Skipped:"], await HeardAsync("a"));
        Assert.Equal(["x:Skipped:", "y:Skipped:"], [.. await HeardAsync("z"), .. await HeardAsync("y")]);
        Assert.Empty(await HeardAsync("b"));
    }

    [Fact]
    public async Task A_messages_data_does_not_grow_on_its_way()
    {
        await StartAsync();
        await Node.Rooms.JoinAsync("lobby", "eve");
        var text = new string('語', 2_000);

        await SendAsync("a", new("", $"data lobby \"{text}\""));

        await DeliveredAsync();
        Assert.Equal(text, Assert.Single(await Node.Rooms.HistoryAsync("lobby", after: 1)).Data?.GetString());
    }

    [Fact]
    public async Task Messages_keep_their_order_however_their_room_is_spelled()
    {
        await StartAsync();
        await Node.Rooms.JoinAsync("café", "eve");
        var texts = Enumerable.Range(0, 20).Select(number => $"{number}").ToList();

        await SendAsync("a", new("", [.. texts.Select(text => $"room café {text}"), "room cafe\u0301 last"]));

        await DeliveredAsync();
        Assert.Equal([.. texts, "last"], (await Node.Rooms.HistoryAsync("café", after: 1)).Select(entry => entry.Text));
    }

    [Fact]
    public async Task A_message_for_a_name_that_no_room_can_have_is_rejected()
    {
        Rules = new AskingAgents();
        await StartAsync();

        await SendAsync("a", new("", $"room {new string('a', 73)} long", "room a\tb tab", "room \u200b blank"));

        await DeliveredAsync();
        Assert.Equal(["blank:NotInRoom:", "long:NotInRoom:", "tab:NotInRoom:"], (await HeardAsync("a")).Order());
    }

    [Fact]
    public async Task A_waiting_outcome_is_not_misread_and_is_found_by_the_erasure_of_a_user_whom_it_names()
    {
        Rules = new AskingAgents();
        await StartAsync();
        await SendAsync("a", new("", "agent b riddle"));
        await StuckAsync("OnOutcome threw");

        var former = new StoredOutcome(Events: [new("event", """{"text":"","then":[],"patient":"eve"}"""u8.ToArray())]);
        await using (var db = await Store.Address.OpenAsync(SessionKind.ShortStatements))
            await db.RunAsync(
                $"UPDATE {Store.Address.Table("ac_effect")} SET outcome = @former, due = 0",
                ("former", former.ToBytes())
            );

        Assert.Contains(
            "to agent/a waits",
            (await Node.Get<IUserData>().EraseAsync("eve")).Remains,
            StringComparison.Ordinal
        );
        await StuckAsync("patient");
    }

    [Fact]
    public async Task An_endless_exchange_is_held_up_and_the_sender_of_a_skipped_effect_is_told()
    {
        await StartAsync();
        await SendAsync("a", new("", "agent b poison", "agent b echo"));
        Store.Execute($"UPDATE ac_effect SET length = {EffectChain.LengthMax - 20}");
        await Node.StopAsync();
        Rules = new AskingAgents { Poison = "other" };
        await StartAsync();

        await SendAsync("c", new("", "agent d other"));
        await Node.DoAsync("effect-skip", $"effect={await StuckAsync("poisoned")}");

        await HearsAsync("c", "other:Skipped:");
        await StuckAsync("answering each other for ever");
        Assert.InRange(Count("ac_effect"), 1, 100);
    }

    [Fact]
    public async Task A_message_waits_for_a_room_of_the_server_but_not_for_a_clients_or_a_deleted_one()
    {
        (Rules, RoomAwaitedMax) = (new AskingAgents(), TimeSpan.FromHours(1));
        await StartAsync();
        await Node.Rooms.CreateAsync("deleted", "ann");
        await Node.Rooms.DeleteRoomAsync("deleted", "ann");
        await SendAsync("a", new("", "room late 1", "room late 2", "room taken 3", "room taken 4", "room deleted 5"));
        await HearsAsync("a", "5:NotInRoom:");
        await TestCluster.UntilAsync("they wait", () => Count("ac_effect WHERE cause LIKE 'Its room%'") == 4);

        await Node.Rooms.JoinAsync("late", "ann");
        await Node.Get<IChatHost>().ExecuteAsync("taken", new JoinCommand("eve"), new CommandIds().Next(), 0);
        await DeliveredAsync();

        Assert.Equal(["1::", "2::", "3:NotInRoom:", "4:NotInRoom:", "5:NotInRoom:"], (await HeardAsync("a")).Order());
        Assert.Equal(["1", "2"], (await Node.Rooms.HistoryAsync("late", after: 1)).Select(entry => entry.Text));
        Assert.Empty(await Node.Rooms.HistoryAsync("taken", after: 1));
    }

    [Fact]
    public async Task The_warning_about_a_dropped_message_outlasts_a_restart()
    {
        await StartAsync();
        await SendAsync("a", new("", "room nowhere hello"));
        await TestCluster.UntilAsync("it is stored", () => Count("ac_effect_dropped") == 1);

        await Node.StopAsync();
        await StartAsync();

        await TestCluster.UntilAsync(
            "the node warns",
            () => string.Concat(Node.Get<EffectsFeature>().Warnings.Select(warning => warning?.Subject)),
            subjects => subjects == "agent to room"
        );
    }

    [Fact]
    public async Task A_transactions_message_to_a_missing_room_is_reported_with_its_cause()
    {
        await StartAsync();
        await using var connection = Store.Open();
        await using var transaction = await connection.BeginTransactionAsync();

        await Node.Get<IEffects>().AddAsync(transaction, [Effect.Post("order-17", "Welcome")]);
        await transaction.CommitAsync();

        await Net.NotedAsync("order-17 was dropped, because that room does not exist");
    }

    [Fact]
    public async Task The_effects_of_a_transaction_happen_if_and_only_if_it_commits()
    {
        await StartAsync();
        await Node.Rooms.JoinAsync("lobby", "eve");
        var effects = Node.Get<IEffects>();
        await using var connection = Store.Open();

        foreach (var text in new[] { "one", "undone", "two" })
        {
            await using var transaction = await connection.BeginTransactionAsync();
            Effect[] three =
            [
                Effect.Send(" Agent", "b", new Say(text)),
                Effect.Job("shout", text),
                Effect.Post("lobby", text),
            ];
            await Assert.ThrowsAsync<ArgumentException>("effects", () =>
                effects.AddAsync(transaction, [.. three, Effect.Send("agent", "b", "no command")])
            );
            await effects.AddAsync(transaction, three);
            await (text == "undone" ? transaction.RollbackAsync() : transaction.CommitAsync());
            await Assert.ThrowsAsync<InvalidOperationException>(() => effects.AddAsync(transaction, three));
        }

        await DeliveredAsync();
        Assert.Equal(["one", "two"], await HeardAsync("b"));
        Assert.Equal(["one", "two"], (await Node.Rooms.HistoryAsync("lobby", after: 1)).Select(entry => entry.Text));
        Assert.Equal(2, Count("ac_job"));
        await using var other = new SqliteConnection("Data Source=:memory:");
        other.Open();
        await Assert.ThrowsAsync<ArgumentException>("transaction", () =>
            effects.AddAsync(other.BeginTransaction(), [])
        );
    }

    [Fact]
    public async Task A_restore_continues_the_effects_that_waited_and_repeats_no_other()
    {
        var target = Database is null ? $"sqlite:{Net.Folder}/restored.db" : $"postgres:{Database}";
        Database = null;
        await StartAsync();
        await SendAsync("a", new("", "agent b one", "agent b poison", "agent b two") { Keys = ["open"] });
        await HearsAsync("b", "one");
        var made = await ToolTests.JsonAsync("backup", $"{Net.Folder}/kept", "--store", $"sqlite:{Net.Store}");
        await Node.StopAsync();

        await ToolTests.JsonAsync("restore", (string)made["backup"]!, "--store", target);
        Database = target.Split(':', 2)[1];
        Rules = new Agents { Poison = "fixed" };
        await StartAsync();

        await DeliveredAsync();
        Assert.Equal(["one", "poison", "two"], await HeardAsync("b"));
        Assert.Equal(["a"], await Entities.FindAsync("open"));
        await using var original = new SqliteConnection($"Data Source={Net.Store};Pooling=false");
        original.Open();
        await Assert.ThrowsAsync<ArgumentException>("transaction", () =>
            Node.Get<IEffects>().AddAsync(original.BeginTransaction(), [])
        );
    }

    [Fact]
    public async Task In_a_rolling_update_an_outcome_is_read_by_the_build_that_sent_its_effect()
    {
        var old = await StartAsync("old");
        Rules = new AskingAgents();
        await StartAsync("new", old);
        var ids = Enumerable.Range(0, 24).ToList();
        await Task.WhenAll(ids.Select(id => HeardAsync($"r{id}")));
        await using (var db = await Store.Address.OpenAsync(SessionKind.ShortStatements))
        {
            var kind = Node.Get<EntityKindsFeature>().Find("agent")!;
            List<NewEffect> ofTheNewBuild = [];
            kind.Effects.Write(
                ids.Select(id => Effect.Send("agent", $"r{id}", new Say("x"))),
                kind.OutcomeBuild,
                ofTheNewBuild
            );
            await db.RunAllAsync(ofTheNewBuild.Select(effect => new EffectTable(Store.Address).Add("agent/a", effect)));
        }

        await DeliveredAsync();

        Assert.Equal(ids.Select(_ => "x::x"), await HeardAsync("a"));
    }

    [Fact]
    public async Task The_log_has_the_receivers_reason_if_the_sender_is_deleted()
    {
        var rules = new AskingAgents { Poison = "no" };
        Rules = rules;
        await StartAsync();
        await SendAsync("a", new("", "agent b no"));
        await Entities.DeleteAsync("a");

        rules.Poison = "fixed";

        await Net.NotedAsync("or the command for its outcome, was rejected: No");
    }

    [Fact]
    public async Task An_outcome_that_cannot_be_read_is_dropped_once_its_entity_is_deleted()
    {
        Rules = new AskingAgents();
        await StartAsync();
        await SendAsync("a", new("", "agent b riddle"));
        await StuckAsync("OnOutcome threw");

        await Entities.DeleteAsync("a");

        await DeliveredAsync();
    }
}
