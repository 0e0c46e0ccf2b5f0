using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Search;
using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>Folds the stored display names again after each start, because other releases fold differently and keep no looks.</summary>
internal sealed class FoldedNames(NodeState node) : NodeFeature
{
    private const int PageSize = 500;

    public static async Task RefreshAsync(StoreAddress store, CancellationToken stop)
    {
        var table = store.Table("sample_profile");
        var looks = store.Table("sample_look");
        var select = $"""
            SELECT p.name, p.display_name, p.folded, coalesce(l.skeleton, '')
            FROM {table} p LEFT JOIN {looks} l ON l.name = p.name
            WHERE p.name > @after
            ORDER BY p.name LIMIT {PageSize}
            """;
        var update = $"UPDATE {table} SET folded = @folded WHERE name = @name AND display_name = @shown";
        await using var line = new StoreLine(store);
        var ofDeleted = $"FROM {looks} WHERE NOT EXISTS(SELECT 1 FROM {table} p WHERE p.name = sample_look.name)";
        if (await line.ReadAsync(db => db.CountAsync($"SELECT count(*) {ofDeleted}")) > 0)
            await line.TransactAsync(db => db.RunAsync($"DELETE {ofDeleted}"));
        for (var after = ""; !stop.IsCancellationRequested; )
        {
            var page = await line.ReadAsync(db =>
                db.ReadAsync(
                    row =>
                        (
                            Name: row.GetString(0),
                            Shown: row.GetString(1),
                            Folded: row.GetString(2),
                            Look: row.GetString(3)
                        ),
                    select,
                    ("after", after)
                )
            );
            var changes = page.Where(row => row.Folded != TextFold.Of(row.Shown))
                .Select(row => new StoreStatement(
                    update,
                    ("folded", TextFold.Of(row.Shown)),
                    ("name", row.Name),
                    ("shown", row.Shown)
                ))
                .Concat(
                    page.Where(row => row.Look != NameLooks.Of(row.Shown))
                        .Select(row => NameLooks.Set(store, row.Name, row.Shown))
                )
                .ToList();
            if (changes.Count > 0)
                await line.TransactAsync(db => db.RunAllAsync(changes));
            if (page.Count < PageSize)
                return;
            after = page[^1].Name;
        }
    }

    public override void Serve(NodeContext context, MembershipAgent membership) =>
        context.WhileServing.Start(stop => RefreshAsync(node.Store, stop).WaitAsync(stop), context.Log);
}
