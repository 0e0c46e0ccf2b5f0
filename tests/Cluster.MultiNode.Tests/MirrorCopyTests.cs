using ActorCluster.Cli;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;
using Npgsql;

namespace ActorCluster.MultiNode.Tests;

/// <summary>The script by which Patroni copies the database to a standby.</summary>
[Collection(nameof(NodeProcesses))]
[Trait(Needs.Name, Needs.Postgres)]
public sealed class MirrorCopyTests
{
    [Fact]
    public async Task A_copy_outlasts_a_stall_that_would_end_a_standbys_connection_and_has_its_name_only_when_it_is_whole()
    {
        using var folder = new TestFolder();
        using var primary = new PostgresServer();
        primary.Restart("wal_sender_timeout=1s");
        string[] mirror =
        [
            "mirror",
            folder.At("mirror"),
            "--servers",
            "10.0.0.1,10.0.0.2",
            "--witness",
            "10.0.0.3",
            "--address",
            "10.0.0.9",
        ];
        Assert.Equal(0, await Tool.RunAsync(mirror, TextWriter.Null, TextWriter.Null)); // It only writes files.
        var login = new NpgsqlConnectionStringBuilder(primary.ConnectionString);

        // The copy is slowed down, so that there is time to stop the child process that receives the write-ahead log.
        var said = await Shell.RunAsync(
            $"""
            cd {folder.At("mirror/server2")}; mkdir bin
            printf '#!/bin/sh\nexec %s --max-rate=10M "$@"\n' {PostgresServer.FindPrograms()}/pg_basebackup >bin/pg_basebackup
            chmod +x bin/pg_basebackup
            PGPASSWORD='{login.Password}' sh copy.sh --scope=a --datadir="$PWD/data" \
              --connstring='host=127.0.0.1 port={primary.Port} user={login.Username}' &
            copy=$!
            for _ in $(seq 300); do receiver=$(pgrep -P "$(pgrep -P $copy -x pg_basebackup)" 2>/dev/null) && break; sleep 0.05; done
            sleep 0.3; kill -STOP "$receiver"; sleep 2.5; ls -d data*; kill -CONT "$receiver"
            wait $copy && ls -d data* data/PG_VERSION; rm -rf data data.copy
            """
        );

        Assert.Equal(["data.copy", "data", "data/PG_VERSION"], said.Split('\n'));
    }
}
