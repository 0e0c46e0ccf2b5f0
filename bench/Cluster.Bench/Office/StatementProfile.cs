using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Office;

/// <summary>The statements on which PostgreSQL spends its time.</summary>
internal sealed class StatementProfile
{
    private const string Costliest = """
        SELECT string_agg(line, E'\n') FROM (
            SELECT format('%6s calls %6s plans, %5s ms to plan, %5s ms to run: %s', calls, plans,
                round(total_plan_time), round(total_exec_time), left(regexp_replace(query, '\s+', ' ', 'g'), 140)) AS line
            FROM pg_stat_statements ORDER BY total_plan_time + total_exec_time DESC LIMIT 30) costliest
        """;

    private readonly PostgresServer _server;

    /// <summary>Restarts the server.</summary>
    public StatementProfile(PostgresServer server)
    {
        _server = server;
        server.Restart("shared_preload_libraries=pg_stat_statements", "pg_stat_statements.track_planning=on");
        server.Execute("CREATE EXTENSION pg_stat_statements");
    }

    public void Reset() => _server.Execute("SELECT pg_stat_statements_reset()");

    public void Print() => Console.Error.WriteLine(_server.Execute(Costliest));
}
