using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Sessions;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>The routes under <c>/account/users</c>, with which admins list and manage accounts.</summary>
internal sealed class AdminRoutes(
    AccountGate gate,
    AccountService accountService,
    ProfileRepository profileRepository,
    IClientSessions clients,
    ILogger<AdminRoutes> log
)
{
    private const int FindCharactersMax = 100;

    public static void Map(WebApplication app)
    {
        app.MapGet("/account/users", context =>
            RejectIfNotAdmin(context.User)?.SendAsync(context) ?? Routes().ListAsync(context)
        );
        foreach (var action in (string[])["reset", "lock", "unlock", "promote", "demote", "delete"])
            app.MapPost($"/account/users/{action}", context =>
                RejectIfNotAdmin(context.User)?.SendAsync(context) ?? Routes().HandleActionAsync(context, action)
            );

        AdminRoutes Routes() => app.Services.GetRequiredService<AdminRoutes>();
    }

    /// <summary>Returns the rejection for a caller who is not an admin, or null for an admin.</summary>
    public static Rejection? RejectIfNotAdmin(ClaimsPrincipal user) =>
        user.IsInRole(UserPrincipal.AdminRole)
            ? null
            : new(
                user.Identity?.IsAuthenticated == true ? Status403Forbidden : Status401Unauthorized,
                "NotAdmin",
                "Only admins manage accounts. Sign in as one."
            );

    private Task ListAsync(HttpContext context) => gate.RunAsync(context, async () =>
        {
            var find = context.Request.Query["find"].ToString().Trim();
            var after = context.Request.Query["after"].ToString();
            if (find.Length > FindCharactersMax || !ChatNames.IsLine(find + after))
                return new(
                    Status400BadRequest,
                    "BadCommand",
                    $"find may have at most {FindCharactersMax} characters, and no control characters."
                );
            await Results
                .Json(profileRepository.List(find, after), AccountJson.Default.AccountPage)
                .ExecuteAsync(context);
            return null;
        });

    private Task HandleActionAsync(HttpContext context, string action) => gate.PostAsync(context, async request =>
        {
            if (
                request.Name is not { } name
                || !ChatNames.IsUser(name)
                || profileRepository.Find(name) is not { } account
            )
                return Rejection.NoAccount;
            var admin = context.User.Identity!.Name!;
            // An admin without a session comes from the proxy or from ?user=, so an account of that name is not their
            // own.
            if (name == admin && SessionCheck.GetSessionId(context.User) is not null)
                return new(
                    Status409Conflict,
                    "OwnAccount",
                    "Admins cannot do this to their own account. Ask another admin."
                );
            List<string> changedProfiles = action switch
            {
                "lock" or "unlock" => [name],
                "delete" => profileRepository.FindWithLookalike(name),
                _ => [],
            };
            if (ApplyAction(action, account, request.Password) is { } rejection)
                return rejection;
            // The library keeps its own copy of each display name, to recognise mentions. Reset the copy for a deleted
            // account to the account's name.
            if (
                action == "delete"
                && account.DisplayName.Length > 0
                && context.RequestServices.GetService<IChatHost>() is { } host
            )
                await host.Store.SetDisplayNameAsync(name, name);
            changedProfiles.ForEach(clients.NotifyProfileChanged);
            log.AccountChanged(admin, action, name);
            await Results
                .Json(profileRepository.Find(name) ?? account, AccountJson.Default.AccountView)
                .ExecuteAsync(context);
            return null;
        });

    private Rejection? ApplyAction(string action, AccountView account, string? password)
    {
        switch (action)
        {
            case "reset":
                return accountService.ResetPassword(account.Name, password);
            case "promote" or "demote" when !account.HasPassword:
                return Rejection.NoPassword with
                {
                    Reason = "The OpenID provider decides whether this user is an admin (SignIn:Oidc:Admin).",
                };
            case "promote" or "demote" when account.Admin != (action == "promote"):
                profileRepository.SetAdmin(account.Name, !account.Admin);
                break;
            case "lock" or "unlock" when account.Locked != (action == "lock"):
                profileRepository.SetLocked(account.Name, !account.Locked);
                break;
            case "delete":
                profileRepository.Delete(account.Name);
                break;
        }
        return null;
    }
}
