using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Tests.Shared;
using Microsoft.AspNetCore.Builder;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static ActorCluster.Gateway.Tests.ClusterDatabaseTests;

namespace ActorCluster.Gateway.Tests;

/// <summary>An application that had its database before it had ActorCluster.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class ApplicationSchemaTests : IDisposable
{
    private const string CreateEnum = "CREATE TYPE day_of_week AS ENUM ('sunday', 'monday')";

    private readonly PostgresServer _server = new();
    private readonly TempFolder _folder = new();

    private string[] Settings => ["--Cluster:Store:Sqlite=", $"--Cluster:Store:Postgres={_server.ConnectionString}"];

    public void Dispose()
    {
        _server.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("public")]
    [InlineData("actorcluster")] // Where CreateConnection has put them.
    public async Task Its_tables_stay_where_they_are(string schema)
    {
        await SaveOldOrderAsync(schema);

        var app = Build(_folder, Settings);
        await TestApp.RunAsync(app, async () => Assert.Equal(["old"], await OrdersAsync(app.Services)));

        Assert.Equal(schema, SchemasOfOrders());
    }

    [Theory]
    [InlineData("", false, "public")]
    [InlineData(";Multiplexing=true", false, "public")]
    [InlineData("", true, "actorcluster")]
    [InlineData(";Search Path=shop", false, "shop")]
    public async Task New_tables_go_where_the_connection_string_leads_unless_it_chooses_the_clusters_schema(
        string option,
        bool inClusterSchema,
        string schema
    )
    {
        var app = Build(_folder, [Settings[0], Settings[1] + option], inClusterSchema: inClusterSchema);

        await TestApp.RunAsync(app, async () => Assert.Empty(await OrdersAsync(app.Services)));

        Assert.Equal(schema, SchemasOfOrders());
    }

    [Fact]
    public async Task A_node_with_few_connections_knows_the_enum_that_another_has_created_during_its_start()
    {
        _server.Execute(
            "CREATE ROLE few LOGIN PASSWORD 'few' CONNECTION LIMIT 20; ALTER DATABASE postgres OWNER TO few"
        );
        var builder = TestApp.Builder(
            _folder,
            akka =>
                akka.WithTablesInClusterSchema()
                    .WithDatabasePool(pool => pool.MapEnum<DayOfWeek>())
                    .WithDatabaseSetup((_, _) => Task.FromResult(_server.Execute(CreateEnum))),
            [Settings[0], $"{Settings[1]};Username=few;Password=few"]
        );
        builder.Services.AddSingleton<TestHost>();
        var app = builder.Build();

        await TestApp.RunAsync(app, async () =>
            Assert.Equal(DayOfWeek.Monday, await SelectAsync(app, "CAST('monday' AS day_of_week)"))
        );
    }

    [Fact]
    public async Task Its_tables_are_not_hidden_silently_and_the_remedy_brings_them_back()
    {
        await SaveOldOrderAsync("public");

        var refusal = await Assert.ThrowsAsync<ClusterStartException>(() =>
            TestApp.RunAsync(Build(_folder, Settings, inClusterSchema: true), () => Task.CompletedTask)
        );

        Assert.Contains("actorcluster.Orders hides public.Orders", refusal.Message, StringComparison.Ordinal);
        var app = Build(_folder, Settings, pool: pool => pool.ConnectionStringBuilder.SearchPath = "public");
        await TestApp.RunAsync(app, async () => Assert.Equal(["old"], await OrdersAsync(app.Services)));
    }

    [Fact]
    public async Task It_can_migrate_before_the_first_start_and_use_extensions_and_enums()
    {
        _server.Execute($"CREATE EXTENSION citext; {CreateEnum}");
        var app = Build(_folder, Settings, pool: pool => pool.MapEnum<DayOfWeek>(), inClusterSchema: true);
        await using (var scope = app.Services.CreateAsyncScope())
            await scope.ServiceProvider.GetRequiredService<Shop>().Database.MigrateAsync();

        await TestApp.RunAsync(app, async () =>
            Assert.Equal(
                DayOfWeek.Monday,
                await SelectAsync(app, "CAST('monday' AS day_of_week) WHERE CAST('Ann' AS public.citext) = 'ann'")
            )
        );

        Assert.Equal(0L, _server.Execute("SELECT count(*) FROM actorcluster.\"Orders\""));
    }

    private static async Task<object?> SelectAsync(WebApplication app, string value)
    {
        await using var command = app.Services.GetRequiredService<ClusterDatabase>().DataSource.CreateCommand();
        command.CommandText = $"SELECT {value}";
        return await command.ExecuteScalarAsync();
    }

    private object? SchemasOfOrders() =>
        _server.Execute("SELECT string_agg(schemaname, ' ') FROM pg_tables WHERE tablename = 'Orders'");

    private async Task SaveOldOrderAsync(string schema)
    {
        _server.Execute($"CREATE SCHEMA IF NOT EXISTS {schema}");
        var options = new DbContextOptionsBuilder<Shop>().UseNpgsql($"{_server.ConnectionString};Search Path={schema}");
        await using var own = new Shop(options.Options);
        await own.Database.MigrateAsync("20270101000000_Orders"); // EF Core writes only if one is pending.
        await own.SaveAsync("old");
    }
}
