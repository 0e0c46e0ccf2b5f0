using System.Data.Common;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Tests.Shared;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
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
    [InlineData("actorcluster")]
    [InlineData("Shop-1")]
    public async Task Both_kinds_of_connection_find_its_tables_whatever_else_the_database_holds(string schema)
    {
        await SaveOldOrderAsync(schema);
        _server.Execute("CREATE SCHEMA IF NOT EXISTS actorcluster; CREATE TABLE actorcluster.copy (id int)");
        var app = Build(_folder, Settings, tables: akka => akka.WithTablesInSchema(schema));
        var database = app.Services.GetRequiredService<ClusterDatabase>();

        Assert.Equal("old", await SelectAsync(database.CreateConnection(), "\"Id\" FROM \"Orders\""));
        await TestApp.RunAsync(app, async () => Assert.Equal(["old"], await OrdersAsync(app.Services)));

        Assert.Equal(schema, SchemasOfOrders());
        var separate = new NpgsqlConnection($"{_server.ConnectionString};{database.DataSource.ConnectionString}");
        Assert.Equal("old", await SelectAsync(separate, "\"Id\" FROM \"Orders\""));
    }

    [Theory]
    [InlineData("", "public")]
    [InlineData(";Multiplexing=true", "public")]
    [InlineData(";Search Path=chat", "shop")]
    public async Task New_tables_go_to_the_named_schema_and_the_roles_isolation_stays(string option, string schema)
    {
        _server.Execute("ALTER ROLE CURRENT_USER SET default_transaction_isolation = 'serializable'");
        var app = Build(_folder, [Settings[0], Settings[1] + option], tables: akka => akka.WithTablesInSchema(schema));

        await TestApp.RunAsync(app, async () =>
            Assert.Equal("serializable", await SelectAsync(app, "current_setting('transaction_isolation')"))
        );

        Assert.Equal(schema, SchemasOfOrders());
    }

    [Fact]
    public async Task DataSource_does_not_guess_where_its_tables_are()
    {
        var refusal = await Assert.ThrowsAsync<ClusterStartException>(() =>
            TestApp.RunAsync(Build(_folder, Settings, tables: akka => akka), () => Task.CompletedTask)
        );

        Assert.Contains("call WithTablesInSchema(\"public\")", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Settings_that_cannot_hold_are_rejected()
    {
        Assert.Throws<ArgumentException>("schema", () => Configure(akka => akka.WithTablesInSchema("shop, public")));
        Assert.Throws<ArgumentException>("configure", () =>
            Configure(akka => akka.WithDatabasePool(pool => pool.ConnectionStringBuilder.NoResetOnClose = false))
        );

        object Configure(Func<AkkaConfigurationBuilder, AkkaConfigurationBuilder> tables) =>
            Build(_folder, Settings, tables: tables).Services.GetRequiredService<ClusterDatabase>();
    }

    [Fact]
    public async Task A_node_with_few_connections_knows_the_enum_that_another_has_created_during_its_start()
    {
        var builder = TestApp.Builder(
            _folder,
            akka =>
                akka.WithTablesInClusterSchema()
                    .WithDatabasePool(pool => pool.MapEnum<DayOfWeek>())
                    .WithDatabaseSetup((_, _) => Task.FromResult(_server.Execute(CreateEnum))),
            SettingsWithLimit(20)
        );
        builder.Services.AddSingleton<TestHost>();
        var app = builder.Build();

        await TestApp.RunAsync(app, async () =>
            Assert.Equal(DayOfWeek.Monday, await SelectAsync(app, "CAST('monday' AS day_of_week)"))
        );
    }

    [Theory]
    [InlineData("public", "actorcluster", 90)]
    [InlineData("public", "actorcluster", 20)]
    [InlineData("actorcluster", "public", 90)]
    public async Task A_wrong_schema_is_rejected_before_any_migration(string actual, string named, int limit)
    {
        await SaveOldOrderAsync(actual);
        var settings = SettingsWithLimit(limit);
        _server.Execute($"GRANT ALL ON SCHEMA {actual} TO limited");

        var refusal = await Assert.ThrowsAsync<ClusterStartException>(() =>
            TestApp.RunAsync(Build(_folder, settings, tables: akka => akka.WithTablesInSchema(named)), () =>
                Task.CompletedTask
            )
        );

        Assert.Contains($"call WithTablesInSchema(\"{actual}\")", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(actual, SchemasOfOrders());
        var confirmed = Build(_folder, settings, tables: akka =>
            akka.WithDatabasePool(pool => pool.ConnectionStringBuilder.SearchPath = named)
        );
        await TestApp.RunAsync(confirmed, async () => Assert.Empty(await OrdersAsync(confirmed.Services)));
    }

    [Fact]
    public async Task It_can_migrate_before_the_first_start_and_use_extensions_and_enums()
    {
        _server.Execute($"CREATE EXTENSION citext; {CreateEnum}");
        var app = Build(_folder, Settings, tables: akka =>
            akka.WithTablesInClusterSchema().WithDatabasePool(pool => pool.MapEnum<DayOfWeek>())
        );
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

    private static Task<object?> SelectAsync(WebApplication app, string value) =>
        SelectAsync(app.Services.GetRequiredService<ClusterDatabase>().DataSource.CreateConnection(), value);

    private static async Task<object?> SelectAsync(DbConnection unopened, string value)
    {
        await using var connection = unopened;
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = $"SELECT {value}";
        return await command.ExecuteScalarAsync();
    }

    private string[] SettingsWithLimit(int connections)
    {
        _server.Execute(
            $"CREATE ROLE limited LOGIN PASSWORD 'x' CONNECTION LIMIT {connections}; ALTER DATABASE postgres OWNER TO limited"
        );
        return [Settings[0], $"{Settings[1]};Username=limited;Password=x"];
    }

    private object? SchemasOfOrders() =>
        _server.Execute("SELECT string_agg(schemaname, ' ') FROM pg_tables WHERE tablename = 'Orders'");

    private async Task SaveOldOrderAsync(string schema)
    {
        _server.Execute($"CREATE SCHEMA IF NOT EXISTS \"{schema}\"");
        var options = new DbContextOptionsBuilder<Shop>().UseNpgsql(
            $"{_server.ConnectionString};Search Path='\"{schema}\"'"
        );
        await using var own = new Shop(options.Options);
        await own.Database.MigrateAsync("20270101000000_Orders"); // EF Core writes only if one is pending.
        await own.SaveAsync("old");
    }
}
