using System.Diagnostics;
using ActorCluster.Backups;
using ActorCluster.Cli;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

/// <summary>Every way in which Npgsql connects works for a node, the tool and backups.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class ConnectionWayTests(ManyWaysServer server, ITestOutputHelper output) : IClassFixture<ManyWaysServer>
{
    private const string Certified = "{tcp};Username=certified;SSL Mode=VerifyFull;Root Certificate={files}/root.crt";

    private string Backups => Path.Combine(server.Postgres.Folder, $"backups-{Guid.NewGuid():n}");

    [Theory]
    [InlineData("Host={socket};Port={port};{login}")]
    [InlineData("Host={socket}/.s.PGSQL.{port};{login}")]
    [InlineData("Host={abstract};Port={port};{login}")]
    [InlineData("Host={files}/absent:{port},{socket}:{port};Tcp Keepalive Time=30;{login}")]
    [InlineData("postgres://{user}@{encoded}:{port}/postgres")]
    [InlineData("postgres://{user}@/postgres?host={socket}&port={port}&sslmode=require")]
    [InlineData("postgres://{user}@localhost:{port}/postgres?host={socket}")]
    [InlineData("postgres://{user}@:{port}/postgres?host={socket}")]
    [InlineData("Host=::1;Port={port};{login}")]
    [InlineData("postgres://{user}@[::1]:{port}/postgres?sslmode=verify-full&sslrootcert={files}/root.crt")]
    [InlineData("host=::1,{socket} port={port},{port} user=chat password=only-for-tests dbname=postgres")]
    [InlineData(Certified + ";SSL Certificate={files}/client.crt;SSL Key={files}/client.key")]
    [InlineData(Certified + ";SSL Certificate={files}/client.crt;SSL Key={files}/locked.key;SSL Password=sesame")]
    [InlineData(Certified + ";SSL Certificate={files}/client.pfx;SSL Password=sesame")]
    [InlineData("{tcp};Username=filed;Passfile={files}/pgpass")]
    [InlineData(
        "{tcp};Username=deputy;Password=only-for-tests;Options=-c role=chat;SSL Mode=Require;Channel Binding=Require"
    )]
    public async Task Sessions_the_pool_and_a_backup_connect(string way)
    {
        var text = server.Fill(way);
        var store = StoreLocation.Resolve(new StoreOptions { Postgres = text });
        using var connections = store.Postgres;

        await using (var session = await store.OpenAsync(SessionKind.ShortStatements))
            Assert.Equal(1, await session.CountAsync("SELECT count(*) FROM ac_store"));
        Assert.Single(
            await new StoreReader(store).ReadAsync(new StoreStatement("SELECT id FROM ac_store"), row =>
                row.GetString(0)
            )
        );
        await ToolTests.JsonAsync(
            "backup",
            Backups,
            "--store",
            text.StartsWith("postgres:", StringComparison.Ordinal) ? text : $"postgres:{text}"
        );
    }

    [Theory]
    [InlineData("Require")]
    [InlineData("VerifyFull")]
    public void A_backup_gets_the_named_file_of_authorities_as_it_is(string mode)
    {
        using var certificates = new LibpqCertificates();

        var variables = certificates.Write(
            new(server.Fill($"{{tcp}};SSL Mode={mode};Root Certificate={{files}}/root.crt"))
        );

        Assert.Contains(("PGSSLROOTCERT", server.Fill("{files}/root.crt")), variables);
    }

    [Fact]
    public async Task A_node_serves_through_a_socket()
    {
        await using var net = new TestNet(output);
        var ann = net.Start(
            "ann",
            server.Fill($"Host={{socket}};Port={{port}};{{login}};Search Path={PostgresServer.NewSchema()}")
        );
        await ann.ServesWithAsync();

        await ann.Rooms.JoinAsync("raku", "eve");
        await ann.Rooms.SayAsync("raku", "eve", "hello");
        Assert.Equal("hello", (await ann.Rooms.HistoryAsync("raku"))[^1].Text);
    }

    [Theory]
    [InlineData("full", "postgres://{user}@127.0.0.1:{port}/DATABASE?sslmode=verify-full&sslrootcert=system")]
    [InlineData("ca", "postgres:{tcp};{login};Database=DATABASE;SSL Mode=VerifyCA")]
    public async Task A_backup_and_a_restore_trust_the_systems_authorities(string database, string way)
    {
        var backups = Backups;
        server.Postgres.Execute($"CREATE DATABASE \"{database}\"");

        await RunTrustingAsync("backup", backups, "--store", Store("postgres"));
        await RunTrustingAsync("restore", Directory.GetDirectories(backups).Single(), "--store", Store(database));

        string Store(string name) => server.Fill(way).Replace("DATABASE", name, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("postgres://{user}@127.0.0.1:{port}/postgres?sslrootcert=system", "certificate")]
    [InlineData(
        "postgres://{user}@127.0.0.1:{port}/postgres?sslmode=require&sslrootcert={files}/other.crt",
        "(sslrootcert)"
    )]
    [InlineData("postgres:{tcp};{login};SSL Mode=VerifyFull;Root Certificate={files}/other.crt", "SSL Mode=VerifyFull")]
    [InlineData("postgres:Host={files}/absent;{login}", "absent/.s.PGSQL.5432: there is no such socket")]
    [InlineData(
        "postgres:"
            + Certified
            + ";SSL Certificate={files}/client.crt;SSL Key={files}/locked.key;SSL Password=only-for-tests",
        "cannot be read: "
    )]
    [InlineData("postgres:{tcp};Username=filed;Passfile={files}/absent", "absent")]
    public async Task A_way_that_fails_gets_one_line_with_the_inner_error_and_no_password(string way, string cause)
    {
        var (code, said) = await ToolTests.RunAsync("status", "--store", server.Fill(way));

        output.WriteLine(said);
        Assert.Equal(ExitCodes.Rejected, code);
        Assert.Contains(cause, Assert.Single(said.TrimEnd().Split('\n')), StringComparison.Ordinal);
        Assert.DoesNotContain("only-for-tests", said, StringComparison.Ordinal);
    }

    /// <summary>Runs the tool in a process whose system has the test's authority.</summary>
    private async Task RunTrustingAsync(params string[] arguments)
    {
        using var tool = Process.Start(
            new ProcessStartInfo("dotnet", [typeof(StoreOption).Assembly.Location, .. arguments])
            {
                Environment = { ["SSL_CERT_FILE"] = server.Fill("{files}/root.crt") },
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var said = await Task.WhenAll(tool.StandardOutput.ReadToEndAsync(), tool.StandardError.ReadToEndAsync());
        await tool.WaitForExitAsync();
        Assert.True(tool.ExitCode == 0, string.Concat(said));
    }
}
