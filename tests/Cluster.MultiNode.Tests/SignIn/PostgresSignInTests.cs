using System.Net;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Accounts in a PostgreSQL database.</summary>
[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresSignInTests
{
    [Fact]
    public async Task Servers_that_start_at_once_share_accounts_in_the_schema_of_the_connection()
    {
        using var database = new PostgresServer();
        using var folder = new TestFolder();
        foreach (var schema in (string[])["actorcluster", "chat_2"])
        {
            var store = (
                "Cluster:Store:Postgres",
                database.ConnectionString + (schema == "chat_2" ? $";Search Path={schema}" : "")
            );
            var servers = await Task.WhenAll(
                Enumerable.Range(0, 3).Select(_ => SignInServer.StartAsync(folder, store))
            );
            using var browser = new Browser();
            var made = await Task.WhenAll(
                servers.Select(server => browser.OrderAsync(server, "register", "ann", "correct horse"))
            );
            Assert.Equal(
                [HttpStatusCode.OK, HttpStatusCode.Conflict, HttpStatusCode.Conflict],
                made.Select(answer => answer.Status).Order()
            );
            foreach (var server in servers)
                Assert.Equal("ann user", await browser.MeAsync(server));
            Assert.Equal(1L, database.Execute($"SELECT count(*) FROM {schema}.sample_account"));
            Assert.Single(servers.Select(server => server.Code).Distinct());
            if (schema == "chat_2")
                await AccountManagementTests.ManageAsync(servers[0]);
            if (schema == "chat_2")
                await FoldedNamesTests.RefreshAsync(servers[0]);
            foreach (var server in servers)
                await server.DisposeAsync();
        }
    }
}
