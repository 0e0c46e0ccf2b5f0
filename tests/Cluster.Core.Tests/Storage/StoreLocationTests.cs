using ActorCluster.Hosting;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Tests.Storage;

public sealed class StoreLocationTests
{
    private const string Server = "Host=db1;Username=chat;Password=geheim;Database=chat";

    [Fact]
    public void An_SQLite_store_is_a_file_whatever_folder_the_process_goes_to()
    {
        var store = StoreLocation.Resolve(new StoreOptions { Sqlite = "data/cluster.db" });
        Assert.Equal($"SQLite {Path.GetFullPath("data/cluster.db")}", StoreLocation.Describe(store));
    }

    [Theory]
    [InlineData(Server, "actorcluster")]
    [InlineData(Server + ";Search Path=chat_2", "chat_2")]
    public void A_PostgreSQL_store_is_a_schema_of_a_server(string text, string schema)
    {
        var store = StoreLocation.Resolve(new StoreOptions { Postgres = text });
        Assert.Equal((true, schema), (store.IsPostgres, store.Schema));
        Assert.Equal($"PostgreSQL db1, schema {schema}", StoreLocation.Describe(store));
    }

    [Fact]
    public void Of_several_servers_the_one_that_takes_writes_is_meant() =>
        Assert.Contains(
            "Target Session Attributes=read-write",
            StoreLocation.Resolve(new StoreOptions { Postgres = "Host=db1,db2;Username=chat" }).ConnectionString,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(
        "Username=chat",
        "the connection string cannot be read: it has no Host. Give Host=...;Username=...;Password=...;Database=... or postgres:"
    )]
    [InlineData(
        Server + ";Search Path=Chat Rooms",
        "Search Path must name exactly one schema; give 1 to 63 characters of a-z, 0-9 and '_', no digit first."
    )]
    [InlineData(
        Server + ";Colour=red",
        "the connection string cannot be read: it has an unknown keyword, or a value with ';' that is not in quotes. Give"
    )]
    public void A_connection_string_that_cannot_be_is_told_with_its_fix(string text, string fault) =>
        Assert.StartsWith(
            $"Cluster:Store:Postgres: {fault}",
            StoreLocation.FindError(new StoreOptions { Postgres = text }),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("postgres://chat:S3cr3t%2FPw@db:5433/rooms?sslmode=disable")]
    [InlineData("postgresql://db:5433/rooms?user=chat&password=S3cr3t/Pw&sslmode=disable&application_name=chat@node1")]
    [InlineData("host=db port=5433 user=chat password=S3cr3t/Pw dbname=rooms sslmode=disable")]
    [InlineData("host = db  port=5433 user=chat password='S3cr3t/Pw' dbname=rooms sslmode=disable")]
    public void Both_forms_of_libpq_are_read(string text)
    {
        var read = new NpgsqlConnectionStringBuilder(
            StoreLocation.Resolve(new StoreOptions { Postgres = text }).ConnectionString
        );
        Assert.Equal(
            ("chat", "S3cr3t/Pw", "rooms", SslMode.Disable),
            (read.Username, read.Password, read.Database, read.SslMode)
        );
        Assert.Equal(
            "db:5433",
            read.Host!.Contains(':', StringComparison.Ordinal) ? read.Host : $"{read.Host}:{read.Port}"
        );
    }

    [Fact]
    public void A_connection_string_of_SQLite_names_its_file_and_one_of_PostgreSQL_names_none()
    {
        Assert.Equal(
            $"SQLite {Path.GetFullPath("chat.db")}",
            StoreLocation.Describe(StoreLocation.Resolve(new StoreOptions { Sqlite = "Data Source=chat.db" }))
        );
        Assert.Equal(
            "Cluster:Store:Sqlite is a PostgreSQL connection string. Move it to Cluster:Store:Postgres.",
            StoreLocation.FindError(new StoreOptions { Sqlite = "postgres://chat:S3cr3tPw@db/chat" })
        );
    }

    [Theory]
    [InlineData("postgres://chat:S3cr3tPw@db/chat?sslmode=disable")]
    [InlineData("host=db user=chat password=S3cr3tPw dbname=chat")]
    [InlineData("Host=db;Username=chat;Password=S3cr3tPw;Database=chat")]
    public void A_mistyped_connection_string_is_read_or_refused_and_its_password_is_never_shown(string right)
    {
        const string Slips = " ;=:/@?&'\"\\%,";
        var random = new Random(21);
        for (var round = 0; round < 3_000; round++)
        {
            var at = random.Next(right.Length);
            var options = new StoreOptions
            {
                Postgres = right
                    .Remove(at, random.Next(2))
                    .Insert(at, random.Next(3) == 0 ? "" : $"{Slips[random.Next(Slips.Length)]}"),
            };
            var shown = StoreLocation.FindError(options) ?? StoreLocation.Describe(StoreLocation.Resolve(options));
            Assert.False(
                shown.Contains("S3cr3tPw", StringComparison.OrdinalIgnoreCase),
                $"{options.Postgres} gives: {shown}"
            );
        }
    }

    [Fact]
    public void No_fault_tells_the_password() =>
        Assert.DoesNotContain(
            "geheim",
            StoreLocation.FindError(new StoreOptions { Postgres = Server + ";Port=many" }),
            StringComparison.Ordinal
        );
}
