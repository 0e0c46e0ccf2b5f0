using System.Security.Claims;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.Authentication;

namespace ActorCluster.Sample.SignIn;

/// <summary>What the sign-in page asks, under <c>/account</c>.</summary>
internal sealed class AccountRoutes(
    AccountGate gate,
    AccountDesk desk,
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
        app.MapGet("/account/oidc", context => Routes().GoToProviderAsync(context));
        app.MapPost("/account/sign-in", context => Routes().SignInAsync(context));
        app.MapPost("/account/register", context => Routes().RegisterAsync(context));
        app.MapPost("/account/users", context => Routes().MakeAsync(context));
        app.MapPost("/account/sign-out", context => Routes().SignOutAsync(context));
        OwnAccountRoutes.Map(app);
        AdminRoutes.Map(app);

        AccountRoutes Routes() => app.Services.GetRequiredService<AccountRoutes>(); // Made at the first request.
    }

    private Task MeAsync(HttpContext context) => AnswerAsync(context, context.User);

    private Task GoToProviderAsync(HttpContext context) => OidcSignIn.BeginAsync(context, options.Oidc);

    private Task SignInAsync(HttpContext context) =>
        DoAsync(context, order => desk.SignIn(order, proxy.SourceOf(context)));

    private Task RegisterAsync(HttpContext context) =>
        DoAsync(context, order => desk.Register(order, proxy.SourceOf(context), IsOpenTo(context)));

    /// <summary>An admin makes an account for somebody else.</summary>
    private Task MakeAsync(HttpContext context) =>
        AdminRoutes.UnlessAdmin(context.User)?.SendAsync(context)
        ?? DoAsync(
            context,
            order => desk.Register(order with { Code = null }, proxy.SourceOf(context), isOpen: true, order.Admin),
            signsIn: false
        );

    private async Task SignOutAsync(HttpContext context)
    {
        if (AccountGate.UnlessSafe(context.Request) is { } refusal)
        {
            await refusal.SendAsync(context);
            return;
        }
        if (
            (await context.AuthenticateAsync(SignInSetup.Cookie)).Principal is { } user
            && SessionCheck.SessionOf(user) is { } session
        )
        {
            try
            {
                sessions.End(session);
            }
            catch (IOException cause)
            {
                log.AccountsAway(cause.Message);
                await (
                    Refusal.Unavailable with
                    {
                        Reason = "The session cannot be ended now. Try again in a moment.",
                    }
                ).SendAsync(context);
                return;
            }

            _ = clients.DisconnectSessionAsync(user.Identity!.Name!, session); // A node that misses this finds it in the database.
        }

        await context.SignOutAsync(SignInSetup.Cookie);
        await AnswerAsync(context, new ClaimsPrincipal());
    }

    private Task DoAsync(HttpContext context, Func<AccountOrder, AccountAnswer> work, bool signsIn = true) =>
        gate.PostAsync(context, async order =>
        {
            if (!options.Accounts)
                return new(
                    StatusCodes.Status403Forbidden,
                    "NoAccounts",
                    "This server has no accounts of its own (SignIn:Accounts)."
                );
            var (account, refusal) = work(order);
            if (account is null)
                return refusal;
            var session = signsIn ? sessions.Begin(account.Name, account.Password, proxy.DeviceOf(context)) : null;
            var person = Person.Of(account.Name, account.IsAdmin, "password", session);
            if (signsIn)
                await context.SignInAsync(
                    SignInSetup.Cookie,
                    person,
                    new AuthenticationProperties { IsPersistent = true }
                );
            await AnswerAsync(context, person);
            return null;
        });

    private bool IsOpenTo(HttpContext context) => options.Register ?? proxy.IsAtThisMachine(context);

    private async Task AnswerAsync(HttpContext context, ClaimsPrincipal person)
    {
        var isCodeGood = options.Accounts && !person.IsInRole(Person.Admin) && await firstAdmin.IsCodeGoodAsync();
        var visitor = new Visitor(
            person.Identity?.Name,
            [.. person.FindAll(ClaimTypes.Role).Select(role => role.Value)],
            [.. WaysFor(context, isCodeGood)],
            options.Oidc.IsOn ? options.Oidc.Name : null,
            ReturnPath.Of(context.Request.Query["return"])
        );
        await Results.Json(visitor, AccountJson.Default.Visitor).ExecuteAsync(context);
    }

    private IEnumerable<string> WaysFor(HttpContext context, bool isCodeGood)
    {
        if (options.Accounts)
            yield return "password";
        if (options.Accounts && IsOpenTo(context))
            yield return "register";
        if (isCodeGood)
            yield return "code";
        if (options.Oidc.IsOn)
            yield return "oidc";
        if (options.Proxy.Header.Length > 0)
            yield return "proxy";
    }
}
