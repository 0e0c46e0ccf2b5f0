using System.Security.Claims;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.Authentication;

namespace ActorCluster.Sample.SignIn;

/// <summary>The routes under <c>/account</c> for signing in, registering and signing out.</summary>
internal sealed class AccountRoutes(
    AccountGate gate,
    AccountService accountService,
    SessionTable sessions,
    IClientSessions clients,
    FirstAdminWatch firstAdmin,
    SignInOptions options,
    ProxySignIn proxy,
    ILogger<AccountRoutes> log
)
{
    public static void Map(WebApplication app)
    {
        app.MapGet("/account/me", context => Routes().MeAsync(context));
        app.MapGet("/account/oidc", context => Routes().RedirectToProviderAsync(context));
        app.MapPost("/account/sign-in", context => Routes().SignInAsync(context));
        app.MapPost("/account/register", context => Routes().RegisterAsync(context));
        app.MapPost("/account/users", context => Routes().CreateUserAsync(context));
        app.MapPost("/account/sign-out", context => Routes().SignOutAsync(context));
        OwnAccountRoutes.Map(app);
        AdminRoutes.Map(app);

        // The handlers are resolved lazily, at the first request.
        AccountRoutes Routes() => app.Services.GetRequiredService<AccountRoutes>();
    }

    private Task MeAsync(HttpContext context) => RespondWithCallerAsync(context, context.User);

    private Task RedirectToProviderAsync(HttpContext context) => OidcSignIn.BeginAsync(context, options.Oidc);

    private Task SignInAsync(HttpContext context) =>
        HandlePasswordRequestAsync(context, request => accountService.SignIn(request, proxy.GetThrottleKey(context)));

    private Task RegisterAsync(HttpContext context) =>
        HandlePasswordRequestAsync(context, request =>
            accountService.Register(request, proxy.GetThrottleKey(context), IsRegistrationOpenTo(context))
        );

    /// <summary>Lets an admin create an account for another user.</summary>
    private Task CreateUserAsync(HttpContext context) =>
        AdminRoutes.RejectIfNotAdmin(context.User)?.SendAsync(context)
        ?? HandlePasswordRequestAsync(
            context,
            request =>
                accountService.Register(
                    request with
                    {
                        Code = null,
                    },
                    proxy.GetThrottleKey(context),
                    isOpen: true,
                    request.Admin
                ),
            signsIn: false
        );

    private async Task SignOutAsync(HttpContext context)
    {
        if (AccountGate.RejectIfUnsafe(context.Request) is { } rejection)
        {
            await rejection.SendAsync(context);
            return;
        }
        if (
            (await context.AuthenticateAsync(SignInSetup.Cookie)).Principal is { } user
            && SessionCheck.GetSessionId(user) is { } session
        )
        {
            try
            {
                sessions.End(session);
            }
            catch (IOException cause)
            {
                log.AccountsUnavailable(cause.Message);
                var unavailable = Rejection.Unavailable with
                {
                    Reason = "The session cannot be ended now. Try again in a moment.",
                };
                await unavailable.SendAsync(context);
                return;
            }

            // Close the session's connections on all nodes. A node that misses this notification closes them when
            // SessionWatch next polls the database.
            _ = clients.DisconnectSessionAsync(user.Identity!.Name!, session);
        }

        await context.SignOutAsync(SignInSetup.Cookie);
        await RespondWithCallerAsync(context, new ClaimsPrincipal());
    }

    /// <summary>
    /// Runs a sign-in or registration, and responds with the account. If <paramref name="signsIn"/> is true, it also
    /// starts a session and sets the cookie.
    /// </summary>
    private Task HandlePasswordRequestAsync(
        HttpContext context,
        Func<AccountRequest, AccountResult> work,
        bool signsIn = true
    ) => gate.PostAsync(context, async request =>
        {
            if (!options.Accounts)
                return new(
                    StatusCodes.Status403Forbidden,
                    "NoAccounts",
                    "This server has no accounts of its own (SignIn:Accounts)."
                );
            var (account, rejection) = work(request);
            if (account is null)
                return rejection;
            var session = signsIn ? sessions.Begin(account.Name, account.Password, proxy.GetDevice(context)) : null;
            var principal = UserPrincipal.Create(account.Name, account.IsAdmin, "password", session);
            if (signsIn)
                await context.SignInAsync(
                    SignInSetup.Cookie,
                    principal,
                    new AuthenticationProperties { IsPersistent = true }
                );
            await RespondWithCallerAsync(context, principal);
            return null;
        });

    private bool IsRegistrationOpenTo(HttpContext context) =>
        options.Register ?? (proxy.IsTrial && proxy.IsAtThisMachine(context));

    private async Task RespondWithCallerAsync(HttpContext context, ClaimsPrincipal principal)
    {
        var isCodeValid =
            options.Accounts && !principal.IsInRole(UserPrincipal.AdminRole) && await firstAdmin.IsCodeValidAsync();
        var caller = new CallerInfo(
            principal.Identity?.Name,
            [.. principal.FindAll(ClaimTypes.Role).Select(role => role.Value)],
            [.. GetSignInMethods(context, isCodeValid)],
            options.Oidc.IsOn ? options.Oidc.Name : null,
            ReturnPath.Of(context.Request)
        );
        await Results.Json(caller, AccountJson.Default.CallerInfo).ExecuteAsync(context);
    }

    private IEnumerable<string> GetSignInMethods(HttpContext context, bool isCodeValid)
    {
        if (options.Accounts)
            yield return "password";
        if (options.Accounts && IsRegistrationOpenTo(context))
            yield return "register";
        if (isCodeValid)
            yield return "code";
        if (options.Oidc.IsOn)
            yield return "oidc";
        if (options.Proxy.Header.Length > 0)
            yield return "proxy";
    }
}
