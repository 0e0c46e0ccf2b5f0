using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Search;
using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>Folds the stored display names again after each start, because other releases fold text differently.</summary>
internal sealed class FoldedNames(NodeState node) : NodeFeature
{
    private const int PageSize = 500;

    public static async Task RefreshAsync(StoreAddress store, CancellationToken stop)
    {
        var table = store.Table("sample_profile");
        var select = $"SELECT name, display_name, folded FROM {table} WHERE name > @after ORDER BY name LIMIT {PageSize}";
        var update = $"UPDATE {table} SET folded = @folded WHERE name = @name AND display_name = @shown";
        await using var line = new StoreLine(store);
        for (var after = ""; !stop.IsCancellationRequested;)
        {
            var page = await line.ReadAsync(db => db.ReadAsync(
                row => (Name: row.GetString(0), Shown: row.GetString(1), Folded: row.GetString(2)), select, ("after", after)));
            var changes = page
                .Where(row => row.Folded != TextFold.Of(row.Shown))
                .Select(row => new StoreStatement(update, ("folded", TextFold.Of(row.Shown)), ("name", row.Name), ("shown", row.Shown)))
                .ToList();
            if (changes.Count > 0) await line.TransactAsync(db => db.RunAllAsync(changes));
            if (page.Count < PageSize) return;
            after = page[^1].Name;
        }
    }

    public override void Serve(NodeContext context, MembershipAgent membership) =>
        context.WhileServing.Start(stop => RefreshAsync(node.Store, stop).WaitAsync(stop), context.Log);
}
