using ActorCluster.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore;

namespace Server;

/// <summary>The users' accounts, in the same database as the chat.</summary>
public sealed class Accounts(DbContextOptions<Accounts> options) : IdentityDbContext(options)
{
    public DbSet<Registration> Registration => Set<Registration>();

    public static void UseClusterDatabase(IServiceProvider services, DbContextOptionsBuilder options)
    {
        var database = services.GetRequiredService<ClusterDatabase>();
        if (database.IsPostgres)
            options.UseNpgsql(database.DataSource);
        else
            options.UseSqlite(database.DataSource.ConnectionString).AddInterceptors(new SqliteSettings());
    }

    protected override void OnModelCreating(ModelBuilder builder)
    {
        base.OnModelCreating(builder);
        builder.Entity<IdentityUser>().HasIndex(user => user.NormalizedEmail).IsUnique();
    }
}
