using ActorCluster.Demo.Nodes;
using ActorCluster.Tests.Shared;
using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>PgBouncer with its default pool. Its databases "sessions" and "transactions" have those modes.</summary>
internal static class PgBouncer
{
    public static NodeProcess Start(PostgresServer server, TestFolder folder, int port)
    {
        var direct = new NpgsqlConnectionStringBuilder(server.ConnectionString);
        var target =
            $"host=127.0.0.1 port={direct.Port} dbname=postgres user={direct.Username} password={direct.Password}";
        File.WriteAllText(
            folder.At("pgbouncer.ini"),
            $"""
            [databases]
            sessions = {target} pool_mode=session
            transactions = {target} pool_mode=transaction
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = {port}
            unix_socket_dir =
            auth_type = any
            {(Environment.IsPrivilegedProcess ? "user = postgres" : "")}
            """
        );
        return NodeProcess.Start("/usr/sbin/pgbouncer", [folder.At("pgbouncer.ini")], folder.At("pgbouncer.log"));
    }
}
