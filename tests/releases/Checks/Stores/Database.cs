using System.Globalization;
using Npgsql;

namespace ActorCluster.Releases;

/// <summary>A cluster's database, for SQL behind the back of its nodes.</summary>
/// <param name="Kind"><c>sqlite</c> or <c>postgres</c>.</param>
/// <param name="Place">The file, or the connection string.</param>
internal sealed record Database(string Kind, string Place)
{
    public bool IsPostgres => Kind == "postgres";

    /// <summary>As the tool takes it.</summary>
    public string Store => $"{Kind}:{Place}";

    /// <summary>An empty one. A SQLite file will lie in that folder.</summary>
    public static async Task<Database> NewAsync(string kind, string folder) =>
        new(
            kind,
            kind == "postgres"
                ? await SharedPostgres.NewDatabaseAsync()
                : Path.Combine(Directory.CreateDirectory(folder).FullName, "cluster.db")
        );

    /// <summary>Runs a statement, and returns the number that it selects, or 0.</summary>
    public long Run(string sql)
    {
        if (!IsPostgres)
            return Convert.ToInt64(SqliteFile.Execute(Place, sql), CultureInfo.InvariantCulture);
        using var connection = new NpgsqlConnection($"{Place};Search Path=actorcluster");
        connection.Open();
        using var command = new NpgsqlCommand(sql, connection);
        return Convert.ToInt64(command.ExecuteScalar(), CultureInfo.InvariantCulture);
    }

    public async Task PackAsync(Release into)
    {
        if (IsPostgres)
        {
            await PostgresDump.WriteAsync(Place, into.At("postgres.sql.gz"));
            return;
        }

        Run("PRAGMA wal_checkpoint(TRUNCATE)");
        SqliteFile.Pack(Place, into.At("sqlite.db.gz"));
    }

    public async Task UnpackAsync(Release from)
    {
        if (IsPostgres)
            await PostgresDump.RestoreAsync(Place, from.At("postgres.sql.gz"));
        else
            SqliteFile.Unpack(from.At("sqlite.db.gz"), Place);
    }
}
