using System.Security.Claims;

namespace ActorCluster.Gateway;

/// <summary>A rule of the program's own in front of what rooms decide by people's roles. Register it as a service; clients of the gateway are asked for, calls of the program are not.</summary>
public interface IRoomPolicy
{
    /// <summary>Whether somebody may do something.</summary>
    /// <param name="user">Who, as he is signed in.</param>
    /// <param name="wish">What. A join makes a public room where there is none.</param>
    /// <param name="room">The room or conference, as <c>IChatRooms</c> takes it.</param>
    /// <returns>Null if he may, as far as this rule goes; else why not, in words for him.</returns>
    ValueTask<string?> WhyNotAsync(ClaimsPrincipal user, RoomWish wish, string room);
}

/// <summary>What <see cref="IRoomPolicy"/> is asked of.</summary>
public enum RoomWish
{
    /// <summary>To make a room or a conference.</summary>
    Create,

    /// <summary>To join one.</summary>
    Join,

    /// <summary>To say something, or to change what was said.</summary>
    Speak,
}
