using System.Diagnostics;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Tests.Membership;

public sealed class SqliteMembershipTableTests : MembershipTableTests
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-meeting-");

    private protected override StoreAddress Store =>
        new(false, $"Data Source={Path.Combine(_folder.FullName, "store.db")}", "");

    public override async Task DisposeAsync()
    {
        await base.DisposeAsync();
        using (var connection = new SqliteConnection(Store.ConnectionString))
            SqliteConnection.ClearPool(connection);
        _folder.Remove();
    }

    [Fact]
    public async Task The_rows_of_the_last_hundred_that_ended_are_kept()
    {
        await PrepareAsync();
        for (var i = 0; i < 105; i++)
        {
            var incarnation = await RegisterAsync($"node{i}");
            await incarnation.Table.LeaveAsync("it left");
            await incarnation.Table.DisposeAsync();
        }
        var last = await RegisterAsync("last");
        Assert.Equal(101, (await last.Table.HeartbeatAsync()).Incarnations.Length);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_paused_writer_blocks_decisions_but_no_heartbeat()
    {
        var (ann, bob, _) = await ThreeAsync();
        await using var frozen = new SqliteConnection(Store.ConnectionString);
        await frozen.OpenAsync();
        await using (await frozen.BeginTransactionAsync())
        {
            var row = await SeenAsync(ann, bob);
            await bob.Table.HeartbeatAsync();
            Assert.NotEqual(row.Heartbeat, (await SeenAsync(ann, bob)).Heartbeat);
            var since = Stopwatch.StartNew();
            await Assert.ThrowsAsync<StoreUnavailableException>(() => ann.Table.DownAsync(row, DownReason.Partitioned));
            Assert.True(
                since.Elapsed < PeerMonitor.GapMax,
                $"It took {since.Elapsed}, in which this node did not pulse."
            );
        }
        Assert.True(await ann.Table.DownAsync(await SeenAsync(ann, bob), DownReason.Partitioned));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task Busy_writers_hold_up_no_decision()
    {
        var (ann, _, _) = await ThreeAsync();
        foreach (var statement in JournalSchema.Statements(Store))
            Execute(statement);
        using var enough = new CancellationTokenSource();
        using IStoreWriter one = new SqliteWriter(Store),
            other = new SqliteWriter(Store);
        var written = new long[16];
        var writing = Task.WhenAll(
            Enumerable.Range(0, written.Length).Select(i => WriteAsync(i % 2 == 0 ? one : other, i))
        );

        // Counted in commits: a slow disk or a busy processor holds up writers and decisions alike.
        List<long> overtaken = [];
        for (var i = 0; i < 20; i++)
        {
            var before = Volatile.Read(ref written[0]) + 2;
            await TestCluster.UntilAsync(
                "the writers are busy",
                () => Volatile.Read(ref written[0]),
                count => count >= before
            );
            before = Volatile.Read(ref written[0]);
            await ann.Table.DownPartitionedAsync([]);
            overtaken.Add(Volatile.Read(ref written[0]) - before);
        }
        await enough.CancelAsync();
        await writing;
        Assert.True(
            overtaken.Average() < 8,
            $"One room committed so many times during each decision: {string.Join(' ', overtaken)}."
        );

        async Task WriteAsync(IStoreWriter writer, int room)
        {
            for (; !enough.IsCancellationRequested; written[room]++)
                await writer.WriteAsync(
                    new EventsWork(
                        $"room-{room}",
                        [new JournalEntry(written[room] + 1, 1, "m", new byte[200])],
                        requiresPredecessor: true,
                        default
                    )
                );
        }
    }

    private void Execute(string sql)
    {
        using var connection = new SqliteConnection(Store.ConnectionString);
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    private protected override MembershipTable NewPlace() => new SqliteMembershipTable(Store);

    private protected override async Task KillAsync(MembershipTable table)
    {
        var before = Directory.GetFiles(SqliteMembershipTable.FolderOf(Store));
        await table.DisposeAsync();
        foreach (var file in before.Where(f => !File.Exists(f)))
            await File.WriteAllBytesAsync(file, new byte[8]); // Nobody cleans up after it.
    }
}
