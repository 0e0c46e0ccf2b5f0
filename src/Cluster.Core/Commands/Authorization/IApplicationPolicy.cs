using System.Security.Claims;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>The application's policy within one scope of its services.</summary>
internal interface IApplicationPolicy
{
    /// <summary>Returns why the user may not have this one effect, or null.</summary>
    ValueTask<string?> WhyNotAsync(ClaimsPrincipal user, RoomEffects effect, string room, CancellationToken cancel);

    /// <summary>Without a room: whether the user may ask for the list of the rooms that they administer.</summary>
    ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel);
}

/// <summary>Hides a position in a list from the client that holds it. Any node can open it.</summary>
internal interface ICursorSeal
{
    string Seal(string position);

    /// <summary>A cursor that is not sealed is returned as it is. Null if it is damaged, or its secret is no longer in use.</summary>
    string? Open(string cursor);
}
