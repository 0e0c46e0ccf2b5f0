using System.Data.Common;
using System.Globalization;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text.Json;
using System.Threading.RateLimiting;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.Authentication;

namespace ActorCluster.Sample.SignIn;

/// <summary>What the sign-in page asks, under <c>/account</c>.</summary>
internal sealed class AccountRoutes(
    AccountDesk desk, SessionTable sessions, IClientSessions clients, FirstAdminWatch firstAdmin, SignInOptions options, ProxySignIn proxy,
    ILogger<AccountRoutes> log) : IDisposable
{
    private const int BodyBytesMax = 4_096;
    private const int WaitingMax = 64;

    /// <summary>Passwords take time of a core, and the database may block: the cluster's own work must not wait for a crowd that signs in.</summary>
    private readonly ConcurrencyLimiter _places = new(new ConcurrencyLimiterOptions { PermitLimit = Math.Max(1, Environment.ProcessorCount / 2), QueueLimit = WaitingMax });

    public static void Map(WebApplication app)
    {
        app.MapGet("/account/me", context => Routes().MeAsync(context));
        app.MapGet("/account/oidc", context => Routes().GoToProviderAsync(context));
        app.MapPost("/account/sign-in", context => Routes().SignInAsync(context));
        app.MapPost("/account/register", context => Routes().RegisterAsync(context));
        app.MapPost("/account/users", context => Routes().MakeAsync(context));
        app.MapPost("/account/sign-out", context => Routes().SignOutAsync(context));

        AccountRoutes Routes() => app.Services.GetRequiredService<AccountRoutes>(); // Made at the first request.
    }

    public void Dispose() => _places.Dispose();

    private Task MeAsync(HttpContext context) => AnswerAsync(context, context.User);

    private Task GoToProviderAsync(HttpContext context) => OidcSignIn.BeginAsync(context, options.Oidc);

    private Task SignInAsync(HttpContext context) => DoAsync(context, order => desk.SignIn(order, proxy.SourceOf(context)));

    private Task RegisterAsync(HttpContext context) => DoAsync(context, order => desk.Register(order, proxy.SourceOf(context), IsOpenTo(context)));

    /// <summary>An admin makes an account for somebody else.</summary>
    private Task MakeAsync(HttpContext context) => context.User.IsInRole(Person.Admin)
        ? DoAsync(context, order => desk.Register(order with { Code = null }, proxy.SourceOf(context), isOpen: true, order.Admin), signsIn: false)
        : RefuseAsync(context, context.User.Identity?.IsAuthenticated == true ? StatusCodes.Status403Forbidden : StatusCodes.Status401Unauthorized, "Only admins make accounts for others. Sign in as one.");

    private async Task SignOutAsync(HttpContext context)
    {
        if (await IsRefusedAsync(context)) return;
        if ((await context.AuthenticateAsync(SignInSetup.Cookie)).Principal is { } user && SessionCheck.SessionOf(user) is { } session)
        {
            try
            {
                sessions.End(session);
            }
            catch (IOException cause)
            {
                log.AccountsAway(cause.Message);
                await RefuseAsync(context, StatusCodes.Status503ServiceUnavailable, "The session cannot be ended now. Try again in a moment.");
                return;
            }

            _ = clients.DisconnectSessionAsync(user.Identity!.Name!, session); // A node that misses this finds it in the database.
        }

        await context.SignOutAsync(SignInSetup.Cookie);
        await AnswerAsync(context, new ClaimsPrincipal());
    }

    private async Task DoAsync(HttpContext context, Func<AccountOrder, AccountAnswer> work, bool signsIn = true)
    {
        if (await IsRefusedAsync(context)) return;
        if (!options.Accounts)
        {
            await RefuseAsync(context, StatusCodes.Status403Forbidden, "This server has no accounts of its own (SignIn:Accounts).");
            return;
        }
        var body = new byte[BodyBytesMax + 1];
        var length = await context.Request.Body.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false, context.RequestAborted);
        if (length > BodyBytesMax)
        {
            await RefuseAsync(context, StatusCodes.Status413PayloadTooLarge, $"The body has more than {BodyBytesMax} bytes.");
            return;
        }
        if (OrderIn(body.AsSpan(0, length)) is not { } order)
        {
            await RefuseAsync(context, StatusCodes.Status400BadRequest, "Send {\"name\":\"...\",\"password\":\"...\"}, and \"code\" where there is a one-time code.");
            return;
        }
        using var place = await _places.AcquireAsync(1, context.RequestAborted);
        if (!place.IsAcquired)
        {
            await RefuseAsync(context, StatusCodes.Status503ServiceUnavailable, "Too many people sign in at once. Try again in a moment.");
            return;
        }
        try
        {
            var answer = work(order);
            if (answer.Wait > TimeSpan.Zero) context.Response.Headers.RetryAfter = Math.Ceiling(answer.Wait.TotalSeconds).ToString(CultureInfo.InvariantCulture);
            if (answer.Account is not { } account)
            {
                await RefuseAsync(context, answer.Status, answer.Reason);
                return;
            }
            var person = Person.Of(account.Name, account.IsAdmin, "password", signsIn ? sessions.Begin(account.Name, account.Password) : null);
            if (signsIn) await context.SignInAsync(SignInSetup.Cookie, person, new AuthenticationProperties { IsPersistent = true });
            await AnswerAsync(context, person);
        }
        catch (Exception cause) when (cause is DbException or IOException or CryptographicException && !context.Response.HasStarted)
        {
            log.AccountsAway(cause.Message);
            await RefuseAsync(context, StatusCodes.Status503ServiceUnavailable, "The accounts cannot be reached now. Try again in a moment.");
        }
    }

    /// <summary>A page of another site can send neither JSON nor this server's origin, though the browser may add the cookie.</summary>
    private static async Task<bool> IsRefusedAsync(HttpContext context)
    {
        var (status, reason) =
            !context.Request.HasJsonContentType() ? (StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json.")
            : SafeOrigin.IsForeign(context.Request) ? (StatusCodes.Status403Forbidden, $"Pages of {context.Request.Headers.Origin} cannot sign in at {context.Request.Host}. Where a proxy is between them, let it pass on the header Host.")
            : SafeOrigin.LosesCookies(context.Request) ? (StatusCodes.Status400BadRequest, "Sign-in needs HTTPS: over plain HTTP others could read the password, and browsers do not keep the cookie. Open this page by https://, or on the server's own machine by http://localhost.")
            : (0, "");
        if (status != 0) await RefuseAsync(context, status, reason);
        return status != 0;
    }

    private static AccountOrder? OrderIn(ReadOnlySpan<byte> body)
    {
        try { return JsonSerializer.Deserialize(body, AccountJson.Default.AccountOrder); }
        catch (JsonException) { return null; }
    }

    private bool IsOpenTo(HttpContext context) => options.Register ?? proxy.IsAtThisMachine(context);

    private async Task AnswerAsync(HttpContext context, ClaimsPrincipal person)
    {
        var isCodeGood = options.Accounts && !person.IsInRole(Person.Admin) && await firstAdmin.IsCodeGoodAsync();
        var visitor = new Visitor(
            person.Identity?.Name, [.. person.FindAll(ClaimTypes.Role).Select(role => role.Value)], [.. WaysFor(context, isCodeGood)], options.Oidc.IsOn ? options.Oidc.Name : null,
            ReturnPath.Of(context.Request.Query["return"]));
        await Results.Json(visitor, AccountJson.Default.Visitor).ExecuteAsync(context);
    }

    private IEnumerable<string> WaysFor(HttpContext context, bool isCodeGood)
    {
        if (options.Accounts) yield return "password";
        if (options.Accounts && IsOpenTo(context)) yield return "register";
        if (isCodeGood) yield return "code";
        if (options.Oidc.IsOn) yield return "oidc";
        if (options.Proxy.Header.Length > 0) yield return "proxy";
    }

    private static Task RefuseAsync(HttpContext context, int status, string reason) => Results.Json(new Refusal(reason), AccountJson.Default.Refusal, statusCode: status).ExecuteAsync(context);
}
