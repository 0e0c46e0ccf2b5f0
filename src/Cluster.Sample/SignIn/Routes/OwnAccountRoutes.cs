using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Sessions;
using ADRaffy.ENSNormalize;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// The routes with which users view and change their own account. Each route responds with the account's new state.
/// </summary>
internal sealed class OwnAccountRoutes(
    AccountGate gate,
    AccountService accountService,
    Accounts accounts,
    ProfileRepository profileRepository,
    SessionTable sessions,
    ProxySignIn proxy,
    IClientSessions clients
)
{
    private const int DisplayNameCharactersMax = 100;

    public static void Map(WebApplication app)
    {
        app.MapGet("/account/own", context => Routes().ShowAsync(context));
        app.MapPost("/account/password", context => Routes().ChangePasswordAsync(context));
        app.MapPost("/account/display-name", context => Routes().RenameAsync(context));
        app.MapPost("/account/end-session", context => Routes().EndSessionAsync(context));

        OwnAccountRoutes Routes() => app.Services.GetRequiredService<OwnAccountRoutes>();
    }

    private Task ShowAsync(HttpContext context) =>
        gate.RunAsync(context, () => ApplyAndRespondAsync(context, (_, _) => Task.FromResult<Rejection?>(null)));

    private Task ChangePasswordAsync(HttpContext context) =>
        gate.PostAsync(context, request =>
            ApplyAndRespondAsync(context, (account, session) =>
                Task.FromResult(
                    account.HasPassword
                        ? accountService.ChangePassword(account.Name, request, session, proxy.GetThrottleKey(context))
                        : Rejection.NoPassword
                )
            )
        );

    private Task EndSessionAsync(HttpContext context) =>
        gate.PostAsync(context, request => ApplyAndRespondAsync(context, (account, session) =>
            {
                // PostgreSQL rejects NUL in a text. With a space instead, the id simply matches no session.
                sessions.EndOwn(account.Name, request.Session?.Replace('\0', ' '), session);
                return Task.FromResult<Rejection?>(null);
            }));

    private Task RenameAsync(HttpContext context) =>
        gate.PostAsync(context, request => ApplyAndRespondAsync(context, async (account, _) =>
            {
                if (request.DisplayName is not { Length: <= DisplayNameCharactersMax } given)
                    return new(
                        StatusCodes.Status400BadRequest,
                        "BadDisplayName",
                        $"Give a displayName of at most {DisplayNameCharactersMax} characters."
                    );
                var name = ENSNormalize.NF.NFC(DisplayNames.Clean(given));
                if (accounts.Find(name) is { } other && other.Name != account.Name)
                    return Rejection.NameTaken(name);
                var affectedBefore = profileRepository.FindWithLookalike(account.Name);
                profileRepository.SetDisplayName(account.Name, name);
                foreach (var user in affectedBefore.Union(profileRepository.FindWithLookalike(account.Name)))
                    clients.NotifyProfileChanged(user);

                // The library needs the display name to count mentions of it.
                if (context.RequestServices.GetService<IChatHost>() is not { } host)
                    return null;
                var isStored = await host.Store.SetDisplayNameAsync(
                    account.Name,
                    name.Length > 0 ? name : account.Name
                );
                return isStored ? null : Rejection.Unavailable;
            }));

    /// <summary>
    /// Applies a change to the caller's account, and responds with the account. A user from a proxy or from
    /// <c>?user=</c> has no session, and gets no access to an account of the same name.
    /// </summary>
    private async Task<Rejection?> ApplyAndRespondAsync(
        HttpContext context,
        Func<AccountView, string, Task<Rejection?>> change
    )
    {
        if (context.User.Identity?.Name is not { } name)
            return Rejection.SignedOut;
        if (
            SessionCheck.GetSessionId(context.User) is not { } session
            || profileRepository.Find(name) is not { } account
        )
            return Rejection.NoAccount;
        if (await change(account, session) is { } rejection)
            return rejection;
        await Results
            .Json(
                new OwnAccount(profileRepository.Find(name) ?? account, sessions.ListValid(name, session)),
                AccountJson.Default.OwnAccount
            )
            .ExecuteAsync(context);
        return null;
    }
}
