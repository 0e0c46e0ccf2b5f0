using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Users;

namespace ActorCluster.Gateway.Tests.Authorization;

internal sealed class TenantPolicy : RoomPolicy
{
    public override ValueTask<string?> AuthorizeAsync(
        ClaimsPrincipal user,
        RoomWish wish,
        string room,
        CancellationToken cancel
    ) => new(IsOwn(user, room) || user.IsInRole("conference-guest") ? null : "This belongs to another organization.");

    public override ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel) =>
        new(user.IsInRole("admin") && (room is null || IsOwn(user, room)));

    public static bool IsOwnName(ClaimsPrincipal user, string name) =>
        user.FindFirstValue("tenant") is { Length: > 0 } tenant
        && name.StartsWith($"{tenant}.", StringComparison.Ordinal);

    private static bool IsOwn(ClaimsPrincipal user, string room) =>
        RoomName.KindOf(room) == RoomKind.Direct
            ? RoomName.UsersOf(room).All(id => IsOwnName(user, id))
            : IsOwnName(user, RoomName.DisplayOf(room));
}

internal sealed class TenantUsers : IUserDirectory
{
    public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
        new(TenantPolicy.IsOwnName(caller, name) ? name : null);
}
