using ActorCluster.ChatRooms;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Storage;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class LookupPlanTests : IDisposable
{
    private const int Rooms = 20_000;

    private readonly PostgresServer _server = new();
    private readonly TestStore _store;
    private readonly StoreReader _reader;

    public LookupPlanTests()
    {
        _server.Restart(
            "autovacuum=off",
            "shared_preload_libraries=pg_stat_statements",
            "pg_stat_statements.track_planning=on"
        );
        _store = new TestStore(_server.Store("public", "Maximum Pool Size=1"));
        _reader = new StoreReader(_store.Address);
    }

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task Plans_that_were_made_for_small_tables_are_replaced_without_an_analysis()
    {
        using var filled = new FilledJournal(_store);
        using var journal = new RoomJournal(_store.Address);
        await filled.AddAsync("lobby", new JoinedEvent("ann"), new SaidEvent("bob", "Hello @ann"));
        _store.Execute("ANALYZE");
        for (var i = 0; i < 10; i++)
            await ListAsync(journal);
        _store.Execute(
            $"""
            INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, message)
                SELECT 'room/' || n, 1, FALSE, 0, '' FROM generate_series(1, {Rooms}) n;
            INSERT INTO ac_member SELECT 'user' || n, 'room/' || n, 1, 0, 0 FROM generate_series(1, {Rooms}) n;
            INSERT INTO ac_uncounted SELECT '', 'room/' || n, 0, 2 FROM generate_series(1, {Rooms}) n;
            INSERT INTO ac_room_title SELECT 'room/' || n, '', '' FROM generate_series(1, {Rooms}) n;
            INSERT INTO ac_room_data SELECT 'room/' || n, '', '' FROM generate_series(1, {Rooms}) n;
            INSERT INTO ac_display_name SELECT 'user' || n, '' FROM generate_series(1, {Rooms}) n;
            SELECT pg_stat_force_next_flush()
            """
        );
        _store.Address.Postgres.Lookups.PlansKeptFor = TimeSpan.Zero;
        var before = await BlocksReadAsync();

        await ListAsync(journal);

        Assert.InRange(await BlocksReadAsync() - before, 1, 200);
    }

    [Fact]
    public async Task A_user_who_has_nearly_all_memberships_does_not_slow_down_the_others()
    {
        using var filled = new FilledJournal(_store);
        using var journal = new RoomJournal(_store.Address);
        _store.Execute(
            $"""
            INSERT INTO ac_member SELECT 'bot', 'room/' || n, 1, 0, 0 FROM generate_series(1, {5 * Rooms}) n;
            ANALYZE
            """
        );
        await filled.AddAsync("lobby", new JoinedEvent("ann"), new SaidEvent("bob", "Hello @ann"));
        var before = await BlocksReadAsync();

        await ListAsync(journal);

        Assert.InRange(await BlocksReadAsync() - before, 1, 200);
    }

    [Fact]
    public async Task An_outbox_that_was_empty_is_not_scanned_during_a_burst()
    {
        var table = new EffectTable(_store.Address);
        var rows = new EffectRows(_store.Address);
        await using var writer = await _store.Address.OpenAsync(SessionKind.Writer);
        _store.Address.Postgres.Lookups.PlansKeptFor = TimeSpan.FromHours(1);
        _store.Execute(string.Join(';', EffectTable.Statements(_store.Address)));
        _store.Execute("ANALYZE");
        for (var i = 0; i < 10; i++)
            await DeliverAsync();
        _store.Execute(
            $"""
            INSERT INTO ac_effect(lane, number, id, sender, receiver, chain, length, since, due, body)
                SELECT n, 1, '', '', '', 0, 0, 0, 0, '' FROM generate_series(1, {Rooms}) n;
            SELECT pg_stat_force_next_flush()
            """
        );
        var before = await BlocksReadAsync();

        await DeliverAsync();

        Assert.InRange(await BlocksReadAsync() - before, 1, 100);

        async Task DeliverAsync()
        {
            await CommitAsync(table.Add("order/7", new NewEffect("stock/tea", new EffectBody())));
            var effect = await rows.HeadAsync(EffectAddress.Lane("order/7", "stock/tea"));
            await CommitAsync(table.Settle(effect!.Claim, new StoredOutcome()));
            await writer.RunAsync("SELECT pg_stat_force_next_flush()");
        }

        async Task CommitAsync(StoreStatement statement)
        {
            await using var transaction = await writer.BeginAsync();
            Assert.True(await PostgresExtraStatements.TryRunAsync(writer, [statement]));
            await transaction.CommitAsync();
        }
    }

    [Fact]
    public async Task Plans_are_kept_while_no_table_changes_its_size()
    {
        var lookup = new StoreStatement("SELECT count(*) FROM ac_member WHERE room = @room", ("room", "lobby"))
        {
            IsLookup = true,
        };
        _store.Address.Postgres.Lookups.PlansKeptFor = TimeSpan.Zero;
        _store.Execute("CREATE EXTENSION pg_stat_statements");

        for (var i = 0; i < 20; i++)
            await _reader.ReadAsync(lookup, row => row.GetInt64(0));

        Assert.Equal(1, await PlansAsync("SELECT count(*) FROM ac_member"));
    }

    [Fact]
    public async Task The_insert_is_planned_once_and_that_plan_suits_a_journal_that_has_grown()
    {
        using var writer = new PostgresWriter(_store.Address, lanes: 1);
        _store.Execute("CREATE EXTENSION pg_stat_statements; ANALYZE");
        var seq = 0;
        while (seq < 20)
            await WriteAsync();
        _store.Execute(
            $"""
            INSERT INTO ac_journal(persistence_id, sequence_number, deleted, created, message)
                SELECT 'room/' || n, 1, FALSE, 0, '' FROM generate_series(1, {5 * Rooms}) n
            """
        );
        var pages = $"SELECT CAST(sum(shared_blks_hit + shared_blks_read) AS BIGINT) {Statistics("INSERT%unnest")}";
        var before = await NumberAsync(pages);

        await WriteAsync();

        Assert.InRange(await NumberAsync(pages) - before, 1, 50);
        Assert.Equal(1, await PlansAsync("INSERT%unnest"));

        Task WriteAsync() =>
            writer.WriteAsync(new EventsWork("room/z", [new(++seq, 1, "", [])], requiresPredecessor: true, default));
    }

    [Fact]
    public async Task A_lookup_leaves_its_plan_on_the_connection_and_no_setting()
    {
        var lookup = new StoreStatement("SELECT current_setting(@name)", ("name", "enable_bitmapscan"))
        {
            IsLookup = true,
        };

        Assert.Equal(["off"], await _reader.ReadAsync(lookup, row => row.GetString(0)));
        Assert.Equal(["on"], await _reader.ReadAsync(lookup with { IsLookup = false }, row => row.GetString(0)));
        Assert.Equal(
            1,
            await NumberAsync("SELECT count(*) FROM pg_prepared_statements WHERE statement LIKE '%current_setting%'")
        );
    }

    private static string Statistics(string statement) => $"FROM pg_stat_statements WHERE query LIKE '%{statement}%'";

    private Task<long> PlansAsync(string statement) =>
        NumberAsync($"SELECT CAST(sum(plans) AS BIGINT) {Statistics(statement)}");

    private static async Task ListAsync(RoomJournal journal)
    {
        var entry = Assert.Single(await journal.Unread.WithCountsAsync("ann", await journal.Lists.ListAsync("ann")));
        Assert.Equal((1, 1), (entry.Unread, entry.Mentions));
        Assert.Single(await new StoredMemberships(journal.Store).ReadAsync("ann", [("lobby", 1)]));
        Assert.Equal(2, (await journal.ReadAsync("lobby", 0, 50)).Count);
        Assert.Single(await journal.Catalog.FindAsync("lobby"));
    }

    /// <summary>
    /// Of the pool's one connection. The statistics of a session are published when its statement ends.
    /// </summary>
    private async Task<long> BlocksReadAsync()
    {
        await NumberAsync("SELECT CAST(1 AS BIGINT) FROM pg_stat_force_next_flush()");
        return await NumberAsync(
            "SELECT CAST(sum(heap_blks_hit + heap_blks_read + idx_blks_hit + idx_blks_read) AS BIGINT) FROM pg_statio_user_tables"
        );
    }

    private async Task<long> NumberAsync(string sql) =>
        (await _reader.ReadAsync(new StoreStatement(sql), row => row.GetInt64(0)))[0];
}
