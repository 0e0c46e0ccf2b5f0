using System.Globalization;
using System.Net;
using System.Net.Sockets;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;
using Microsoft.Data.Sqlite;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// Nodes that must not start: each says in one line what is wrong and what would do, and exits with 64.
/// </summary>
public sealed class RefusedStartTests
{
    private const int Refused = 64;

    [Fact]
    public async Task All_faults_of_the_configuration_are_told_at_once()
    {
        await using var cluster = new SampleCluster(0);
        await RefusesAsync(
            cluster.Add(
                "node 1",
                "--Cluster:Colour",
                "red",
                "--Cluster:Limits:Connections",
                "many",
                "--Cluster:Limits:AskTimeout",
                "00:00:00",
                "--Cluster:Node:Capacity",
                "500",
                "--Cluster:OnDown",
                "2",
                "--Cluster:Node:Link",
                "nowhere",
                "--Cluster:Data",
                "",
                "--Cluster:Store:Sqlite",
                ""
            ),
            "Cluster:Colour is not a known setting; Cluster has Affinity, Backup, Checkers, Controllers, Data,",
            "Cluster:Limits:Connections is 'many'; give a whole number.",
            "Cluster:Limits:AskTimeout is 00:00:00; give 10 ms to 5 min.",
            "Cluster:Node:Capacity is 500; give 0.01 to 100.",
            "Cluster:Node:Name is 'node 1'; give 1 to 64 letters",
            "Cluster:OnDown is '2'; give Rejoin or Exit.",
            "Cluster:Node:Link is 'nowhere'; give host:port",
            "Cluster:Data is empty; give a folder on a local file system",
            "Cluster:Store is empty; set Cluster:Store:Sqlite to the path of the SQLite file that all nodes of one machine share, or Cluster:Store:Postgres to the connection string"
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Processes)]
    public async Task A_port_in_use()
    {
        await using var cluster = new SampleCluster(0);
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var address = string.Create(
            CultureInfo.InvariantCulture,
            $"127.0.0.1:{((IPEndPoint)taken.LocalEndpoint).Port}"
        );
        await RefusesAsync(cluster.Add("node1", "--Cluster:Node:Link", address), $"Cluster:Node:Link is '{address}', ");
        await RefusesAsync(cluster.Add("node1", "--urls", $"http://{address}"), $"http://{address}");
    }

