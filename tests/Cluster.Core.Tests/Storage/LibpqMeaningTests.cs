using ActorCluster.Hosting;
using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Tests.Storage;

/// <summary>A connection string in libpq's format means what it means to <c>psql</c>.</summary>
public sealed class LibpqMeaningTests
{
    private static readonly string s_file = typeof(LibpqMeaningTests).Assembly.Location.Replace('\\', '/');

    [Theory]
    [InlineData("host=db sslmode=require sslrootcert='FILE'", SslMode.VerifyCA, false)]
    [InlineData("host=db sslmode=verify-full sslrootcert='FILE'", SslMode.VerifyFull, false)]
    [InlineData("host=db sslmode=require sslrootcert=absent.crt", SslMode.Require, true)]
    [InlineData("host=db sslmode=require sslrootcert=system", SslMode.Require, true)]
    [InlineData("host=db sslrootcert='FILE'", SslMode.Prefer, true)]
    [InlineData("Host=db;SSL Mode=Require;Root Certificate=FILE", SslMode.Require, true)]
    [InlineData("Host=db;SSL Mode=Require", SslMode.Require, false)]
    public void A_root_certificate_verifies_the_server_or_is_rejected(string text, SslMode mode, bool isRejected)
    {
        var store = new StoreOptions { Postgres = text.Replace("FILE", s_file, StringComparison.Ordinal) };

        Assert.Equal(mode, PostgresConnectionString.Parse(store.Postgres).SslMode);
        Assert.Equal(
            isRejected,
            store.Validate().Any(line => line.Contains("root certificate", StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("hostaddr=192.0.2.7 host=db", "192.0.2.7")]
    [InlineData("host=db hostaddr=192.0.2.7", "192.0.2.7")]
    [InlineData("host=db hostaddr=192.0.2.7 sslmode=verify-full", "db")]
    public void The_address_is_used_unless_the_name_must_be_verified(string text, string host) =>
        Assert.Equal(host, PostgresConnectionString.Parse(text).Host);

    [Fact]
    public void No_host_is_dropped_for_lack_of_a_port() =>
        Assert.Contains(
            "one for each host",
            StoreLocation.FindError(new() { Postgres = "host=a,b,c port=1,2" }),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("keepalives=1 client_encoding=UTF8 host=db", "Host=db")]
    [InlineData(" postgres://db?ssl=true", "Host=db;SSL Mode=Require")]
    [InlineData(" host=db require_auth=scram-sha-256", "Host=db;Require Auth=ScramSHA256")]
    [InlineData("password='a;b' host=db", "Password=\"a;b\";Host=db")]
    public void A_string_that_psql_takes_is_taken(string text, string meant) =>
        Assert.Equal(meant, PostgresConnectionString.Parse(text).ConnectionString);
}
