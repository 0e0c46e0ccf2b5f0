using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

/// <summary>Databases that can never do what is asked: the node says so, and does not advise a retry.</summary>
public sealed class UnfitDatabaseTests(ITestOutputHelper output)
{
    private const string Latin1 = "CREATE DATABASE narrow ENCODING 'LATIN1' TEMPLATE template0";

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task A_new_database_that_cannot_hold_every_name_is_refused()
    {
        using var server = new PostgresServer();
        server.Execute(Latin1);
        await using var net = new TestNet(output);

        Assert.Equal(
            ExitCodes.Rejected,
            await net.Start("ann", $"{server.ConnectionString};Database=narrow")
                .Ended.WaitAsync(TimeSpan.FromSeconds(30))
        );
        await net.NotedAsync("has the encoding LATIN1");
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task One_that_is_in_use_opens_with_a_warning_and_rejects_such_a_name_for_good()
    {
        using var server = new PostgresServer();
        server.Execute(Latin1);
        await using var net = new TestNet(output);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await ann.StopAsync();
        server.Copy("narrow");

        ann = net.Start("ann", $"{server.ConnectionString};Database=narrow");
        await ann.ServesWithAsync();

        var refused = await Assert.ThrowsAsync<ChatRoomException>(() => ann.Rooms.JoinAsync("会議", "eve"));
        Assert.False(refused.IsTransient, refused.Message);
        Assert.Contains("encoding", refused.Message, StringComparison.Ordinal);
        Assert.Equal(1, (await ann.Rooms.JoinAsync("café", "eve")).Seq);
        Assert.Contains(ann.Status.Findings, finding =>
            !finding.IsFault && finding.Text.Contains("not UTF8", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_damaged_page_is_found_by_check_and_by_the_node_that_reads_it()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await ann.Rooms.JoinAsync("raku", "eve");
        for (var i = 0; i < 60; i++)
            await ann.Rooms.SayAsync("raku", "eve", $"line {i} {new string('x', 500)}");
        await ann.StopAsync();
        var file = Path.Combine(net.Folder, "damaged.db");
        new TestStore(ann.Node.Store).Execute($"VACUUM INTO '{file}'");
        var bytes = await File.ReadAllBytesAsync(file);
        bytes.AsSpan(bytes.AsSpan().IndexOf("line 30 "u8) / 4_096 * 4_096, 4_096).Clear();
        await File.WriteAllBytesAsync(file, bytes);

        var (code, said) = await ToolTests.RunAsync("check", "--store", file);
        Assert.Equal(1, code);
        Assert.Contains("The database is damaged", said, StringComparison.Ordinal);

        ann = net.Start("ann", file);
        await ann.ServesWithAsync();
        var refused = await Assert.ThrowsAsync<ChatRoomException>(() => ann.Rooms.HistoryAsync("raku"));
        Assert.False(refused.IsTransient, refused.Message);
        await TestCluster.UntilAsync(
            "a finding",
            () => ann.Status.Findings.Select(finding => finding.Kind),
            kinds => kinds.Contains("damaged")
        );
    }

    [Fact]
    public void The_SQLite_that_is_shipped_is_free_of_the_WAL_reset_bug()
    {
        using var store = new TestStore();
        Assert.True(Version.Parse((string)store.Execute("SELECT sqlite_version()")!) >= new Version(3, 51, 3));
    }
}
