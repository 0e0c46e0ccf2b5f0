using System.Security.Claims;

namespace ActorCluster.Gateway;

/// <summary>
/// An application rule that is checked before a room checks the user's role. Register it as a service. It applies to clients of
/// the gateway, but not to the application's own calls.
/// </summary>
public interface IRoomPolicy
{
    /// <summary>Decides whether a user may perform an action.</summary>
    /// <param name="user">The signed-in user.</param>
    /// <param name="wish">The action. A join creates a public room if none exists.</param>
    /// <param name="room">The room or conference, as <c>IChatRooms</c> takes it.</param>
    /// <returns>Null if this rule allows the action; otherwise the reason, which is shown to the user.</returns>
    ValueTask<string?> WhyNotAsync(ClaimsPrincipal user, RoomWish wish, string room);
}

/// <summary>The actions that <see cref="IRoomPolicy"/> checks.</summary>
public enum RoomWish
{
    /// <summary>The user creates a room or a conference.</summary>
    Create,

    /// <summary>The user joins a room or a conference.</summary>
    Join,

    /// <summary>The user sends or changes a message, or sets a room's data.</summary>
    Speak,
}
