using System.Diagnostics;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

/// <summary>The credentials in the file of <c>Store:PostgresFile</c> are replaced while a node runs.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class PasswordFileTests(PostgresServer server, ITestOutputHelper output) : IClassFixture<PostgresServer>
{
    private readonly string _name = PostgresServer.NewSchema();

    private string SecretFile => Path.Combine(server.Folder, _name);

    [Fact]
    public async Task A_node_names_a_rejected_password_and_recovers_when_its_file_has_the_new_one()
    {
        server.Execute($"CREATE ROLE {_name} LOGIN SUPERUSER PASSWORD 'S3cr3t-1'");
        Write(_name, "S3cr3t-1");
        await using var net = new TestNet(output) { Settings = (_, options) => Bind(options) };
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("raku", "eve");

        server.Execute($"ALTER ROLE {_name} PASSWORD 'S3cr3t-2'");
        await File.WriteAllTextAsync(SecretFile, "");
        EndSessions();
        await net.NotedAsync("password authentication failed");
        Write(_name, "S3cr3t-2");

        var once = Guid.NewGuid();
        await TestNet.AnswerAsync(() => ann.Rooms.SayAsync("raku", "eve", "hello", once));
        Assert.Equal("hello", (await TestNet.AnswerAsync(() => ann.Rooms.HistoryAsync("raku")))[^1].Text);
        await new NewBackup(ann.Node.Store, new BackupDirectory(Path.Combine(net.Folder, "backups"))).MakeAsync(
            DateTimeOffset.UtcNow,
            default
        );
        Assert.Equal(1, ann.Lives);
        Assert.DoesNotContain(net.Notes, note => note.Contains("S3cr3t", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Another_user_in_the_file_is_taken_but_not_the_credentials_of_another_database()
    {
        server.Execute(
            $"CREATE ROLE {_name}_a LOGIN PASSWORD 'S3cr3t-1'; CREATE ROLE {_name}_b LOGIN PASSWORD 'S3cr3t-2'"
        );
        Write($"{_name}_a", "S3cr3t-1");
        var options = new RuntimeOptions();
        Bind(options);
        var store = StoreLocation.Resolve(options.Store);
        using var connections = store.Postgres;
        Assert.Equal(($"{_name}_a", $"{_name}_a"), await UsersAsync());

        Write($"{_name}_b", "S3cr3t-2");
        Assert.Equal(($"{_name}_b", $"{_name}_b"), await UsersAsync());

        Write($"{_name}_a", "S3cr3t-1", ";Database=elsewhere");
        Assert.Equal(($"{_name}_b", $"{_name}_b"), await UsersAsync());

        async Task<(object? OfSession, string OfPool)> UsersAsync()
        {
            const string User = "SELECT CAST(current_user AS text)";
            await using var session = await store.OpenAsync(SessionKind.ShortStatements);
            return (
                await session.ScalarAsync(User),
                (await new StoreReader(store).ReadAsync(new StoreStatement(User), row => row.GetString(0)))[0]
            );
        }
    }

    [Fact]
    public async Task A_named_pipe_is_read_only_once()
    {
        await Process.Start("mkfifo", [SecretFile]).WaitForExitAsync();
        var options = new RuntimeOptions();
        await Task.WhenAll(
            Task.Run(() => Bind(options)),
            Task.Run(() =>
            {
                using var pipe = new StreamWriter(
                    new FileStream(SecretFile, FileMode.Open, FileAccess.Write, FileShare.ReadWrite)
                );
                pipe.Write(server.ConnectionString);
            })
        );
        var store = StoreLocation.Resolve(options.Store);

        await using var session = await Task.Run(() => store.OpenAsync(SessionKind.ShortStatements))
            .WaitAsync(TimeSpan.FromSeconds(20));

        Assert.Equal("chat", await session.ScalarAsync("SELECT CAST(current_user AS text)"));
    }

    private void Bind(object options) =>
        Assert.Empty(ClusterOptionsBinder.Bind(options, [new("Cluster:Store:PostgresFile", SecretFile)]));

    private void Write(string user, string password, string more = "") =>
        File.WriteAllText(
            SecretFile,
            $"{server.ConnectionString};Search Path={_name};Username={user};Password={password}{more}\n"
        );

    private void EndSessions() =>
        server.Execute($"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = '{_name}'");
}
