using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Tests.Shared;
using Microsoft.AspNetCore.Builder;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>What docs/guide.md says of a database that the node shares with EF Core.</summary>
public sealed class EntityFrameworkTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task On_SQLite_EnsureCreated_creates_nothing_once_a_node_has_run_and_migrations_work()
    {
        var app = TestApp.Builder(_folder).Build();
        await using var shop = OnSqlite();
        await TestApp.RunAsync(app, () => MigratesAsync(shop, app));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task On_PostgreSQL_it_is_the_same_and_a_message_outlasts_the_rollback_of_a_transaction()
    {
        using var server = new PostgresServer();
        var app = TestApp
            .Builder(_folder, "--Cluster:Store:Sqlite=", $"--Cluster:Store:Postgres={server.ConnectionString}")
            .Build();
        await using var shop = new Shop(
            new DbContextOptionsBuilder().UseNpgsql($"{server.ConnectionString};Pooling=false")
        );
        await TestApp.RunAsync(app, async () =>
        {
            await MigratesAsync(shop, app);

            await using (await shop.Database.BeginTransactionAsync())
            {
                await shop.OrderAsync();
                await RoomsOf(app).SayAsync("orders", "clerk", "Rolled back");
            }

            Assert.Equal(1, await shop.Orders.CountAsync());
            Assert.Equal("Rolled back", (await RoomsOf(app).HistoryAsync("orders"))[^1].Text);
        });
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task On_a_shared_SQLite_file_a_message_inside_a_transaction_names_the_cause_and_is_stored_once_after_it()
    {
        var app = TestApp.Builder(_folder).Build();
        await using var shop = OnSqlite();
        Assert.True(await shop.Database.EnsureCreatedAsync()); // Before the node's first start.
        await TestApp.RunAsync(app, async () =>
        {
            var rooms = RoomsOf(app);
            await rooms.JoinAsync("orders", "clerk");
            await using var transaction = await shop.Database.BeginTransactionAsync();
            var order = await shop.OrderAsync();

            var failure = await Assert.ThrowsAsync<ChatRoomException>(() =>
                rooms.SayAsync("orders", "clerk", "Ordered", once: order)
            );
            await transaction.CommitAsync();
            await rooms.SayAsync("orders", "clerk", "Ordered", once: order);

            Assert.Contains("commit it before this call", failure.Message);
            Assert.Single(await rooms.HistoryAsync("orders"), entry => entry.Text == "Ordered");
        });
    }

    private static IChatRooms RoomsOf(WebApplication app) => app.Services.GetRequiredService<IChatRooms>();

    private static async Task MigratesAsync(Shop shop, WebApplication app)
    {
        Assert.False(await shop.Database.EnsureCreatedAsync());
        await Assert.ThrowsAnyAsync<DbException>(() => shop.Orders.CountAsync());

        await shop.Database.MigrateAsync();
        var order = await shop.OrderAsync();
        await RoomsOf(app).JoinAsync("orders", "clerk");

        Assert.Equal(
            RoomRefusal.None,
            (await RoomsOf(app).SayAsync("orders", "clerk", "Ordered", once: order)).Refusal
        );
        Assert.Equal(order, (await shop.Orders.SingleAsync()).Id);
    }

    private Shop OnSqlite() =>
        new(new DbContextOptionsBuilder().UseSqlite($"Data Source={_folder.At("cluster.db")};Pooling=false"));

    public sealed class Order
    {
        public Guid Id { get; set; }
    }

    public sealed class Shop(DbContextOptionsBuilder options) : DbContext(options.Options)
    {
        public DbSet<Order> Orders => Set<Order>();

        public async Task<Guid> OrderAsync()
        {
            var order = Orders.Add(new Order()).Entity;
            await SaveChangesAsync();
            return order.Id;
        }
    }

    [DbContext(typeof(Shop))]
    [Migration("20250101000000_Orders")]
    public sealed class AddOrders : Migration
    {
        protected override void Up(MigrationBuilder migrationBuilder) =>
            migrationBuilder.CreateTable(
                "Orders",
                table => new { Id = table.Column<Guid>() },
                constraints: table => table.PrimaryKey("PK_Orders", row => row.Id)
            );
    }
}
