using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Reads the ticket of a request's cookie without validating it.</summary>
/// <remarks>A validator may sign in or out. Authenticating from there would wait for that validator forever.</remarks>
internal static class RequestCookie
{
    /// <summary>The only claim of a cookie whose ticket is in a session store.</summary>
    private const string StoreKeyClaim = "Microsoft.AspNetCore.Authentication.Cookies-SessionId";

    public static async Task<AuthenticationTicket?> ReadAsync(HttpContext context, string scheme)
    {
        var options = context
            .RequestServices.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>()
            .Get(scheme);
        if (options.CookieManager.GetRequestCookie(context, options.Cookie.Name!) is not { Length: > 0 } cookie)
            return null;
        var ticket = options.TicketDataFormat.Unprotect(cookie, purpose: null);
        return options.SessionStore is { } store && ticket?.Principal.FindFirst(StoreKeyClaim) is { } key
            ? await store.RetrieveAsync(key.Value, context, CancellationToken.None).ConfigureAwait(false)
            : ticket;
    }
}
