using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Server;

/// <summary>The users' accounts, in the same database as the chat.</summary>
public sealed class Accounts(DbContextOptions<Accounts> options) : IdentityDbContext(options)
{
    /// <summary>Selects SQLite or PostgreSQL from the connection string.</summary>
    public static void Use(DbContextOptionsBuilder options, string connection)
    {
        if (!connection.StartsWith("Data Source=", StringComparison.OrdinalIgnoreCase))
        {
            options.UseNpgsql(connection);
            return;
        }

        Directory.CreateDirectory(
            Path.GetDirectoryName(Path.GetFullPath(new SqliteConnectionStringBuilder(connection).DataSource))!
        );
        options.UseSqlite(connection);
    }

    /// <summary>
    /// Creates the missing account tables. EnsureCreated would do nothing once the chat's tables exist. Replace this
    /// with migrations when the model changes.
    /// </summary>
    public static void CreateTables(IServiceProvider services)
    {
        using var scope = services.CreateScope();
        var database = scope.ServiceProvider.GetRequiredService<Accounts>().Database;
        using var transaction = database.BeginTransaction();
        // Replicas start at the same time, so a lock makes them create the tables one after another.
        if (database.IsNpgsql())
            database.ExecuteSqlRaw("SELECT pg_advisory_xact_lock(1)");
        var script = database.GenerateCreateScript();
        database.ExecuteSqlRaw(
            script.Replace("CREATE TABLE ", "CREATE TABLE IF NOT EXISTS ").Replace(" INDEX ", " INDEX IF NOT EXISTS ")
        );
        transaction.Commit();
    }
}
