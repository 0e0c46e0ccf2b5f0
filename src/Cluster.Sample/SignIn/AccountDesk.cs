using Microsoft.AspNetCore.Identity;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>Makes accounts, opens them and changes their passwords. Each call takes a tenth of a second of a core, for the password.</summary>
internal sealed class AccountDesk(Accounts accounts, AccountBook book, Throttle throttle)
{
    private const int PasswordMin = 8;
    private const int PasswordMax = 200;

    private static readonly PasswordHasher<Account> s_hasher = new();

    private static readonly Refusal s_wrongCode = new(
        Status403Forbidden,
        "WrongCode",
        "This one-time code is not valid, or was used. It stands in the log of a server that has no admin yet."
    );

    private static readonly Refusal s_badPassword = new(
        Status400BadRequest,
        "BadPassword",
        $"Give a password of {PasswordMin} to {PasswordMax} characters."
    );

    /// <summary>Compared where there is no account, so that the answer takes as long. Nobody knows its password.</summary>
    private readonly Account _nobody = new("", s_hasher.HashPassword(null!, Guid.NewGuid().ToString()), false);

    /// <param name="order">Name, password and, for an admin, the one-time code.</param>
    /// <param name="source">Whose failures are counted together.</param>
    /// <param name="isOpen">Whether somebody without a code may make an account.</param>
    /// <param name="isAdmin">Whether it is to be that of an admin.</param>
    public AccountAnswer Register(AccountOrder order, string source, bool isOpen, bool isAdmin = false)
    {
        var code = order.Code ?? "";
        if (throttle.WaitOf(source) is var wait && wait > TimeSpan.Zero)
            return Refusal.Later(wait);
        if (!isOpen && code.Length == 0)
            return new Refusal(
                Status403Forbidden,
                "NoRegistration",
                "People cannot make their own account here. Ask an admin for one."
            );
        var (name, fault) = AccountName.Read(order.Name);
        if (fault is not null)
            return new Refusal(Status400BadRequest, "BadName", fault);
        if (HashOf(order.Password) is not { } hash)
            return s_badPassword;
        var account = new Account(name, hash, isAdmin || code.Length > 0);
        switch (accounts.Add(account, code))
        {
            case Accounts.Outcome.Taken:
                return Refusal.Taken(name);
            case Accounts.Outcome.WrongCode:
                throttle.Fail(source);
                return s_wrongCode;
            default:
                return account;
        }
    }

    /// <param name="order">Name, password and, for somebody who is to become an admin, the one-time code.</param>
    /// <param name="source">Whose failures are counted together.</param>
    public AccountAnswer SignIn(AccountOrder order, string source)
    {
        var (name, fault) = AccountName.Read(order.Name);
        var tried = Skeleton.Of(name);
        if (throttle.WaitOf(source, tried) is var wait && wait > TimeSpan.Zero)
            return Refusal.Later(wait);
        var account = fault is null ? accounts.Find(name) : null;
        if (account?.Password is null)
            account = _nobody;
        var password = order.Password is { Length: <= PasswordMax } given ? Composition.Compose(given) : "";
        var match = s_hasher.VerifyHashedPassword(account, account.Password!, password);
        if (match == PasswordVerificationResult.Failed || account == _nobody)
        {
            throttle.Fail(source, tried);
            return new Refusal(Status401Unauthorized, "WrongPassword", "No account has this name and this password.");
        }
        throttle.Forget(source, tried);
        if (book.Find(account.Name) is { Locked: true })
            return new Refusal(Status403Forbidden, "AccountLocked", "This account is locked. Ask an admin.");
        if (match == PasswordVerificationResult.SuccessRehashNeeded)
            account = accounts.Rehash(account, s_hasher.HashPassword(account, password));
        if (order.Code is not { Length: > 0 } code || account.IsAdmin)
            return account;
        if (accounts.Promote(account.Name, code))
            return account with { IsAdmin = true };
        throttle.Fail(source);
        return s_wrongCode;
    }

    /// <summary>Needs the present password, and ends all sessions but the one that asks. Returns null when it is done.</summary>
    public Refusal? ChangePassword(string name, AccountOrder order, string session, string source)
    {
        if (HashOf(order.NewPassword) is not { } hash)
            return s_badPassword;
        var (account, refusal) = SignIn(new AccountOrder(name, order.Password), source);
        var wrong = new Refusal(Status403Forbidden, "WrongCurrentPassword", "The current password is wrong.");
        if (account is null)
            return refusal!.Status == Status401Unauthorized ? wrong : refusal;
        return accounts.SetPassword(name, hash, account.Password, session) ? null : wrong;
    }

    /// <summary>For admins. It ends all sessions of the account. Returns null when it is done.</summary>
    public Refusal? ResetPassword(string name, string? password) =>
        HashOf(password) is not { } hash ? s_badPassword
        : accounts.SetPassword(name, hash) ? null
        : Refusal.NoPassword;

    private string? HashOf(string? password) =>
        password is { Length: >= PasswordMin and <= PasswordMax }
            ? s_hasher.HashPassword(_nobody, Composition.Compose(password))
            : null;
}
