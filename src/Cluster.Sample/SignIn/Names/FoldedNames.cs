using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Search;
using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Recomputes the derived forms of the stored display names after each start: the folded form for searches and the
/// <see cref="Skeleton"/>. This is needed because a node of another release may have stored a display name. That
/// release may compute the folded form differently, or may not update the table of skeletons, <c>sample_look</c>.
/// </summary>
internal sealed class FoldedNames(NodeState node) : NodeFeature
{
    private const int PageSize = 500;

    public static async Task RefreshAsync(StoreAddress store, CancellationToken stop)
    {
        var profileTable = store.Table("sample_profile");
        var skeletonTable = store.Table("sample_look");
        var select = $"""
            SELECT p.name, p.display_name, p.folded, coalesce(l.skeleton, '')
            FROM {profileTable} p LEFT JOIN {skeletonTable} l ON l.name = p.name
            WHERE p.name > @after
            ORDER BY p.name LIMIT {PageSize}
            """;
        var update = $"UPDATE {profileTable} SET folded = @folded WHERE name = @name AND display_name = @shown";
        await using var connection = new StoreConnection(store);
        var fromOrphanedRows =
            $"FROM {skeletonTable} WHERE NOT EXISTS(SELECT 1 FROM {profileTable} p WHERE p.name = sample_look.name)";
        if (await connection.ReadAsync(db => db.CountAsync($"SELECT count(*) {fromOrphanedRows}")) > 0)
            await connection.TransactAsync(db => db.RunAsync($"DELETE {fromOrphanedRows}"));
        for (var after = ""; !stop.IsCancellationRequested; )
        {
            var page = await connection.ReadAsync(db =>
                db.ReadAsync(
                    row =>
                        (
                            Name: row.GetString(0),
                            DisplayName: row.GetString(1),
                            Folded: row.GetString(2),
                            Skeleton: row.GetString(3)
                        ),
                    select,
                    ("after", after)
                )
            );
            var changes = page.Where(row => row.Folded != TextFold.Fold(row.DisplayName))
                .Select(row => new StoreStatement(
                    update,
                    ("folded", TextFold.Fold(row.DisplayName)),
                    ("name", row.Name),
                    ("shown", row.DisplayName)
                ))
                .Concat(
                    page.Where(row => row.Skeleton != DisplayNameSkeletons.Compute(row.DisplayName))
                        .Select(row => DisplayNameSkeletons.Set(store, row.Name, row.DisplayName))
                )
                .ToList();
            if (changes.Count > 0)
                await connection.TransactAsync(db => db.RunAllAsync(changes));
            if (page.Count < PageSize)
                return;
            after = page[^1].Name;
        }
    }

    public override void Serve(NodeContext context, MembershipAgent membership) =>
        context.WhileServing.Start(stop => RefreshAsync(node.Store, stop).WaitAsync(stop), context.Log);
}
