using System.Security.Claims;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// An application rule that is checked before a room checks the user's role. Register it as a singleton or scoped
/// service on every node. It applies to clients by every transport, but not to the application's own calls.
/// </summary>
/// <remarks>
/// If a call throws, or takes longer than <c>Cluster:Limits:PolicyTimeout</c>, the request has no effect and the client
/// is told to retry.
/// <para>
/// A user's requests reach a room in the order in which the node received them, however long the policy takes. If a
/// command has already taken effect, its retry with the same idempotency key succeeds, even if the policy would now
/// reject it. The retry of a join or a creation still needs <c>Read</c>.
/// </para>
/// <para>
/// A leave always succeeds. Right after a reconnect, the events that the client missed are delivered before it only if
/// the policy allows <c>Read</c>. They also need <c>Join</c> if the user is no longer a member, or declines an
/// invitation. Declaring which media one sends needs no wish, but sending them needs <c>Read</c>.
/// </para>
/// </remarks>
public interface IRoomPolicy
{
    /// <summary>
    /// Decides whether a user may perform one action. A request may involve several, such as creating and joining a
    /// room. Later releases may add values to <see cref="RoomWish"/>.
    /// </summary>
    /// <param name="user">The signed-in user.</param>
    /// <param name="wish">The requested action.</param>
    /// <param name="room">The room or conference, as <c>IChatRooms</c> takes it.</param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    /// <returns>Null if this rule allows it; otherwise the reason, which is shown to the user.</returns>
    ValueTask<string?> AuthorizeAsync(ClaimsPrincipal user, RoomWish wish, string room, CancellationToken cancel);

    /// <summary>
    /// Decides whether a user is a room admin, who has an owner's permissions in a room without being its owner. By
    /// default, users with the role <c>admin</c> are admins of every room. <see cref="AuthorizeAsync"/> applies to
    /// admins too.
    /// </summary>
    /// <param name="user">The signed-in user.</param>
    /// <param name="room">
    /// The room or conference. Null asks whether the user may list the rooms that they administer.
    /// </param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel) =>
        new(Authorizer.HasAdminRole(user));
}

/// <summary>
/// The requested actions that <see cref="IRoomPolicy"/> checks. Leaving, blocking and deleting one's own message are
/// always allowed.
/// </summary>
public enum RoomWish
{
    /// <summary>The user creates a room or a conference, also by joining one that does not exist.</summary>
    Create,

    /// <summary>The user joins a room or a conference, or begins a direct conversation.</summary>
    Join,

    /// <summary>The user sends or changes a message, reacts, types, uploads a file, or sets a room's data.</summary>
    Speak,

    /// <summary>
    /// The user gets a room's events, notices, files, members or description, or takes part in a conference's media.
    /// </summary>
    Read,

    /// <summary>The user searches the room's messages.</summary>
    Search,

    /// <summary>The room appears in a list, with its title and counts.</summary>
    List,

    /// <summary>
    /// The user changes the room, its pins or another user's role or membership, or deletes another user's message.
    /// </summary>
    Moderate,

    /// <summary>The user invites another user.</summary>
    Invite,
}
