using System.Security.Claims;
using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>The application's authorization policy, resolved from one service scope.</summary>
internal interface IApplicationPolicy
{
    /// <summary>Returns the reason why the user may not cause this single effect, or null if it is allowed.</summary>
    ValueTask<string?> FindRejectionReasonAsync(
        ClaimsPrincipal user,
        RoomEffects effect,
        string room,
        CancellationToken cancel
    );

    /// <summary>
    /// Returns whether the user is an administrator of the room. If the room is null, returns whether the user may
    /// request the list of the rooms that they administer.
    /// </summary>
    ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel);
}
