using ActorCluster.ChatRooms;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Effects;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using AgentClient = ActorCluster.Entities.IEntities<
    ActorCluster.Tests.Effects.Agent,
    ActorCluster.Tests.Effects.Say,
    ActorCluster.Tests.Effects.Say
>;

namespace ActorCluster.Tests.Modules;

public sealed class SqliteWithoutCoreTests() : WithoutCoreTests(null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresWithoutCoreTests(PostgresWriterTests.Server server)
    : WithoutCoreTests(server.Postgres),
        IClassFixture<PostgresWriterTests.Server>;

/// <summary>Nodes with only the modules of ActorCluster.Entities. tests/packages runs one without the other assemblies.</summary>
public abstract class WithoutCoreTests(PostgresServer? server) : IAsyncLifetime
{
    private static readonly ModuleList s_entities = new(typeof(ModuleList).Assembly);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-test-");
    private readonly List<IHost> _hosts = [];

    private string Database => field ??= NewDatabase("cluster");

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        while (_hosts is [.., var last])
            await StopAsync(last);
        Microsoft.Data.Sqlite.SqliteConnection.ClearAllPools();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Entities_effects_and_jobs_run_on_few_tables()
    {
        var ann = await StartAsync("ann", s_entities);
        var bob = await StartAsync("bob", s_entities);

        for (var i = 0; i < 8; i++)
            await AgentsOf(i % 2 == 0 ? ann : bob).SendAsync($"a{i}", new("", $"agent b {i}", $"job shout {i}"));

        await TestCluster.UntilAsync<int>(
            "b has heard all",
            async () => (await AgentsOf(bob).GetAsync("b")).State.Heard.Count(),
            heard => heard == 8
        );
        await TestCluster.UntilAsync<long>(
            "the jobs are done",
            () => CountAsync(ann, "ac_job", "state = 'Done'"),
            done => done == 8
        );
        var store = ann.Services.GetRequiredService<NodeState>();
        Assert.InRange(
            (await store.AdminConnection.ReadAsync(db => Migrations.TablesAsync(db, store.Store))).Count,
            20,
            35
        );
    }

    [Fact]
    public async Task Core_joins_later_and_its_erasure_does_not_wait_for_a_node_without_it()
    {
        var ann = await StartAsync("ann", s_entities);
        await AgentsOf(ann).SendAsync("a", new("before"));

        var bob = await StartAsync("bob", ModuleList.Installed, akka => akka.WithChatRooms("chat"));
        var rooms = bob.Services.GetRequiredService<IChatRooms>();
        await rooms.JoinAsync("lobby", "eve");
        await rooms.SayAsync("lobby", "eve", "a secret");
        await AgentsOf(ann).SendAsync("a", new("after", "room lobby hello"));
        await TestCluster.UntilAsync<long>(
            "the effect is posted",
            () => CountAsync(ann, "ac_effect"),
            waiting => waiting == 0
        );
        await bob.Services.GetRequiredService<IUserData>().EraseAsync("eve").WaitAsync(TestCluster.DefaultTimeout);

        Assert.Equal(["before", "after"], (await AgentsOf(bob).GetAsync("a")).State.Heard);
        Assert.Equal(
            ["hello"],
            (await rooms.HistoryAsync("lobby")).Select(entry => entry.Text).Where(text => text?.Length > 0)
        );
    }

    [Fact]
    public async Task The_backups_are_watched_by_a_node_with_Core_though_another_is_older()
    {
        var ann = await StartAsync("ann", s_entities);
        Assert.True(Watches(ann));

        var bob = await StartAsync("bob", ModuleList.Installed);

        await TestCluster.UntilAsync("bob alone watches", () => Watches(bob) && !Watches(ann));

        static bool Watches(IHost node) =>
            node.Services.GetRequiredService<ClusterNode>().Get<ConditionsFeature>().RunsHere();
    }

    [Fact]
    public async Task A_message_to_a_room_is_stuck_with_the_missing_call()
    {
        var ann = await StartAsync("ann", s_entities);

        await AgentsOf(ann).SendAsync("a", new("", "room lobby hello"));

        await TestCluster.UntilAsync<long>(
            "its cause is stored",
            () => CountAsync(ann, "ac_effect", "cause LIKE '%ActorCluster.Core%WithChatRooms()%'"),
            stuck => stuck == 1
        );
    }

    [Fact]
    public async Task A_setting_of_Core_is_rejected_with_its_package()
    {
        var rejected = await Assert.ThrowsAsync<ClusterStartException>(() =>
            StartAsync("ann", s_entities, setting: "Backup:Folder")
        );

        Assert.Matches(
            "^Cluster:Backup is not a known setting.*need the package ActorCluster.Core.$",
            rejected.Message
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_backup_covers_all_rows_and_restores(bool hadRooms)
    {
        if (hadRooms)
        {
            var before = await StartAsync("ann", ModuleList.Installed, akka => akka.WithChatRooms());
            await before.Services.GetRequiredService<IChatRooms>().JoinAsync("lobby", "eve");
            await StopAsync(before);
        }

        var ann = await StartAsync("ann", s_entities);
        await AgentsOf(ann).SendAsync("a", new("kept"));
        var folder = Path.Combine(_folder.FullName, "backups");
        var restored = NewDatabase("restored");

        foreach (
            var words in (string[][])
                [
                    ["backup", folder],
                    ["check"],
                    ["status"],
                    ["settings", "set", "Cluster:Affinity", "user"],
                ]
        )
            await SucceedsAsync([.. words, "--store", ForTool(Database)]);
        await StopAsync(ann);
        await SucceedsAsync("restore", Directory.GetDirectories(folder, "2*").Single(), "--store", ForTool(restored));

        var bob = await StartAsync("bob", ModuleList.Installed, akka => akka.WithChatRooms(), restored);
        Assert.Equal(["kept"], (await AgentsOf(bob).GetAsync("a")).State.Heard);
        Assert.Equal(hadRooms, await bob.Services.GetRequiredService<IChatRooms>().IsMemberAsync("lobby", "eve"));
    }

    private static AgentClient AgentsOf(IHost node) => node.Services.GetRequiredService<AgentClient>();

    private static Task<long> CountAsync(IHost node, string table, string condition = "1 = 1")
    {
        var state = node.Services.GetRequiredService<NodeState>();
        return state.AdminConnection.ReadAsync(db =>
            db.CountAsync($"SELECT count(*) FROM {state.Store.Table(table)} WHERE {condition}")
        );
    }

    private static async Task SucceedsAsync(params string[] words)
    {
        var (code, said) = await ToolTests.RunAsync(words);
        Assert.True(code == 0 && !said.Contains("not in the audit log", StringComparison.Ordinal), said);
    }

    private string NewDatabase(string name)
    {
        if (server is null)
            return Path.Combine(_folder.FullName, $"{name}.db");
        var database = PostgresServer.NewSchema();
        server.Execute($"CREATE DATABASE {database}");
        return $"{server.ConnectionString};Database={database}";
    }

    private string ForTool(string database) => $"{(server is null ? "sqlite" : "postgres")}:{database}";

    private async Task<IHost> StartAsync(
        string name,
        ModuleList modules,
        Action<AkkaConfigurationBuilder>? with = null,
        string? database = null,
        string? setting = null
    )
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.ClearProviders();
        builder.Configuration.AddInMemoryCollection(
            new Dictionary<string, string?>
            {
                ["Cluster:Secret"] = "a secret of the tests",
                ["Cluster:Data"] = Path.Combine(_folder.FullName, "data"),
                ["Cluster:Limits:AskTimeout"] = "60s",
                ["Cluster:Node:Name"] = name,
                ["Cluster:Node:Link"] = $"127.0.0.1:{TestPorts.Next()}",
                ["Cluster:Node:Roles"] = modules.HasCore ? "chat" : "",
                [$"Cluster:Store:{(server is null ? "Sqlite" : "Postgres")}"] = database ?? Database,
                [$"Cluster:{setting ?? "Description"}"] = "anything",
            }
        );
        builder.Services.AddClusterServices();
        builder.Services.AddAkka("test", akka =>
        {
            akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), options => options.Modules = modules)
                .WithEntities("agent", new Agents())
                .WithJob<Shout>("shout");
            with?.Invoke(akka);
        });
        var host = builder.Build();
        await host.StartAsync();
        _hosts.Add(host);
        return host;
    }

    private async Task StopAsync(IHost host)
    {
        _hosts.Remove(host);
        await host.StopAsync();
        host.Dispose();
    }
}
