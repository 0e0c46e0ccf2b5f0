using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using ActorCluster.Upgrades;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<UserIdsFeature>]

namespace ActorCluster.Upgrades;

/// <summary>Tells how a node that serves clients finds their user ids.</summary>
internal interface IUserIdChoice
{
    /// <summary>Whether the application has left the choice of the claim to ActorCluster.</summary>
    bool IsDefault { get; }
}

/// <summary>
/// Keeps the users of an older database from losing their rooms. Up to 0.5.0, the default id was the user's name, and
/// the stored ids do not show whether they are names. So on such a database, the application must choose.
/// </summary>
internal sealed class UserIdsFeature(NodeState node) : NodeFeature, IModule
{
    public static Turn Turn => Turn.Late;

    public static IReadOnlyList<Type> After => [typeof(UpgradesFeature)];

    public override IPreparationStep SchemaStep(NodeContext context) =>
        new UserIdCheck(node.Store, context.Services.GetService<IUserIdChoice>());
}

/// <summary>
/// Marks a database that has no users yet, and rejects the default ids on one that got its users without that mark.
/// </summary>
/// <remarks>It must come after the take-over of the classic engine's rooms.</remarks>
internal sealed class UserIdCheck(StoreAddress store, IUserIdChoice? choice) : IPreparationStep
{
    /// <summary>The mark is a row among the migrations, which backups carry and older nodes ignore.</summary>
    private const string Mark = "stable-user-ids";

    public async Task<string?> AfterMigrationsAsync(StoreSession db)
    {
        var table = store.Table(Migrations.Table);
        if (await db.CountAsync($"SELECT count(*) FROM {table} WHERE feature = '{Mark}'").ConfigureAwait(false) > 0)
            return null;
        var marked = await db.RunAsync(
                $"""
                INSERT INTO {table}(feature, number, applied_at)
                SELECT '{Mark}', 1, {store.Sql.NowMs} WHERE NOT EXISTS (SELECT 1 FROM {store.Table(RoomSchema.Members)})
                """
            )
            .ConfigureAwait(false);
        if (marked > 0 || choice is not { IsDefault: true })
            return null;
        throw new ClusterStartException(
            "This database has users from a release whose default user id was the name, and now it is the claim sub. "
                + "To keep their ids and rooms, call: builder.Services.AddClusterGateway(gateway => "
                + "gateway.UserIdClaim = ClusterGatewayOptions.IdentityName);"
        );
    }
}
