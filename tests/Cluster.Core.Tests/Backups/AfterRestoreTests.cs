using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

public sealed class AfterRestoreTests(ITestOutputHelper output)
{
    [Fact]
    public Task Erasures_are_repeated_and_reused_numbers_are_recognized_on_SQLite() => RestoreAsync(null);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Erasures_are_repeated_and_reused_numbers_are_recognized_on_PostgreSQL()
    {
        using var server = new PostgresServer();
        await RestoreAsync(server);
    }

    private async Task RestoreAsync(PostgresServer? server)
    {
        await using var net = new TestNet(output) { With = akka => akka.WithEntities("agent", new Agents()) };
        var store = server is null ? $"sqlite:{net.Store}" : $"postgres:{server.ConnectionString}";
        var node = net.Start("ann", server?.ConnectionString);
        await node.ServesWithAsync();
        foreach (var user in (string[])["erased", "returned", "kept"])
            await node.Rooms.JoinAsync("lobby", user);
        var rooms = node.Get<ActorCluster.Commands.IChatHost>().Store;
        await rooms.SetClaimsAsync("returned", "claims");
        await EraseAsync(node, "returned");
        Assert.Empty((await rooms.ClaimsAsync("returned"))!);
        await node.Rooms.JoinAsync("lobby", "returned");
        foreach (var user in (string[])["erased", "returned", "kept"])
            await node.Rooms.SayAsync("lobby", user, $"by {user}");
        var backup = (string)
            (await ToolTests.JsonAsync("backup", $"{net.Folder}/backups", "--store", store))["backup"]!;
        await EraseAsync(node, "erased");
        var lost = await FirstEventAsync(node);
        await node.StopAsync();
        MoveAside(net, server);

        var restored = await ToolTests.JsonAsync("restore", backup, "--store", store);
        await (node = net.Start("ann", server?.ConnectionString)).ServesWithAsync();

        Assert.EndsWith("accounts: erased", (string?)restored["notes"]?[0], StringComparison.Ordinal);
        await ErasedAsync(node, "erased");
        var texts = (await node.Rooms.HistoryAsync("lobby")).Select(entry => entry.Text);
        Assert.Equal(["by returned", "by kept"], texts.Where(text => !string.IsNullOrEmpty(text)));
        var reused = await FirstEventAsync(node);
        Assert.Equal(lost.Seq, reused.Seq);
        Assert.True(reused.IsAfter(lost.Seq, lost.At));
        Assert.False(reused.IsAfter(reused.Seq, reused.At));
    }

    private static void MoveAside(TestNet net, PostgresServer? server)
    {
        if (server is not null)
        {
            server.Execute("ALTER SCHEMA actorcluster RENAME TO actorcluster_before");
            return;
        }

        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        var folder = new FileInfo(net.Store).Directory!;
        var aside = folder.CreateSubdirectory("aside");
        foreach (var file in folder.GetFiles($"{Path.GetFileName(net.Store)}*"))
            file.MoveTo(Path.Combine(aside.FullName, file.Name));
    }

    private static async Task<EntityEntry<Say>> FirstEventAsync(TestNode node)
    {
        var agents = node.Get<IEntities<Agent, Say, Say>>();
        await agents.SendAsync("a", new("hello"));
        return await agents.ListenAsync("a", after: 0).FirstAsync();
    }

    private static async Task EraseAsync(TestNode node, string user)
    {
        await node.Get<IUserData>().EraseAsync(user);
        await ErasedAsync(node, user);
    }

    private static Task ErasedAsync(TestNode node, string user) =>
        TestCluster.UntilAsync<UserErasure?>(
            $"{user} is erased",
            () => node.Get<IUserData>().FindErasureAsync(user),
            erasure => erasure is { IsDone: true }
        );
}
