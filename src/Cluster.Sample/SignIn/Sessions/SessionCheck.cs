using System.Collections.Concurrent;
using System.Data.Common;
using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;

namespace ActorCluster.Sample.SignIn;

/// <summary>Validates the session in each request's cookie against the database.</summary>
internal sealed class SessionCheck(SessionTable sessions, ILogger<SessionCheck> log)
{
    /// <summary>The type of the claim that holds the session's id.</summary>
    public const string Claim = "sid";

    private const int RememberedMax = 100_000;

    // The key in HttpContext.Items that marks a request whose cookie could not be validated.
    private static readonly object s_uncheckedKey = new();

    /// <summary>
    /// The last known validity of each session. It is used while the database is unavailable, so that signed-in admins
    /// can still use the control centre during an outage.
    /// </summary>
    private readonly ConcurrentDictionary<string, bool> _remembered = new(StringComparer.Ordinal);

    public static string? GetSessionId(ClaimsPrincipal user) => user.FindFirstValue(Claim);

    /// <summary>
    /// Responds with 503 if the request's cookie could not be validated because the database is unavailable. With 401
    /// or 403, the web pages would conclude that the user is signed out. The health and status routes, including the
    /// load balancers' health check under <c>/CAMServer</c>, need no user and are exempt.
    /// </summary>
    public static Task RejectUnchecked(HttpContext context, RequestDelegate next)
    {
        var path = context.Request.Path;
        if (
            !context.Items.ContainsKey(s_uncheckedKey)
            || path.StartsWithSegments("/health")
            || path.StartsWithSegments("/CAMServer")
            || path == "/cluster/status"
        )
            return next(context);
        return Rejection.Unavailable.SendAsync(context);
    }

    /// <summary>A user whom a proxy has signed in has no session here.</summary>
    public async Task<bool> IsValidAsync(ClaimsPrincipal user) =>
        GetSessionId(user) is not { } id || (await sessions.ReadAsync([id])).GetValueOrDefault(id);

    public async Task ValidateAsync(CookieValidatePrincipalContext context)
    {
        if (GetSessionId(context.Principal!) is not { } id)
        {
            context.RejectPrincipal();
            return;
        }

        bool isValid;
        try
        {
            isValid = (await sessions.ReadAsync([id])).GetValueOrDefault(id);
            Remember(id, isValid);
        }
        catch (Exception cause) when (cause is DbException or IOException or TimeoutException)
        {
            if (!_remembered.TryGetValue(id, out isValid))
            {
                log.SessionUnchecked(cause.Message);
                context.HttpContext.Items[s_uncheckedKey] = true;
            }
        }

        if (!isValid)
            context.RejectPrincipal();
    }

    /// <summary>
    /// Ends the session of a cookie that a new sign-in replaces. The browser discards that cookie, so a later sign-out
    /// would not end its session.
    /// </summary>
    public async Task EndReplacedAsync(HttpContext context)
    {
        if (
            (await context.AuthenticateAsync(SignInSetup.Cookie)).Principal is { } previous
            && GetSessionId(previous) is { } id
        )
            sessions.End(id);
    }

    public void Remember(string id, bool isValid)
    {
        if (!_remembered.ContainsKey(id) && _remembered.Count >= RememberedMax)
            _remembered.Clear();
        _remembered[id] = isValid;
    }
}
