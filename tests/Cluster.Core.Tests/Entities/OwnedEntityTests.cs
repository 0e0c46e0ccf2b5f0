using System.IO.Compression;
using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using System.Text.Unicode;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Shared;
using ActorCluster.UserData;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Entities;

public sealed class SqliteOwnedEntityTests(ITestOutputHelper output) : OwnedEntityTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresOwnedEntityTests(ITestOutputHelper output, PostgresWriterTests.Server server)
    : OwnedEntityTests(output, server.Postgres),
        IClassFixture<PostgresWriterTests.Server>;

public abstract class OwnedEntityTests(ITestOutputHelper output, PostgresServer? server) : AgentNodes(output, server)
{
    [Fact]
    public async Task A_users_entities_are_exported_and_erased_unless_their_rules_keep_them()
    {
        await StartAsync();
        await SendAsync("cart", new("tea") { Owner = "eve" });
        await SendAsync("bill", new("invoice") { Owner = "eve" });
        await SendAsync("gift", new("cup") { Owner = "eve" });
        await SendAsync("gift", new("") { Owner = "joe" });
        var users = Node.Get<IUserData>();

        var export = await ExportAsync("eve");
        var erasure = await users.EraseAsync("eve").WaitAsync(TestCluster.DefaultTimeout);

        Assert.Equal(
            ["bill invoice invoice", "cart tea tea"],
            export.Select(entity =>
                $"{entity!["id"]} {entity["state"]!["heard"]![0]} {entity["events"]![0]!["data"]!["text"]}"
            )
        );
        Assert.Equal("Entity agent/bill was kept: No", erasure.Remains);
        Assert.Single(Net.Notes, note =>
            note.Contains("deletes their entities of the kind agent", StringComparison.Ordinal)
        );
        Assert.True((await Entities.GetAsync("cart")).IsDeleted);
        Assert.Equal(
            ["invoice", "cup", "farewell"],
            [.. await HeardAsync("bill"), .. await HeardAsync("gift"), .. await HeardAsync("heir")]
        );
    }

