using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Sample.SignIn;
using ActorCluster.Storage;

namespace ActorCluster.MultiNode.Tests.SignIn;

public sealed class FoldedNamesTests
{
    [Fact]
    public async Task Display_names_that_another_release_has_folded_are_folded_again()
    {
        using var folder = new TestFolder();
        await using var server = await SignInServer.StartAsync(folder);
        await RefreshAsync(server);
    }

    /// <summary>For either database.</summary>
    internal static async Task RefreshAsync(SignInServer server)
    {
        var store = server.Get<SampleStore>().Address;
        var table = store.Table("sample_profile");
        await using var line = new StoreConnection(store);
        var insert = $"INSERT INTO {table} VALUES(@name, 'أحمد', 'outdated', 0)";
        await line.TransactAsync(db =>
            db.RunAllAsync(
                Enumerable.Range(0, 501).Select(number => new StoreStatement(insert, ("name", $"folded{number}")))
            )
        );
        var looks = store.Table("sample_look");
        await line.TransactAsync(db =>
            db.RunAsync($"INSERT INTO {looks} VALUES('folded7', 'outdated'), ('deleted', 'outdated')")
        );

        await FoldedNames.RefreshAsync(store, default);

        Assert.Equal(
            501,
            await line.ReadAsync(db => db.CountAsync($"SELECT count(*) FROM {table} WHERE folded = 'احمد'"))
        );
        var counts = await line.ReadAsync(db =>
            db.ReadAsync(
                row => row.GetInt64(0),
                $"SELECT count(*) FROM {looks} WHERE name LIKE 'folded%' OR name = 'deleted' GROUP BY skeleton"
            )
        );
        Assert.Equal([501], counts);
    }
}
