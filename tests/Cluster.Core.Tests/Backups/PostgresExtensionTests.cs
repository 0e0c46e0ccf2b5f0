using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Npgsql;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

/// <summary>Restores, by a role that only owns its database, of tables that need extensions.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresExtensionTests(ITestOutputHelper output) : IDisposable
{
    private readonly PostgresServer _server = new();

    private string Target => $"{_server.ConnectionString};Database=second";

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task A_restore_creates_those_that_the_schema_has_or_uses_and_no_others()
    {
        await using var net = new TestNet(output);
        var restore = await BackUpAsync(
            net,
            """
            CREATE SCHEMA "Own Tools";
            CREATE EXTENSION pg_trgm SCHEMA actorcluster; CREATE EXTENSION pg_buffercache SCHEMA actorcluster;
            CREATE EXTENSION citext SCHEMA public; CREATE EXTENSION hstore SCHEMA public;
            CREATE EXTENSION "uuid-ossp" SCHEMA "Own Tools";
            CREATE TABLE public.foreign_table(pairs public.hstore);
            CREATE TABLE actorcluster.people(
                name text, tags public.citext[], id uuid DEFAULT "Own Tools".uuid_generate_v4());
            CREATE INDEX ON actorcluster.people USING gin(name actorcluster.gin_trgm_ops);
            INSERT INTO actorcluster.people VALUES('Ann')
            """
        );

        var (code, said) = await ToolTests.RunAsync(restore);

        Assert.True(code == 0, said);
        Assert.Contains("CREATE EXTENSION \"pg_buffercache\"", said); // It needs a superuser, but no table needs it.
        Assert.Equal("Ann", RunInTarget("SELECT name FROM actorcluster.people"));
        Assert.Equal(
            "citext pg_trgm plpgsql uuid-ossp",
            RunInTarget("SELECT string_agg(extname, ' ' ORDER BY extname) FROM pg_extension")
        );
    }

    [Fact]
    public async Task A_restore_names_what_a_superuser_must_run_and_then_succeeds()
    {
        await using var net = new TestNet(output);
        var restore = await BackUpAsync(
            net,
            """
            CREATE EXTENSION cube SCHEMA actorcluster; CREATE EXTENSION moddatetime SCHEMA actorcluster;
            CREATE TABLE actorcluster.places(spot actorcluster.cube, changed timestamp);
            CREATE TRIGGER stamp BEFORE UPDATE ON actorcluster.places
                FOR EACH ROW EXECUTE FUNCTION actorcluster.moddatetime(changed);
            INSERT INTO actorcluster.places VALUES('(3)')
            """
        );
        RunInTarget("CREATE SCHEMA actorcluster_before; CREATE EXTENSION cube SCHEMA actorcluster_before");

        var (code, said) = await ToolTests.RunAsync(restore);
        Assert.NotEqual(0, code);
        foreach (var advice in said.Split("as a superuser: ").Skip(1))
            RunInTarget(advice.Split(';')[0]);
        // Some extensions have tables, which must not be taken for restored ones.
        RunInTarget("CREATE TABLE actorcluster.units(); ALTER EXTENSION cube ADD TABLE actorcluster.units");
        RunInTarget("GRANT SELECT ON actorcluster.units TO PUBLIC");
        await ToolTests.JsonAsync(restore);

        Assert.Equal("(3)", RunInTarget("SELECT spot::text FROM actorcluster.places"));
    }

    /// <returns>The arguments that restore the backup.</returns>
    private async Task<string[]> BackUpAsync(TestNet net, string sql)
    {
        await net.Start("ann", _server.ConnectionString).ServesWithAsync();
        _server.Execute(sql);
        _server.Execute("CREATE ROLE plain LOGIN PASSWORD 'plain'");
        _server.Execute("CREATE DATABASE second OWNER plain");
        var made = await ToolTests.JsonAsync("backup", net.Folder, "--store", $"postgres:{_server.ConnectionString}");
        return ["restore", $"{made["backup"]}", "--store", $"postgres:{Target};Username=plain;Password=plain"];
    }

    private object? RunInTarget(string sql)
    {
        using var source = NpgsqlDataSource.Create(Target);
        using var command = source.CreateCommand(sql);
        return command.ExecuteScalar();
    }
}