    [Fact]
    public async Task An_erasure_includes_the_entities_that_effects_under_way_give_the_user_and_names_stuck_effects()
    {
        await StartAsync();
        await SendAsync("other", new("", "agent stuck poison eve"));
        await SendAsync("z", new("", [.. Enumerable.Repeat("agent a x", 99), "agent a mine eve"]) { Owner = "eve" });

        var erasure = await Node.Get<IUserData>().EraseAsync("eve").WaitAsync(TestCluster.DefaultTimeout);

        Assert.True((await Entities.GetAsync("a")).IsDeleted);
        Assert.Contains("An effect from agent/other to agent/stuck waits", erasure.Remains, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_effect_between_two_erased_entities_is_dropped_and_one_of_a_deleted_entity_is_named()
    {
        await StartAsync();
        await SendAsync("heir", new("") { Owner = "eve" });
        await SendAsync("diary", new("", "agent stuck poison") { Owner = "kim" });
        await Entities.DeleteAsync("diary");
        var users = Node.Get<IUserData>();

        Assert.Equal("", (await users.EraseAsync("eve")).Remains);
        Assert.StartsWith(
            "An effect from agent/diary",
            (await users.EraseAsync("kim")).Remains,
            StringComparison.Ordinal
        );
        Assert.Equal(1, Count("ac_effect"));
    }

    [Fact]
    public async Task A_repeated_erasure_still_names_a_stuck_effect_for_an_entity_that_the_first_has_deleted()
    {
        await StartAsync();
        await SendAsync("diary", new("") { Owner = "zoë" });
        await SendAsync("other", new("", "agent diary poison"));
        await Node.Get<IUserData>().EraseAsync("zoë");

        var again = await Node.Get<IUserData>().EraseAsync("zoë");

        Assert.StartsWith("An effect from agent/other to agent/diary", again.Remains, StringComparison.Ordinal);
        var body = (byte[])Store.Execute("SELECT body FROM ac_effect")!;
        Assert.Equal("command", EffectBody.Read(body).Command?.Name);
    }

    [Fact]
    public async Task An_erasure_names_a_stuck_effect_for_an_entity_that_its_rules_keep()
    {
        await StartAsync();
        await SendAsync("bill", new("invoice") { Owner = "kim" });
        await SendAsync("other", new("", "agent bill poison"));

        var erasure = await Node.Get<IUserData>().EraseAsync("kim");

        Assert.StartsWith("An effect from agent/other to agent/bill", erasure.Remains, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_erasure_names_an_id_in_another_encoding_and_the_outcome_of_an_entity_that_was_deleted_before()
    {
        const string User = "zoë.o'neil";
        var options = new EntityOptions();
        options.Json.Encoder = JavaScriptEncoder.Create(UnicodeRanges.All);
        HasAgents = false;
        With = akka => akka.WithEntities("agent", new AskingAgents(), options);
        await StartAsync();
        await SendAsync("diary", new("") { Owner = User });
        await SendAsync("other", new("", "agent diary riddle", $"agent gift poison {User}"));
        await HearsAsync("diary", "riddle");
        await Entities.DeleteAsync("diary");

        var remains = (await Node.Get<IUserData>().EraseAsync(User)).Remains;

        Assert.Multiple(
            () => Assert.Contains("from agent/other to agent/gift", remains, StringComparison.Ordinal),
            () => Assert.Contains("from agent/diary to agent/other", remains, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task An_erasure_names_the_effect_of_a_command_that_passed_the_users_entity_on()
    {
        await StartAsync();
        await SendAsync("house", new("") { Owner = "kim" });
        await SendAsync("house", new("", "agent post poison") { Owner = "bob" });

        var erasure = await Node.Get<IUserData>().EraseAsync("kim");

        Assert.StartsWith("An effect from agent/house to agent/post", erasure.Remains, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_erasure_that_is_interrupted_after_a_deletion_still_empties_all_events_and_names_stuck_effects()
    {
        await StartAsync();
        await Node.Rooms.JoinAsync("lobby", "eve");
        for (var round = 0; round < 5; round++)
            await Task.WhenAll(Enumerable.Range(0, 500).Select(_ => SendAsync("diary", new("") { Owner = "eve" })));
        await SendAsync("other", new("", "agent diary poison"));
        await StuckAsync("poisoned");
        var kinds = Node.Get<EntityKindsFeature>();
        using var crash = new CancellationTokenSource();
        kinds.Rows.EffectCommitted += _ => crash.Cancel(); // The deletion commits a farewell.
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            new EntityEraser(kinds, "eve").EraseAsync(crash.Token)
        );
        const string Events = "persistence_id = 'entity/agent/diary'";
        await TestCluster.UntilAsync("the deletion has ended", () =>
            Count($"ac_journal WHERE {Events} AND NOT deleted") == 1
        );
        Store.Execute($"UPDATE ac_journal SET deleted = FALSE WHERE {Events} AND sequence_number < 500");

        var erasure = await Node.Get<IUserData>().EraseAsync("eve");

        Assert.Equal(
            (1, true),
            (
                Count($"ac_journal WHERE {Events} AND NOT deleted"),
                erasure.Remains.Contains("to agent/diary", StringComparison.Ordinal)
            )
        );
    }

    [Theory]
    [InlineData("eve ", 1)]
    [InlineData("évé.", 32)]
    public async Task Any_id_that_can_own_an_entity_is_exported_and_erased_exactly(string part, int times)
    {
        var owner = string.Concat(Enumerable.Repeat(part, times));
        await StartAsync();
        await SendAsync("own", new("tea") { Owner = owner });
        await SendAsync("other", new("cup") { Owner = "eve" });

        Assert.Equal("own", (string?)Assert.Single(await ExportAsync(owner))!["id"]);
        await Node.DoAsync("erase", $"user={owner}");

        await TestCluster.UntilAsync<UserErasure?>(
            "it is erased",
            () => Node.Get<IUserData>().FindErasureAsync(owner),
            erasure => erasure?.IsDone != false
        );
        Assert.True((await Entities.GetAsync("own")).IsDeleted);
        Assert.Equal(["cup"], await HeardAsync("other"));
    }

    [Fact]
    public async Task The_next_user_of_an_id_does_not_get_the_entities_that_its_erasure_has_kept()
    {
        await StartAsync();
        await SendAsync("bill", new("invoice") { Owner = "eve" });
        await SendAsync("gift", new("cup"));
        await Node.Get<IUserData>().EraseAsync("eve");
        await SendAsync("bill", new("paid") { Keys = ["paid"] });
        await SendAsync("gift", new("") { Owner = "eve" });

        var export = await ExportAsync("eve");

        Assert.Equal(["kind", "withheld"], export[0]!.AsObject().Select(member => member.Key));
        Assert.Equal("gift", (string?)export[1]!["id"]);
        await Entities.DeleteAsync("bill");
        Assert.Equal(1, Count("ac_entity_key"));
    }

    [Theory]
    [InlineData("sequence_number = 2")]
    [InlineData("message = substr(message, 2)")]
    public async Task An_entity_that_cannot_be_loaded_makes_the_export_and_the_erasure_incomplete(string damage)
    {
        await StartAsync();
        await SendAsync("cart", new("tea") { Owner = "eve" });
        await Node.StopAsync();
        Store.Execute("DELETE FROM ac_snapshot");
        Store.Execute($"UPDATE ac_journal SET {damage} WHERE persistence_id = 'entity/agent/cart'");
        await StartAsync();
        using var file = new MemoryStream();

        await Node.Get<IUserData>().ExportAsync("eve", file);
        var erasure = await Node.Get<IUserData>().EraseAsync("eve");

        using var zip = new ZipArchive(file);
        Assert.NotNull(zip.GetEntry("entities/agent.incomplete"));
        Assert.EndsWith("The erasure is incomplete.", erasure.Remains, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_erasure_is_complete_once_the_entity_that_a_rebuild_could_not_read_is_deleted()
    {
        await StartAsync();
        await SendAsync("cart", new("tea") { Owner = "eve" });
        await Node.StopAsync();
        Store.Execute("UPDATE ac_journal SET message = substr(message, 2) WHERE persistence_id = 'entity/agent/cart'");
        Rules = new Agents { KeysVersion = 2 };
        await StartAsync();
        await AnswerAsync(() => Entities.FindAsync("any"));
        var users = Node.Get<IUserData>();
        Assert.Contains("were not searched", (await users.EraseAsync("joe")).Remains, StringComparison.Ordinal);

        await Entities.DeleteAsync("cart");

        Assert.Equal("", (await users.EraseAsync("joe")).Remains);
    }

    [Theory]
    [InlineData("DELETE FROM ac_entity_index")]
    [InlineData("UPDATE ac_entity_index SET target = position + 1")]
    public async Task An_erasure_reports_a_kind_whose_nodes_stopped_before_its_rebuild_ended(string interruption)
    {
        await StartAsync();
        await SendAsync("a", new("tea") { Owner = "eve" });
        await Node.Rooms.JoinAsync("lobby", "eve");
        await Node.StopAsync();
        Store.Execute($"DELETE FROM ac_entity_key; {interruption}");
        HasAgents = false;
        await StartAsync();

        var erasure = await Node.Get<IUserData>().EraseAsync("eve");

        Assert.Contains("kind agent whose keys are not rebuilt", erasure.Remains, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_withdrawn_kind_without_entities_leaves_erasures_complete()
    {
        await StartAsync();
        await Node.Rooms.JoinAsync("lobby", "eve");
        await Node.StopAsync();
        Store.Execute("DELETE FROM ac_entity_index");
        HasAgents = false;
        await StartAsync();

        Assert.Empty((await Node.Get<IUserData>().EraseAsync("eve")).Remains);
    }

    [Fact]
    public async Task The_names_in_an_effects_stored_form_are_no_users()
    {
        await StartAsync();
        await SendAsync("other", new("", "agent stuck poison"));

        foreach (var id in new[] { "data", "name", "command" })
            await Assert.ThrowsAsync<UnknownUserException>(() => Node.Get<IUserData>().EraseAsync(id));
    }

    [Fact]
    public async Task An_effect_may_name_a_user_by_a_number()
    {
        Rules = new AskingAgents { Poison = "data:NotInRoom:" };
        await StartAsync();
        await SendAsync("other", new("", """data nowhere {"customer":42}"""));
        var users = Node.Get<IUserData>();

        Assert.Contains("to agent/other waits", (await users.EraseAsync("42")).Remains, StringComparison.Ordinal);
        await Assert.ThrowsAsync<UnknownUserException>(() => users.EraseAsync("4"));
    }

    [Fact]
    public async Task Many_kept_entities_do_not_hide_one_that_has_failed()
    {
        Rules = new Agents { Poison = "" };
        await StartAsync();
        await Task.WhenAll(
            Enumerable.Range(0, 25).Select(i => SendAsync($"bill{i}", new("invoice") { Owner = "eve" }))
        );
        await SendAsync("profile", new("name") { Owner = "eve" });

        var erasure = await Node.Get<IUserData>().EraseAsync("eve");

        Assert.StartsWith("Entity agent/profile", erasure.Remains, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_export_has_nothing_that_is_stored_for_a_new_owner_while_it_runs()
    {
        await StartAsync();
        await FillAsync("attic", "eve");
        await SendAsync("cellar", new("wine") { Owner = "eve" });

        var export = await ExportAsync("eve", async () =>
        {
            await SendAsync("attic", new("secret") { Owner = "bob" });
            await SendAsync("cellar", new("secret") { Owner = "bob" });
        });

        Assert.Equal(
            ["attic 150 "],
            export.Select(entity => $"{entity!["id"]} {entity["events"]!.AsArray().Count} {entity["error"]}")
        );
    }

    [Fact]
    public async Task An_export_says_if_a_deletion_has_cut_an_entitys_events_short()
    {
        await StartAsync();
        await FillAsync("attic", "eve");

        var export = await ExportAsync("eve", () => Entities.DeleteAsync("attic"));

        Assert.Contains("deleted", $"{Assert.Single(export)!["error"]}", StringComparison.Ordinal);
    }

    /// <summary>Stores more than a page of events, which compress badly.</summary>
    private async Task FillAsync(string id, string owner)
    {
        var random = new Random(7);
        for (var i = 0; i < 150; i++)
            await SendAsync(id, new("") { Owner = owner, From = random.GetHexString(20_000) });
    }

    private async Task<JsonArray> ExportAsync(string user, Func<Task>? meanwhile = null)
    {
        using var file = new InterruptedFile(meanwhile);
        await Node.Get<IUserData>().ExportAsync(user, file);
        using var zip = new ZipArchive(file);
        return JsonNode.Parse(zip.GetEntry("entities.json")!.Open())!.AsArray();
    }

    private sealed class InterruptedFile(Func<Task>? meanwhile) : MemoryStream
    {
        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (Length > 20_000 && Interlocked.Exchange(ref meanwhile, null) is { } interrupt)
                await interrupt();
            await base.WriteAsync(buffer, cancellationToken);
        }
    }
}
