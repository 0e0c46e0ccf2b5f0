using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Controllers;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresControllerStoreTests(PostgresServer server)
    : ControllerStoreTests,
        IClassFixture<PostgresServer>
{
    private readonly string _schema = PostgresServer.NewSchema();

    private protected override StoreAddress Store => new(true, server.ConnectionString, _schema);

    private protected override MembershipTable NewPlace() => new PostgresMembershipTable(Store, NodeTimes.Default);

    private protected override Task DropAsync(string sql)
    {
        server.Execute(sql);
        return Task.CompletedTask;
    }
}
