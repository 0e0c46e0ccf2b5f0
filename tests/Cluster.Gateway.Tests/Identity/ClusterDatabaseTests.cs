using System.Transactions;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Tests.Shared;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class SqliteClusterDatabaseTests() : ClusterDatabaseTests([]);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresClusterDatabaseTests(PostgresServer server)
    : ClusterDatabaseTests([
        "--Cluster:Store:Sqlite=",
        $"--Cluster:Store:Postgres={server.ConnectionString};Search Path={PostgresServer.NewSchema()}",
    ]),
        IClassFixture<PostgresServer>
{
    [Fact]
    public Task A_TransactionScope_decides_on_the_applications_rows_but_not_on_the_nodes() =>
        RunAsync("scoped", async services =>
        {
            var rooms = services.GetRequiredService<IChatRooms>();
            foreach (var order in (string[])["abandoned", "completed"])
            {
                using var transaction = new TransactionScope(TransactionScopeAsyncFlowOption.Enabled);
                await using var scope = services.CreateAsyncScope();
                await scope.ServiceProvider.GetRequiredService<Shop>().SaveAsync(order);
                await rooms.JoinAsync("orders", order);
                if (order == "completed")
                    transaction.Complete();
            }

            Assert.Equal(["completed"], await OrdersAsync(services));
            Assert.Equal(["abandoned", "completed"], await rooms.MembersAsync("orders"));
        });
}

/// <summary>EF Core on the node's database, in each of its registrations.</summary>
public abstract class ClusterDatabaseTests(string[] settings)
{
    [Theory]
    [InlineData("scoped")]
    [InlineData("pool")]
    [InlineData("factory")]
    public Task Each_context_has_a_connection_of_its_own(string registration) =>
        RunAsync(registration, async services =>
        {
            await using var one = services.CreateAsyncScope();
            await using var other = services.CreateAsyncScope();
            var first = one.ServiceProvider.GetRequiredService<Shop>();
            var second = other.ServiceProvider.GetRequiredService<Shop>();
            Assert.NotSame(first.Database.GetDbConnection(), second.Database.GetDbConnection());

            await using (await first.Database.BeginTransactionAsync())
                await first.SaveAsync("rolled back");
            await second.SaveAsync("saved");

            Assert.Equal(["saved"], await OrdersAsync(services));
        });

    internal static async Task<List<string>> OrdersAsync(IServiceProvider services)
    {
        await using var scope = services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<Shop>().Orders.Select(order => order.Id).ToListAsync();
    }

    protected async Task RunAsync(string registration, Func<IServiceProvider, Task> test)
    {
        using var folder = new TempFolder();
        var app = Build(folder, settings, registration);
        await TestApp.RunAsync(app, () => test(app.Services));
    }

    internal static WebApplication Build(
        TempFolder folder,
        string[] settings,
        string registration = "scoped",
        Func<AkkaConfigurationBuilder, AkkaConfigurationBuilder>? tables = null
    )
    {
        var builder = TestApp.Builder(
            folder,
            akka =>
                (tables is null ? akka.WithTablesInClusterSchema() : tables(akka)).WithDatabaseSetup(
                    (services, cancel) => services.GetRequiredService<Shop>().Database.MigrateAsync(cancel)
                ),
            settings
        );
        _ = registration switch
        {
            "pool" => builder.Services.AddDbContextPool<Shop>(UseClusterDatabase),
            "factory" => builder.Services.AddDbContextFactory<Shop>(UseClusterDatabase),
            _ => builder.Services.AddDbContext<Shop>(UseClusterDatabase),
        };
        builder.Services.AddSingleton<TestHost>();
        return builder.Build();
    }

    private static void UseClusterDatabase(IServiceProvider services, DbContextOptionsBuilder options)
    {
        var database = services.GetRequiredService<ClusterDatabase>();
        if (database.IsPostgres)
            options.UseNpgsql(database.DataSource);
        else
            options.UseSqlite(database.DataSource.ConnectionString);
    }

    public sealed record Order(string Id);

    public sealed class Shop(DbContextOptions<Shop> options) : DbContext(options)
    {
        public DbSet<Order> Orders => Set<Order>();

        public Task SaveAsync(string order)
        {
            Orders.Add(new(order));
            return SaveChangesAsync();
        }
    }

    [DbContext(typeof(Shop))]
    [Migration("20270101000000_Orders")]
    public sealed class CreateOrders : Migration
    {
        protected override void Up(MigrationBuilder migrationBuilder) =>
            migrationBuilder.Sql("""CREATE TABLE "Orders"("Id" TEXT PRIMARY KEY)""");
    }

    [DbContext(typeof(Shop))]
    [Migration("20270102000000_Notes")]
    public sealed class AddNotes : Migration
    {
        protected override void Up(MigrationBuilder migrationBuilder) =>
            migrationBuilder.Sql("""ALTER TABLE "Orders" ADD "Note" TEXT""");
    }
}