    [Fact]
    [Trait(Needs.Name, Needs.Processes)]
    public async Task A_certificate_that_cannot_be_used()
    {
        await using var cluster = new SampleCluster(0);
        var (letter, nowhere) = (cluster.Folder.At("letter.pem"), cluster.Folder.At("nowhere.pem"));
        await File.WriteAllTextAsync(letter, "This is a letter, not a certificate.");
        foreach (var path in new[] { letter, nowhere })
            await RefusesAsync(
                cluster.Add(
                    "node1",
                    "--urls",
                    "https://127.0.0.1:0",
                    "--Kestrel:Certificates:Default:Path",
                    path,
                    "--Kestrel:Certificates:Default:KeyPath",
                    path
                ),
                "such as those in Kestrel:Certificates."
            );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Processes)]
    public async Task A_data_folder_that_cannot_be_written()
    {
        await using var cluster = new SampleCluster(0);
        await File.WriteAllTextAsync(cluster.Folder.At("file"), "");
        var data = cluster.Folder.At("file", "data");
        await RefusesAsync(
            cluster.Add("node1", "--Cluster:Data", data, "--Cluster:Secret", ""),
            $"Cluster:Data is '{data}', but "
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_store_that_cannot_be_used()
    {
        await using var cluster = new SampleCluster(0);
        var (letter, newer, nowhere) = (
            cluster.Folder.At("letter.db"),
            cluster.Folder.At("newer.db"),
            cluster.Folder.At("letter.db", "cluster.db")
        );
        await File.WriteAllTextAsync(
            letter,
            string.Join('\n', Enumerable.Repeat("This is a letter, not a database.", 500))
        );
        await RefusesAsync(
            cluster.Add("node1", "--Cluster:Store:Sqlite", letter),
            $"{letter} is not an SQLite database. Move that file away, or name another one."
        );
        await RefusesAsync(cluster.Add("node1", "--Cluster:Store:Sqlite", nowhere), $"{nowhere} cannot be");

        var first = cluster.Add("node1", "--Cluster:Store:Sqlite", newer);
        await first.StartAsync();
        await first.ReadyAsync();
        Assert.Equal(0, await first.StopAsync());
        Change(newer, "UPDATE ac_cluster SET schema_version = 99");
        await RefusesAsync(
            cluster.Add("node1", "--Cluster:Store:Sqlite", newer),
            $"{newer} has schema version 99; this build knows up to "
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task A_database_server_that_does_not_let_the_node_in()
    {
        using var server = new PostgresServer();
        server.Execute(
            "CREATE ROLE guest LOGIN PASSWORD 'guest-of-tests'; REVOKE CREATE ON DATABASE postgres FROM PUBLIC"
        );
        await using var cluster = new SampleCluster(0, postgres: server.ConnectionString);
        await RefusesAsync(
            cluster.Add("node1", "--Cluster:Store:Postgres", $"{server.ConnectionString};Password=forgotten"),
            "pg_hba.conf, or correct Username and Password in Cluster:Store:Postgres."
        );
        await RefusesAsync(
            cluster.Add(
                "node1",
                "--Cluster:Store:Postgres",
                $"{server.ConnectionString};Username=guest;Password=guest-of-tests"
            ),
            "Let the user of Cluster:Store:Postgres create and write to tables there"
        );
        await RefusesAsync(
            cluster.Add("node1", "--Cluster:Store:Postgres", $"{server.ConnectionString};Database=nowhere"),
            "\"nowhere\" does not exist"
        );
        await RefusesAsync(
            cluster.Add("node1", "--Cluster:Store:Postgres", "Database=chat"),
            "Cluster:Store:Postgres: the connection string cannot be read: it has no Host. Give Host="
        );
    }

    /// <summary>Newcomers that a living cluster refuses, and that leave no trace in it.</summary>
    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_newcomer_that_does_not_belong()
    {
        await using var cluster = new SampleCluster(2);
        await cluster.StartAsync();
        await using var talk = await Talk.BeginAsync(cluster, 4);

        await RefusesAsync(
            cluster.Add("node1"),
            "Cluster:Node:Name is 'node1', the name of a node that is running at "
        );
        await RefusesAsync(
            cluster.Add("stranger", "--Cluster:Secret", "not the secret at all"),
            "Cluster:Secret of this node differs from that of the running node node1. Give all nodes of a cluster the same secret."
        );

        await talk.GoesOnAsync("beside the refused newcomers", TimeSpan.FromSeconds(10), 20);
        Assert.Equal("node1 node2", await cluster[0].MembersUpAsync());
        await talk.EndAsync();
        Assert.Equal("", await cluster.StopAsync());
        Assert.Equal("", talk.Judge(cluster.Store));
    }

    private static async Task RefusesAsync(SampleNode node, params string[] lines)
    {
        await node.StartAsync();
        var code = await node.ExitAsync(SampleNode.StartLimit);
        Assert.True(code == Refused, $"{node.Name} exited with {code} instead of {Refused}: {node.Log}");
        foreach (var line in lines)
            Assert.True(
                node.Lines.Count(l => l.Contains(line, StringComparison.Ordinal)) == 1,
                $"Expected once: {line}\nFound: {node.Log}"
            );
        // Each is a line; a stack trace is for those who wrote this, not for those who run it.
        Assert.True(
            node.Lines.Count(l => !l.Contains(" info: ", StringComparison.Ordinal)) == lines.Length,
            $"Expected nothing but {lines.Length} lines.\nFound: {node.Log}"
        );
    }

    private static void Change(string store, string sql)
    {
        using var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = store, Pooling = false }.ConnectionString
        );
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }
}
