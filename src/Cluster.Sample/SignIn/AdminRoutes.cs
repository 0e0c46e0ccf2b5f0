using System.Security.Claims;
using ActorCluster.Commands;
using ActorCluster.Rooms;
using ActorCluster.Sessions;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>The list of accounts, and what admins do with them.</summary>
internal sealed class AdminRoutes(
    AccountGate gate,
    AccountDesk desk,
    AccountBook book,
    IClientSessions clients,
    ILogger<AdminRoutes> log
)
{
    private const int FindCharactersMax = 100;

    public static void Map(WebApplication app)
    {
        app.MapGet("/account/users", context =>
            UnlessAdmin(context.User)?.SendAsync(context) ?? Routes().ListAsync(context)
        );
        foreach (var action in (string[])["reset", "lock", "unlock", "promote", "demote", "delete"])
            app.MapPost($"/account/users/{action}", context =>
                UnlessAdmin(context.User)?.SendAsync(context) ?? Routes().ActAsync(context, action)
            );

        AdminRoutes Routes() => app.Services.GetRequiredService<AdminRoutes>();
    }

    public static Refusal? UnlessAdmin(ClaimsPrincipal user) =>
        user.IsInRole(Person.Admin)
            ? null
            : new(
                user.Identity?.IsAuthenticated == true ? Status403Forbidden : Status401Unauthorized,
                "NotAdmin",
                "Only admins manage accounts. Sign in as one."
            );

    private Task ListAsync(HttpContext context) => gate.RunAsync(context, async () =>
        {
            var (find, after) = (
                context.Request.Query["find"].ToString().Trim(),
                context.Request.Query["after"].ToString()
            );
            if (find.Length > FindCharactersMax || !ChatNames.IsLine(find + after))
                return new(
                    Status400BadRequest,
                    "BadCommand",
                    $"find has at most {FindCharactersMax} characters, and no control characters."
                );
            await Results.Json(book.List(find, after), AccountJson.Default.AccountPage).ExecuteAsync(context);
            return null;
        });

    private Task ActAsync(HttpContext context, string action) => gate.PostAsync(context, async order =>
        {
            if (order.Name is not { } name || !ChatNames.IsUser(name) || book.Find(name) is not { } account)
                return Refusal.NoAccount;
            var admin = context.User.Identity!.Name!;
            if (name == admin && SessionCheck.SessionOf(context.User) is not null)
                return new(
                    Status409Conflict,
                    "OwnAccount",
                    "Admins cannot do this to their own account. Ask another admin."
                );
            var shownDifferently =
                action is "lock" or "unlock" ? [name]
                : action is "delete" ? book.WithNamesake(name)
                : [];
            if (Act(action, account, order.Password) is { } refusal)
                return refusal;
            if (
                action == "delete"
                && account.DisplayName.Length > 0
                && context.RequestServices.GetService<IChatHost>() is { } host
            )
                await host.Store.SetDisplayNameAsync(name, name);
            shownDifferently.ForEach(clients.NotifyProfileChanged);
            log.AccountChanged(admin, action, name);
            await Results.Json(book.Find(name) ?? account, AccountJson.Default.AccountView).ExecuteAsync(context);
            return null;
        });

    private Refusal? Act(string action, AccountView account, string? password)
    {
        switch (action)
        {
            case "reset":
                return desk.ResetPassword(account.Name, password);
            case "promote" or "demote" when !account.HasPassword:
                return Refusal.NoPassword with
                {
                    Reason = "The OpenID provider decides whether this user is an admin (SignIn:Oidc:Admin).",
                };
            case "promote" or "demote" when account.Admin != (action == "promote"):
                book.SetAdmin(account.Name, !account.Admin);
                break;
            case "lock" or "unlock" when account.Locked != (action == "lock"):
                book.SetLocked(account.Name, !account.Locked);
                break;
            case "delete":
                book.Delete(account.Name);
                break;
        }
        return null;
    }
}
