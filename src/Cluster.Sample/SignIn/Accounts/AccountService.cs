using ADRaffy.ENSNormalize;
using Microsoft.AspNetCore.Identity;
using static Microsoft.AspNetCore.Http.StatusCodes;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Registers accounts, verifies passwords and changes them. Each call uses about 0.1 s of CPU time to hash the
/// password.
/// </summary>
internal sealed class AccountService(
    Accounts accounts,
    ProfileRepository profileRepository,
    Throttle throttle,
    IPasswordHasher<Account> hasher
)
{
    // The limits of a password's length, in UTF-16 code units.
    private const int PasswordMin = 8;
    private const int PasswordMax = 200;

    private static readonly Rejection s_wrongCode = new(
        Status403Forbidden,
        "WrongCode",
        "This one-time code is not valid, or was already used. A server without an admin logs the valid code."
    );

    private static readonly Rejection s_badPassword = new(
        Status400BadRequest,
        "BadPassword",
        $"Give a password of {PasswordMin} to {PasswordMax} characters."
    );

    /// <summary>
    /// A dummy account with a random password. A sign-in to an account that does not exist is verified against this
    /// one, so that the response time does not reveal which accounts exist.
    /// </summary>
    private readonly Account _dummyAccount = new("", hasher.HashPassword(null!, Guid.NewGuid().ToString()), false);

    /// <summary>Creates an account.</summary>
    /// <param name="request">The name, the password and, for the first admin, the one-time code.</param>
    /// <param name="source">The caller's network address, by which failures are throttled.</param>
    /// <param name="isOpen">Whether registration without a code is allowed.</param>
    /// <param name="isAdmin">Whether the new account gets the admin role.</param>
    public AccountResult Register(AccountRequest request, string source, bool isOpen, bool isAdmin = false)
    {
        var code = request.Code ?? "";
        if (throttle.GetWait(source) is var wait && wait > TimeSpan.Zero)
            return Rejection.TooManyTries(wait);
        if (!isOpen && code.Length == 0)
            return new Rejection(
                Status403Forbidden,
                "NoRegistration",
                "Users cannot create their own account here. Ask an admin for one."
            );
        var (name, error) = AccountName.Parse(request.Name);
        if (error is not null)
            return new Rejection(Status400BadRequest, "BadName", error);
        if (TryHash(request.Password) is not { } hash)
            return s_badPassword;
        if (request.Name != name && accounts.Find(request.Name!) is not null)
            return Rejection.NameTaken(name);
        var account = new Account(name, hash, isAdmin || code.Length > 0);
        switch (accounts.Add(account, code))
        {
            case Accounts.Outcome.Taken:
                return Rejection.NameTaken(name);
            case Accounts.Outcome.WrongCode:
                throttle.RecordFailure(source);
                return s_wrongCode;
            default:
                return account;
        }
    }

    /// <summary>Verifies a name and password, and returns the account.</summary>
    /// <param name="request">The name, the password and, to become the first admin, the one-time code.</param>
    /// <param name="source">The caller's network address, by which failures are throttled.</param>
    public AccountResult SignIn(AccountRequest request, string source)
    {
        var (name, error) = AccountName.Parse(request.Name);
        var nameKey = Skeleton.Of(name);
        if (throttle.GetWait(source, nameKey) is var wait && wait > TimeSpan.Zero)
            return Rejection.TooManyTries(wait);
        // An account may be stored under its name as it was typed, which normalizing would change.
        var account = error is null ? accounts.Find(request.Name!) ?? accounts.Find(name) : null;
        if (account?.Password is null)
            account = _dummyAccount;
        var password = request.Password is { Length: <= PasswordMax } given ? given : "";
        var match = Verify(account, password);
        if (match == PasswordVerificationResult.Failed || account == _dummyAccount)
        {
            throttle.RecordFailure(source, nameKey);
            return new Rejection(Status401Unauthorized, "WrongPassword", "The name or the password is wrong.");
        }
        throttle.Forget(source, nameKey);
        if (profileRepository.Find(account.Name) is { Locked: true })
            return new Rejection(Status403Forbidden, "AccountLocked", "This account is locked. Ask an admin.");
        if (match == PasswordVerificationResult.SuccessRehashNeeded)
            account = accounts.Rehash(account, hasher.HashPassword(account, ENSNormalize.NF.NFC(password)));
        if (request.Code is not { Length: > 0 } code || account.IsAdmin)
            return account;
        if (accounts.Promote(account.Name, code))
            return account with { IsAdmin = true };
        throttle.RecordFailure(source);
        return s_wrongCode;
    }

    /// <summary>
    /// Changes a password after verifying the current one, and ends all sessions except the caller's. Returns null on
    /// success.
    /// </summary>
    public Rejection? ChangePassword(string name, AccountRequest request, string session, string source)
    {
        if (TryHash(request.NewPassword) is not { } hash)
            return s_badPassword;
        var (account, rejection) = SignIn(new AccountRequest(name, request.Password), source);
        var wrongPassword = new Rejection(Status403Forbidden, "WrongCurrentPassword", "The current password is wrong.");
        if (account is null)
            return rejection!.Status == Status401Unauthorized ? wrongPassword : rejection;
        return accounts.SetPassword(name, hash, account.Password, session) ? null : wrongPassword;
    }

    /// <summary>
    /// Sets a password on behalf of an admin, and ends all the account's sessions. Returns null on success.
    /// </summary>
    public Rejection? ResetPassword(string name, string? password)
    {
        if (TryHash(password) is not { } hash)
            return s_badPassword;
        return accounts.SetPassword(name, hash) ? null : Rejection.NoPassword;
    }

    /// <summary>A stored hash is of the password's composed form (NFC), or of the password as it was typed.</summary>
    private PasswordVerificationResult Verify(Account account, string password) =>
        ((string[])[ENSNormalize.NF.NFC(password), password])
            .Distinct()
            .Select(form => hasher.VerifyHashedPassword(account, account.Password!, form))
            .FirstOrDefault(match => match != PasswordVerificationResult.Failed);

    /// <summary>Returns the password's hash, or null if its length is not allowed.</summary>
    private string? TryHash(string? password) =>
        password is { Length: >= PasswordMin and <= PasswordMax }
            ? hasher.HashPassword(_dummyAccount, ENSNormalize.NF.NFC(password))
            : null;
}
