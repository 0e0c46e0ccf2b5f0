using System.Security.Claims;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// The base class of a policy that decides about every requested action (<see cref="RoomWish"/>). Register it as
/// <see cref="IRoomPolicy"/>.
/// </summary>
public abstract class RoomPolicy : IRoomPolicy
{
    /// <summary>
    /// Decides whether a user may perform one action. A request may involve several, such as creating and joining a
    /// room. Later releases may add values to <see cref="RoomWish"/>.
    /// </summary>
    /// <inheritdoc cref="IRoomPolicy.AuthorizeAsync" path="/*[not(self::summary)]" />
    public abstract ValueTask<string?> AuthorizeAsync(
        ClaimsPrincipal user,
        RoomWish wish,
        string room,
        CancellationToken cancel
    );

    /// <inheritdoc />
    public virtual ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel) =>
        new(Authorizer.HasAdminRole(user));
}
