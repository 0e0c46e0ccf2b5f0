using ActorCluster.Hosting;
using ActorCluster.Tests.Shared;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using static ActorCluster.Gateway.Tests.ClusterDatabaseTests;

namespace ActorCluster.Gateway.Tests;

/// <summary>An application that had its database before it had ActorCluster.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class ApplicationSchemaTests : IDisposable
{
    private readonly PostgresServer _server = new();
    private readonly TempFolder _folder = new();

    private string[] Settings => ["--Cluster:Store:Sqlite=", $"--Cluster:Store:Postgres={_server.ConnectionString}"];

    public void Dispose()
    {
        _server.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Its_tables_are_not_hidden_silently_and_the_remedy_brings_them_back()
    {
        await using (
            var own = new Shop(new DbContextOptionsBuilder<Shop>().UseNpgsql(_server.ConnectionString).Options)
        )
        {
            await own.Database.MigrateAsync("20270101000000_Orders"); // EF Core writes only if one is pending.
            await own.SaveAsync("old");
        }

        var refusal = await Assert.ThrowsAsync<ClusterStartException>(() =>
            TestApp.RunAsync(Build(_folder, Settings), () => Task.CompletedTask)
        );

        Assert.Contains("actorcluster.Orders hides public.Orders", refusal.Message, StringComparison.Ordinal);
        var app = Build(_folder, Settings, pool: pool => pool.ConnectionStringBuilder.SearchPath = "public");
        await TestApp.RunAsync(app, async () => Assert.Equal(["old"], await OrdersAsync(app.Services)));
    }

    [Fact]
    public async Task It_can_migrate_before_the_first_start_and_use_extensions_and_enums()
    {
        _server.Execute("CREATE EXTENSION citext; CREATE TYPE day_of_week AS ENUM ('sunday', 'monday')");
        var app = Build(_folder, Settings, pool: pool => pool.MapEnum<DayOfWeek>());
        await using (var scope = app.Services.CreateAsyncScope())
            await scope.ServiceProvider.GetRequiredService<Shop>().Database.MigrateAsync();

        await TestApp.RunAsync(app, async () =>
        {
            await using var connection = await app
                .Services.GetRequiredService<ClusterDatabase>()
                .DataSource.OpenConnectionAsync();
            await using var command = connection.CreateCommand();
            command.CommandText = "SELECT CAST('monday' AS day_of_week) WHERE CAST('Ann' AS public.citext) = 'ann'";
            Assert.Equal(DayOfWeek.Monday, await command.ExecuteScalarAsync());
        });

        Assert.Equal(0L, _server.Execute("SELECT count(*) FROM actorcluster.\"Orders\""));
    }
}
