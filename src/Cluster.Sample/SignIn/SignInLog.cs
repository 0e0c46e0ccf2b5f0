namespace ActorCluster.Sample.SignIn;

/// <summary>The log messages of the sign-in.</summary>
internal static partial class SignInLog
{
    [LoggerMessage(
        1,
        LogLevel.Information,
        "There is no admin yet. To become one, create an account at {Page} with the one-time code {Code}, "
            + "or sign in there with that code."
    )]
    public static partial void NoAdmin(this ILogger log, string page, string code);

    [LoggerMessage(
        2,
        LogLevel.Warning,
        "{Provider} did not sign a user in: {Reason} "
            + "Check SignIn:Oidc, and that the provider knows this server's URL with /account/oidc/callback."
    )]
    public static partial void ProviderFailed(this ILogger log, string provider, string reason);

    [LoggerMessage(
        3,
        LogLevel.Warning,
        "The database with the accounts cannot be reached, so users cannot sign in: {Reason}",
        EventName = "AccountsAway"
    )]
    public static partial void AccountsUnavailable(this ILogger log, string reason);

    [LoggerMessage(4, LogLevel.Debug, "A cookie's session could not be checked: {Reason}")]
    public static partial void SessionUnchecked(this ILogger log, string reason);

    [LoggerMessage(
        5,
        LogLevel.Warning,
        "{Provider} sent no claim '{Claim}' for {User}, so SignIn:Oidc:Admin cannot make this user an admin. "
            + "If the provider sends it only for a certain scope, add that to SignIn:Oidc:Scopes."
    )]
    public static partial void NoAdminClaim(this ILogger log, string provider, string claim, string user);

    [LoggerMessage(6, LogLevel.Information, "Admin {Admin} has changed an account: {Action} {User}")]
    public static partial void AccountChanged(this ILogger log, string admin, string action, string user);
}
