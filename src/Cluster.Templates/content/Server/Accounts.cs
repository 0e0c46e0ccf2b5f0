using ActorCluster.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore;

namespace Server;

/// <summary>The users' accounts, in the same database as the chat.</summary>
public sealed class Accounts(DbContextOptions<Accounts> options) : IdentityDbContext(options)
{
    public static void UseClusterDatabase(IServiceProvider services, DbContextOptionsBuilder options)
    {
        var database = services.GetRequiredService<ClusterDatabase>();
        if (database.IsPostgres)
            options.UseNpgsql(database.CreateConnection(), contextOwnsConnection: true);
        else
            options.UseSqlite(database.CreateConnection(), contextOwnsConnection: true);
    }

    /// <summary>Creates the missing tables. EnsureCreated would do nothing, because the chat's tables exist.</summary>
    public static async Task CreateTablesAsync(IServiceProvider services, CancellationToken cancel)
    {
        var accounts = services.GetRequiredService<Accounts>();
        var script = accounts.Database.GenerateCreateScript();
        await accounts.Database.ExecuteSqlRawAsync(
            script.Replace("CREATE TABLE ", "CREATE TABLE IF NOT EXISTS ").Replace(" INDEX ", " INDEX IF NOT EXISTS "),
            cancel
        );
        await accounts.Users.FindAsync([""], cancel); // Stops the start if the table lacks a column of the model.
    }

    protected override void OnModelCreating(ModelBuilder builder)
    {
        base.OnModelCreating(builder);
        builder.Entity<IdentityUser>().HasIndex(user => user.NormalizedEmail).IsUnique();
    }
}
