using System.Security.Claims;

namespace ActorCluster.Gateway;

/// <summary>
/// Options for how the gateway and the HTTP API identify a signed-in user, and for the features that they offer. Use
/// the same values on every node.
/// </summary>
/// <remarks>
/// Name a claim as it appears in the token, such as <c>sub</c>. It is also found under the long name that JwtBearer
/// maps it to.
/// </remarks>
public sealed class ClusterGatewayOptions
{
    /// <summary>
    /// As the <see cref="UserIdClaim"/>, it makes <c>Identity.Name</c> the id, or <c>sub</c> for a user without a name.
    /// Use it only if no name is ever changed, or given to two users.
    /// </summary>
    public const string IdentityName = "Identity.Name";

    /// <summary>
    /// The claim that is the user id, 1 to 64 user-perceived characters. Rooms and messages are stored under it, so it
    /// must never change for a user. By default it is <c>sub</c> or <c>NameIdentifier</c>, and
    /// <c>Identity.Name</c> only for a user who has neither. The first sign-in decides between the two for
    /// its database. A default id that looks like an email address is rejected.
    /// </summary>
    /// <remarks>On a database that got its users from 0.5.0 or earlier, a node does not start without it.</remarks>
    public string? UserIdClaim { get; set; }

    /// <summary>
    /// The claim that is shown to other users; empty for none. By default it is <c>name</c>, unless that has an
    /// <c>@</c>, as an email address does. If the user id is <c>Identity.Name</c>, the default is none, because that id
    /// may be a pseudonym which the real name would expose.
    /// </summary>
    /// <remarks>
    /// The name is truncated to 100 Unicode code points, and stored at each sign-in. A sign-in without the claim keeps
    /// the stored name, because a user's tokens may not all have one.
    /// </remarks>
    public string? DisplayNameClaim { get; set; }

    /// <summary>
    /// Whether clients may list the public rooms that <see cref="IRoomPolicy"/> lets them join. It is off by default,
    /// because an application may rely on room names being unguessable.
    /// </summary>
    public bool ListsPublicRooms { get; set; }

    /// <summary>
    /// Whether hosts of a conference may create links for guests without an account. Guests connect at <c>guest</c>
    /// below the gateway's path, without the application's authentication, and can reach that one conference alone. Off
    /// by default.
    /// </summary>
    public bool AllowsGuests { get; set; }

    /// <summary>
    /// Links to the application's own pages, shown in this order in the header of the control centre. Each key is a
    /// title, and its value is the URL.
    /// </summary>
    public IDictionary<string, string> CentreLinks { get; } =
        new OrderedDictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Finds the id of a principal's account, which takes precedence over any other claim's.</summary>
    internal Func<ClaimsPrincipal, string?>? AccountIdOf { get; set; }
}
