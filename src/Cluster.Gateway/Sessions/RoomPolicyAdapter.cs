using System.Diagnostics;
using System.Security.Claims;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>
/// Adapts the application's <see cref="IRoomPolicy"/> to the interface that the command dispatcher calls.
/// </summary>
internal sealed class RoomPolicyAdapter(IRoomPolicy policy) : IApplicationPolicy
{
    /// <summary>
    /// Creates the authorizer for the registered policy. Returns null if the application has registered none.
    /// </summary>
    public static Authorizer? CreateAuthorizer(IServiceProvider services, IGatewayNode node)
    {
        if (!ApplicationCalls.IsRegistered<IRoomPolicy>(services))
            return null;
        return new Authorizer(
            new ApplicationCalls(services, services.GetRequiredService<OptionsFeature>().Options.Limits.PolicyTimeout),
            scope => new RoomPolicyAdapter(scope.GetRequiredService<IRoomPolicy>()),
            new SealedCursors(() => node.Secrets),
            services.GetRequiredService<ILogger<IRoomPolicy>>()
        );
    }

    public ValueTask<string?> FindRejectionReasonAsync(
        ClaimsPrincipal user,
        RoomEffects effect,
        string room,
        CancellationToken cancel
    ) => policy.AuthorizeAsync(user, ToRoomWish(effect), room, cancel);

    public ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel) =>
        policy.IsAdminAsync(user, room, cancel);

    private static RoomWish ToRoomWish(RoomEffects effect) =>
        effect switch
        {
            RoomEffects.Create => RoomWish.Create,
            RoomEffects.Join => RoomWish.Join,
            RoomEffects.Speak => RoomWish.Speak,
            RoomEffects.Invite => RoomWish.Invite,
            RoomEffects.Moderate => RoomWish.Moderate,
            RoomEffects.Search => RoomWish.Search,
            RoomEffects.List => RoomWish.List,
            RoomEffects.Read => RoomWish.Read,
            _ => throw new UnreachableException($"Expected a single effect, but got {effect}."),
        };
}
