using ActorCluster.Commands;
using ActorCluster.Rooms;
using ActorCluster.Sessions;

namespace ActorCluster.Sample.SignIn;

/// <summary>What users see and change of their own accounts. Each route answers with the account as it is afterwards.</summary>
internal sealed class OwnAccountRoutes(
    AccountGate gate,
    AccountDesk desk,
    Accounts accounts,
    AccountBook book,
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
        gate.RunAsync(context, () => AnswerAsync(context, (_, _) => Task.FromResult<Refusal?>(null)));

    private Task ChangePasswordAsync(HttpContext context) =>
        gate.PostAsync(context, order =>
            AnswerAsync(context, (account, session) =>
                Task.FromResult(
                    account.HasPassword
                        ? desk.ChangePassword(account.Name, order, session, proxy.SourceOf(context))
                        : Refusal.NoPassword
                )
            )
        );

    private Task EndSessionAsync(HttpContext context) =>
        gate.PostAsync(context, order => AnswerAsync(context, (account, session) =>
            {
                sessions.EndOwn(account.Name, order.Session?.Replace('\0', ' '), session);
                return Task.FromResult<Refusal?>(null);
            }));

    private Task RenameAsync(HttpContext context) =>
        gate.PostAsync(context, order => AnswerAsync(context, async (account, _) =>
            {
                if (order.DisplayName is not { Length: <= DisplayNameCharactersMax } given)
                    return new(
                        StatusCodes.Status400BadRequest,
                        "BadDisplayName",
                        $"Give a displayName of at most {DisplayNameCharactersMax} characters."
                    );
                var name = Composition.Compose(DisplayNames.Clean(given));
                if (accounts.Find(name) is { } other && other.Name != account.Name)
                    return Refusal.Taken(name);
                var former = book.WithNamesake(account.Name);
                book.SetDisplayName(account.Name, name);
                foreach (var user in former.Union(book.WithNamesake(account.Name)))
                    clients.NotifyProfileChanged(user);

                // The library counts mentions of display names.
                var host = context.RequestServices.GetService<IChatHost>();
                return
                    host is null
                    || await host.Store.SetDisplayNameAsync(account.Name, name.Length > 0 ? name : account.Name)
                    ? null
                    : Refusal.Unavailable;
            }));

    /// <summary>A name that comes from a proxy or from <c>?user=</c> has no session, and is not taken for the account of that name.</summary>
    private async Task<Refusal?> AnswerAsync(HttpContext context, Func<AccountView, string, Task<Refusal?>> change)
    {
        if (context.User.Identity?.Name is not { } name)
            return Refusal.SignedOut;
        if (SessionCheck.SessionOf(context.User) is not { } session || book.Find(name) is not { } account)
            return Refusal.NoAccount;
        if (await change(account, session) is { } refusal)
            return refusal;
        await Results
            .Json(
                new OwnAccount(book.Find(name) ?? account, sessions.Of(name, session)),
                AccountJson.Default.OwnAccount
            )
            .ExecuteAsync(context);
        return null;
    }
}
