using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Tests.Controllers;

public sealed class SqliteControllerStoreTests : ControllerStoreTests
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-controller-");

    private protected override StoreAddress Store =>
        new(false, $"Data Source={Path.Combine(_folder.FullName, "store.db")};Pooling=False", "");

    public override async Task DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Remove();
    }

    private protected override MembershipTable NewPlace() => new SqliteMembershipTable(Store);

    private protected override async Task DropAsync(string sql)
    {
        await using var connection = new SqliteConnection(Store.ConnectionString);
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync();
    }
}
