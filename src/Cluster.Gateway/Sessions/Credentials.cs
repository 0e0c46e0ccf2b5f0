using System.Globalization;
using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>The authenticated identity of a connection or request, and its expiry.</summary>
/// <param name="Principal">The principal from the application's authentication.</param>
/// <param name="ExpiresAt">When the credentials expire; null if they have no expiry.</param>
internal sealed record Credentials(ClaimsPrincipal Principal, DateTimeOffset? ExpiresAt = null)
{
    /// <summary>
    /// The claim property in which JwtBearer keeps a claim's original name after mapping it to a long one.
    /// </summary>
    private const string ShortTypeProperty =
        "http://schemas.xmlsoap.org/ws/2005/05/identity/claimproperties/ShortTypeName";

    private const string AddressAsId =
        "The sign-in's id looks like an email address, which all users would see. Give it a claim sub with an id that "
        + "never changes, or name the claim with UserIdClaim in AddClusterGateway.";

    /// <summary>The user id; null if the principal has no valid one.</summary>
    public string? User { get; init; }

    /// <summary>The claim that has given the id, unless the application has chosen one.</summary>
    public string? DefaultIdSource { get; private init; }

    /// <summary>The link by which a conference guest connected; null for a user of the application.</summary>
    public GuestLink? Guest { get; init; }

    /// <summary>The name to show to other users; null if there is none, or if it equals the id.</summary>
    public string? DisplayName { get; private init; }

    /// <summary>If <see cref="User"/> is null, a message that explains why and how to fix it.</summary>
    public string Error { get; private init; } = "";

    /// <summary>The id of the application's sign-in session (the <c>sid</c> claim); null if there is none.</summary>
    public string? Session => (Principal.FindFirst("sid") ?? Principal.FindFirst(ClaimTypes.Sid))?.Value;

    /// <summary>Reads the credentials of an authenticated request.</summary>
    /// <remarks>
    /// Cookies and bearer tokens report their expiry in the authentication result. Other handlers may only provide an
    /// <c>exp</c> claim.
    /// </remarks>
    public static Credentials FromRequest(HttpContext context, ClusterGatewayOptions options)
    {
        var principal = context.User;
        var expiry = context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Properties?.ExpiresUtc
            ?? ExpiryOf(principal);
        var user = options.AccountIdOf?.Invoke(principal) ?? FindUserId(principal, options.UserIdClaim);
        if (user is null || !ChatNames.IsUser(user))
            return new(principal, expiry) { Error = DescribeMissingUser(context, options) };
        if (IsRejectedAddress(user, options))
            return new(principal, expiry) { Error = AddressAsId };
        var displayNameClaim = options.DisplayNameClaim ?? (user == principal.Identity?.Name ? "" : "name");
        var displayName =
            displayNameClaim.Length > 0 && FindClaimValue(principal, displayNameClaim) is { } value
                ? DisplayNames.Clean(value)
                : "";
        var mayBeAddress = options.DisplayNameClaim is null && displayName.Contains('@', StringComparison.Ordinal);
        return new(principal, expiry)
        {
            User = user,
            DefaultIdSource =
                options.UserIdClaim is not null ? null
                : FindClaimValue(principal, "sub") is null ? ClusterGatewayOptions.IdentityName
                : "sub",
            DisplayName = displayName.Length == 0 || displayName == user || mayBeAddress ? null : displayName,
        };
    }

    /// <summary>Returns whether a text is an email address, and no user can sign in with it as their id.</summary>
    public static bool IsRejectedAddress(string id, ClusterGatewayOptions options) =>
        options.UserIdClaim is null
        && id.Split('@') is [_, var domain]
        && domain.Contains('.', StringComparison.Ordinal);

    /// <summary>Creates the caller for the dispatcher. <see cref="User"/> must not be null.</summary>
    public Caller ToCaller() => new(User!, Principal) { Guest = Guest };

    public static Credentials Rejected(string error) => new(new ClaimsPrincipal()) { Error = error };

    /// <summary>
    /// Returns the message for a request that authentication or authorization has rejected. It never quotes the token.
    /// </summary>
    public static string DescribeRejection(HttpRequest request) =>
        request.Headers.Authorization.Count > 0
            ? "The access token was not accepted: it has expired, or is not for this server. Get a new one."
            : "The request is not signed in with a user id of 1 to 64 characters; sign in first.";

    private static string DescribeMissingUser(HttpContext context, ClusterGatewayOptions options) =>
        context.User.Identity?.IsAuthenticated == true
            ? $"The sign-in has no user id of 1 to 64 characters "
                + $"in '{options.UserIdClaim ?? "sub' or 'Identity.Name"}'; "
                + "sign in with one, or set UserIdClaim in AddClusterGateway."
            : DescribeRejection(context.Request);

    public static string? FindUserId(ClaimsPrincipal principal, string? claim) =>
        claim switch
        {
            null => FindClaimValue(principal, "sub") ?? principal.Identity?.Name,
            ClusterGatewayOptions.IdentityName => principal.Identity?.Name ?? FindClaimValue(principal, "sub"),
            _ => FindClaimValue(principal, claim),
        };

    private static string? FindClaimValue(ClaimsPrincipal principal, string type)
    {
        var mapped = type switch
        {
            "sub" => ClaimTypes.NameIdentifier,
            "name" => ClaimTypes.Name,
            "email" => ClaimTypes.Email,
            _ => null,
        };
        return (
            principal.FindFirst(type)
            ?? principal.FindFirst(claim =>
                claim.Properties.TryGetValue(ShortTypeProperty, out var original) && original == type
            )
            ?? principal.FindFirst(claim => claim.Type == mapped)
        )?.Value;
    }

    private static DateTimeOffset? ExpiryOf(ClaimsPrincipal user) =>
        long.TryParse(user.FindFirst("exp")?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
        && seconds <= DateTimeOffset.MaxValue.ToUnixTimeSeconds()
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
