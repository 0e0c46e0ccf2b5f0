using System.Security.Claims;
using ActorCluster.ChatRooms;

namespace ActorCluster.Users;

/// <summary>
/// Looks up your application's users. Register it as a singleton or scoped service. The gateway and the HTTP API then
/// resolve every user name that a client sends, and reject unknown names. Your own calls of <see cref="IChatRooms"/>
/// are not checked.
/// </summary>
/// <remarks>
/// If a call throws, or takes longer than <c>Cluster:Limits:DirectoryTimeout</c> (2 seconds by default), the client is
/// told to retry.
/// </remarks>
public interface IUserDirectory
{
    /// <summary>
    /// Whether <see cref="DescribeAsync"/> ignores its caller; false by default. If true, a node reuses a profile for
    /// all its clients for up to 20 seconds, or until you call <c>IClientSessions.NotifyProfileChanged</c>.
    /// </summary>
    /// <remarks>
    /// This saves most calls, because all clients of a room ask for the same users. It must be false if you hide users
    /// from each other. A direct conversation, an invitation and a ban still ask <see cref="ResolveAsync"/>. If it is
    /// true, an id that the directory lacks, such as an imported author's, is shown with its stored display name.
    /// </remarks>
    bool IsSameForAllCallers => false;

    /// <summary>Whether a name that is not resolved is unknown, and not merely hidden from the caller.</summary>
    internal bool HidesNobody => IsSameForAllCallers;

    /// <summary>Resolves a name that a client has sent to a user id.</summary>
    /// <remarks>
    /// <para>
    /// A direct conversation, an invitation or a ban for an unknown name is rejected with <c>UnknownUser</c>, but an
    /// existing conversation can still be read. Other actions use an unknown name as an id, so that a deleted user can
    /// still be removed from a room. The commands <c>presence</c>, <c>watch</c> and <c>users</c> list it under
    /// <c>unknown</c>.
    /// </para>
    /// <para>
    /// An existing conversation keeps its meaning if a deleted user's id now resolves to another user. It is still
    /// opened under that name, and cannot be written to. The new user must be addressed by id.
    /// </para>
    /// <para>
    /// A connection caches the id of a conversation's other user, so it can still write to a user who has since been
    /// deleted. Once that user is erased, the connection asks again before each message.
    /// </para>
    /// </remarks>
    /// <param name="caller">The signed-in user, for directories that hide some users from others.</param>
    /// <param name="name">
    /// A user id, or whatever else your sign-in accepts for one, such as another spelling or an address.
    /// </param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    /// <returns>The id with which that user signs in; null if there is no such user.</returns>
    ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel);

    /// <summary>
    /// Returns the profiles of up to 1,000 users by their ids. Leave out unknown users; they are shown with the display
    /// name of their last sign-in. By default it returns none.
    /// </summary>
    /// <remarks>
    /// When a client sends several user names at once, they are first passed to this method. A name that it returns as
    /// an id is not passed to <see cref="ResolveAsync"/>, which saves a call for each such name.
    /// </remarks>
    ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
        ClaimsPrincipal caller,
        IReadOnlyList<string> ids,
        CancellationToken cancel
    ) => new([]);

    /// <summary>
    /// Returns up to <paramref name="limit"/> users that match what the caller has typed. By default it finds none.
    /// </summary>
    ValueTask<IReadOnlyList<UserProfile>> SearchAsync(
        ClaimsPrincipal caller,
        string text,
        int limit,
        CancellationToken cancel
    ) => new([]);
}

/// <summary>How a user is shown to others.</summary>
/// <param name="Id">The id with which the user signs in.</param>
/// <param name="DisplayName">The name to show, as plain text. It is truncated to 100 Unicode code points.</param>
public sealed record UserProfile(string Id, string DisplayName)
{
    /// <summary>
    /// The URL of a picture, at most 1,000 UTF-16 code units; empty (the default) for none. A longer URL is dropped.
    /// </summary>
    public string AvatarUrl { get; init; } = "";

    /// <summary>
    /// Whether the user cannot sign in at present. Clients may show that; messages to the user are still accepted.
    /// </summary>
    public bool IsLocked { get; init; }

    /// <summary>
    /// Whether another user's display name looks the same, in which case clients should show the id too.
    /// </summary>
    public bool IsAmbiguous { get; init; }

    internal bool IsBot { get; init; }
}
