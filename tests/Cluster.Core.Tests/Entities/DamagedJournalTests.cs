using ActorCluster.Cli;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Entities;

public sealed class SqliteDamagedJournalTests(ITestOutputHelper output) : DamagedJournalTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresDamagedJournalTests(ITestOutputHelper output, PostgresWriterTests.Server server)
    : DamagedJournalTests(output, server.Postgres),
        IClassFixture<PostgresWriterTests.Server>;

public abstract class DamagedJournalTests(ITestOutputHelper output, PostgresServer? server) : AgentNodes(output, server)
{
    [Fact]
    public async Task Gaps_are_found_except_in_deleted_entities_and_in_actors_of_the_application()
    {
        await StartWithThreeEventsAsync("whole", "first", "middle", "deleted", "foreign");
        await Entities.DeleteAsync("deleted");
        Store.Execute($"DELETE FROM ac_journal WHERE deleted OR {Event("first", 1)} OR {Event("first", 2)}");
        Store.Execute($"DELETE FROM ac_journal WHERE {Event("middle", 2)} OR {Event("foreign", 2)}");
        Store.Execute($"UPDATE ac_journal SET manifest = 'own' WHERE {Event("foreign", 3)}");
        await using var db = await Store.Address.OpenAsync(SessionKind.ShortStatements);

        var gaps = await StoreChecks.For(db, Store.Address).FindGapsAsync();

        Assert.Equal(["entity/agent/first", "entity/agent/middle"], gaps.Select(gap => gap.Text.Split(' ')[0]));
        Assert.Equal(3, await JournalGaps.LostEventsAsync(db, Store.Address));
    }

    [Theory]
    [InlineData("message = substr(message, 1, 9)")]
    [InlineData("manifest = NULL")]
    public async Task A_damaged_event_is_reported_until_its_entity_is_deleted(string damage)
    {
        await StartWithThreeEventsAsync("whole", "cut");
        Store.Execute($"UPDATE ac_journal SET {damage} WHERE {Event("cut", 2)}");
        await using var db = await Store.Address.OpenAsync(SessionKind.ShortStatements);

        var found = Assert.Single(await DamagedEvents.FindAsync(db, Store.Address));

        Assert.StartsWith("Event 2 of entity/agent/cut cannot be read.", found.Text, StringComparison.Ordinal);
        await Entities.DeleteAsync("cut");
        Assert.Empty(await DamagedEvents.FindAsync(db, Store.Address));
    }

    [Fact]
    public async Task A_stream_fails_at_a_gap_instead_of_skipping_it()
    {
        await StartWithThreeEventsAsync("middle");
        Store.Execute($"DELETE FROM ac_journal WHERE {Event("middle", 2)}");
        await using var events = Entities.ListenAsync("middle").GetAsyncEnumerator();
        Assert.True(await events.MoveNextAsync());

        var failure = await Assert.ThrowsAsync<EntityException>(() => events.MoveNextAsync().AsTask());

        Assert.Contains("Event 2 is missing", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rebuild_reports_an_entity_that_has_lost_its_first_event()
    {
        await StartWithThreeEventsAsync("whole", "first");
        await Node.StopAsync();
        Store.Execute($"DELETE FROM ac_journal WHERE {Event("first", 1)}");
        Rules = new Agents { KeysVersion = 2 };

        await StartAsync();

        await Net.NotedAsync("The keys of entity agent/first cannot be rebuilt");
    }

    [Fact]
    public async Task An_entity_can_be_deleted_although_an_event_names_an_unknown_serializer()
    {
        await StartWithThreeEventsAsync("odd");
        await Node.StopAsync();
        Store.Execute($"UPDATE ac_journal SET identifier = 987 WHERE {Event("odd", 3)}");
        await StartAsync();

        await Entities.DeleteAsync("odd");

        Assert.True((await Entities.GetAsync("odd")).IsDeleted);
    }

    private static string Event(string id, int seq) =>
        $"(persistence_id = 'entity/agent/{id}' AND sequence_number = {seq})";

    private async Task StartWithThreeEventsAsync(params string[] ids)
    {
        await StartAsync();
        for (var i = 0; i < 3; i++)
            await Task.WhenAll(ids.Select(id => SendAsync(id, new("hello"))));
    }
}
