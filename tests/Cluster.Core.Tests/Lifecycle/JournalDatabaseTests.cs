using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Storage;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Persistence.Sql.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Tests.Lifecycle;

/// <summary>Which database a node uses in the application's own cluster.</summary>
public sealed class JournalDatabaseTests
{
    [Theory]
    [InlineData(
        "PostgreSQL.15",
        "Host=db1;Username=shop;Password=hunter2",
        null,
        "PostgreSQL db1, schema actorcluster"
    )]
    [InlineData(
        "PostgreSQL",
        "Server=db1;User Id=shop;Search Path=Tenant1,public",
        null,
        "PostgreSQL db1, schema actorcluster_tenant1"
    )]
    [InlineData("PostgreSQL.9.5", "Host=db1", "orders", "PostgreSQL db1, schema actorcluster_orders")]
    public void It_is_that_of_the_journal(string provider, string connection, string? schema, string expected) =>
        Assert.Equal(
            expected,
            DatabaseOf(Clustered().WithSqlPersistence(connection, provider, schemaName: schema).WithChatRooms())
        );

    [Theory]
    [InlineData("SQLite.MS", "Cache=Shared;Data Source=/srv/shop.db", "/srv/shop.db")]
    [InlineData("SQLite.Classic", "Filename=file:/srv/my%20shop.db?mode=rwc", "/srv/my shop.db")]
    public void It_is_the_file_of_the_journal(string provider, string connection, string file) =>
        It_is_that_of_the_journal(provider, connection, null, $"SQLite {Path.GetFullPath(file)}");

    [Theory]
    [InlineData("Store:Sqlite")]
    [InlineData("Sqlite")]
    public void WithClusterStore_names_another_one(string key) =>
        Assert.Equal(
            $"SQLite {Path.GetFullPath("/srv/chat.db")}",
            DatabaseOf(
                Clustered()
                    .WithSqlPersistence("Server=db1", "SqlServer.2019")
                    .WithClusterStore(ExistingClusterTests.Section((key, "/srv/chat.db")))
                    .WithChatRooms()
            )
        );

    [Theory]
    [InlineData(null, null, "is in memory, or there is none")]
    [InlineData("SqlServer.2019", "Server=db1;Password=hunter2", "is on SqlServer.2019")]
    [InlineData("SQLite.MS", "Filename=file:memdb.db;Mode=Memory;Cache=Shared", "is on SQLite in memory")]
    [InlineData("PostgreSQL.15", "Host=db1;Pasword=hunter2", "has a connection string that cannot be read")]
    public void One_that_cannot_be_used_is_rejected_in_one_line_with_the_fix(
        string? provider,
        string? connection,
        string why
    )
    {
        var akka = provider is null ? Clustered() : Clustered().WithSqlPersistence(connection!, provider);

        var rejected = Assert.Throws<ClusterStartException>(() => akka.WithChatRooms());

        Assert.StartsWith(
            $"ActorCluster needs a database, and the application's journal {why}. Call WithSql",
            rejected.Message,
            StringComparison.Ordinal
        );
        Assert.DoesNotMatch("\n|hunter2", rejected.Message);
    }

    [Fact]
    public void WithClusterStore_after_a_feature_is_rejected()
    {
        var akka = Clustered().WithSqlPersistence("Data Source=shop.db", "SQLite.MS").WithChatRooms();

        var rejected = Assert.Throws<InvalidOperationException>(() =>
            akka.WithClusterStore(ExistingClusterTests.Section())
        );

        Assert.StartsWith("WithClusterStore is called too late.", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Settings_are_checked_and_those_of_our_own_cluster_are_warned_of()
    {
        var akka = Clustered()
            .WithClusterStore(ExistingClusterTests.Section(("Store:Sqlite", "chat.db"), ("Limts:Connections", "5")));

        Assert.StartsWith(
            "Cluster:Limts is not a known setting",
            Assert.Throws<ClusterStartException>(() => akka.WithChatRooms()).Message,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "Cluster:Node:Link has no effect",
            Assert
                .Throws<ClusterStartException>(() =>
                    Clustered()
                        .WithClusterStore(
                            ExistingClusterTests.Section(("Store:Sqlite", "chat.db"), ("Node:Link", "10.0.0.1:1"))
                        )
                )
                .Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_hosts_section_is_read_beside_keys_of_the_application(bool namesStore)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration["Cluster:Secret"] = "the operator's secret";
        builder.Configuration["Cluster:Retention:JournalAge"] = "30 days";
        builder.Configuration["Cluster:Node:Name"] = "first";
        builder.Configuration["Cluster:SeedNodes:0"] = "akka.tcp://shop@10.0.0.1:4053";
        builder.Services.AddClusterServices();
        builder.Services.AddAkka("shop", akka =>
        {
            akka.WithClustering().WithSqlPersistence("Data Source=shop.db", "SQLite.MS");
            if (namesStore)
                akka.WithClusterStore(ExistingClusterTests.Section(("Sqlite", "chat.db")));
            akka.WithChatRooms();
        });
        using var host = builder.Build();

        var options = host.Services.GetRequiredService<OptionsFeature>().Options;

        Assert.Equal(
            ("the operator's secret", TimeSpan.FromDays(30), "first", namesStore ? "chat.db" : "shop.db"),
            (options.Secret, options.Retention.JournalAge, options.Node.Name, Path.GetFileName(options.Store.Sqlite))
        );
    }

    private static AkkaConfigurationBuilder Clustered() =>
        new AkkaConfigurationBuilder(new ServiceCollection(), "shop").WithClustering();

    private static string DatabaseOf(AkkaConfigurationBuilder akka) =>
        StoreLocation.Describe(ClusterNode.GetOrAdd(akka).State.Store);
}
