using Microsoft.AspNetCore.Identity;

namespace ActorCluster.Sample.SignIn;

/// <summary>Makes accounts and opens them. Each call takes a tenth of a second of a core, for the password.</summary>
internal sealed class AccountDesk(Accounts accounts, Throttle throttle)
{
    private const int PasswordMin = 8;
    private const int PasswordMax = 200;
    private const string WrongCode = "This one-time code is not valid, or was used. It stands in the log of a server that has no admin yet.";

    private static readonly PasswordHasher<Account> s_hasher = new();

    /// <summary>Compared where there is no account, so that the answer takes as long. Nobody knows its password.</summary>
    private readonly Account _nobody = new("", s_hasher.HashPassword(null!, Guid.NewGuid().ToString()), false);

    /// <param name="order">Name, password and, for an admin, the one-time code.</param>
    /// <param name="source">Whose failures are counted together.</param>
    /// <param name="isOpen">Whether somebody without a code may make an account.</param>
    /// <param name="isAdmin">Whether it is to be that of an admin.</param>
    public AccountAnswer Register(AccountOrder order, string source, bool isOpen, bool isAdmin = false)
    {
        var code = order.Code ?? "";
        if (throttle.WaitOf(source) is var wait && wait > TimeSpan.Zero) return AccountAnswer.Later(wait);
        if (!isOpen && code.Length == 0) return AccountAnswer.Refuse(StatusCodes.Status403Forbidden, "People cannot make their own account here. Ask an admin for one.");
        var (name, fault) = AccountName.Read(order.Name);
        if (fault is not null) return AccountAnswer.Refuse(StatusCodes.Status400BadRequest, fault);
        if (order.Password is not { Length: >= PasswordMin and <= PasswordMax } password) return AccountAnswer.Refuse(StatusCodes.Status400BadRequest, $"Give a password of {PasswordMin} to {PasswordMax} characters.");
        var account = new Account(name, s_hasher.HashPassword(_nobody, Composition.Compose(password)), isAdmin || code.Length > 0);
        switch (accounts.Add(account, code))
        {
            case Accounts.Outcome.Taken:
                return AccountAnswer.Refuse(StatusCodes.Status409Conflict, $"'{name}' is taken, or looks like a name that is. Choose another one.");
            case Accounts.Outcome.WrongCode:
                throttle.Fail(source);
                return AccountAnswer.Refuse(StatusCodes.Status403Forbidden, WrongCode);
            default:
                return AccountAnswer.For(account);
        }
    }

    /// <param name="order">Name, password and, for somebody who is to become an admin, the one-time code.</param>
    /// <param name="source">Whose failures are counted together.</param>
    public AccountAnswer SignIn(AccountOrder order, string source)
    {
        var (name, fault) = AccountName.Read(order.Name);
        var tried = Skeleton.Of(name);
        if (throttle.WaitOf(source, tried) is var wait && wait > TimeSpan.Zero) return AccountAnswer.Later(wait);
        var account = fault is null ? accounts.Find(name) : null;
        if (account?.Password is null) account = _nobody;
        var password = order.Password is { Length: <= PasswordMax } given ? Composition.Compose(given) : "";
        var match = s_hasher.VerifyHashedPassword(account, account.Password!, password);
        if (match == PasswordVerificationResult.Failed || account == _nobody)
        {
            throttle.Fail(source, tried);
            return AccountAnswer.Refuse(StatusCodes.Status401Unauthorized, "No account has this name and this password.");
        }
        throttle.Forget(source, tried);
        if (match == PasswordVerificationResult.SuccessRehashNeeded) account = accounts.Rehash(account, s_hasher.HashPassword(account, password));
        if (order.Code is not { Length: > 0 } code || account.IsAdmin) return AccountAnswer.For(account);
        if (accounts.Promote(account.Name, code)) return AccountAnswer.For(account with { IsAdmin = true });
        throttle.Fail(source);
        return AccountAnswer.Refuse(StatusCodes.Status403Forbidden, WrongCode);
    }
}
