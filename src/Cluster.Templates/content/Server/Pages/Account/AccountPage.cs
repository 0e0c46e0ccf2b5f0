using System.Data.Common;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Server.Pages.Account;

/// <summary>A page that shows why Identity has rejected its form.</summary>
public abstract class AccountPage(SignInManager<IdentityUser> signIns) : PageModel
{
    public List<string> Problems { get; } = [];

    [TempData]
    public string? Notice { get; set; }

    protected SignInManager<IdentityUser> SignIns => signIns;

    protected UserManager<IdentityUser> Users => signIns.UserManager;

    protected bool IsRepeated(string? password, string? repeated)
    {
        if (password != repeated)
            Problems.Add("The two passwords differ.");
        return password == repeated;
    }

    protected async Task<bool> TrySaveAsync(Task<IdentityResult> change)
    {
        try
        {
            Problems.AddRange((await change).Errors.Select(error => error.Description));
        }
        catch (DbUpdateException failure)
            when (failure.InnerException
                    is DbException { SqlState: PostgresErrorCodes.UniqueViolation }
                        or SqliteException { SqliteExtendedErrorCode: SQLitePCL.raw.SQLITE_CONSTRAINT_UNIQUE }
            )
        {
            Problems.Add("This name or email address has just been taken.");
        }
        return Problems.Count == 0;
    }

    protected async Task<bool> CheckPasswordAsync(IdentityUser user, string? password, string ifWrong)
    {
        var isRight = await signIns.CanSignInAsync(user) && await Users.CheckPasswordAsync(user, password ?? "");
        if (!await CountAttemptAsync(user, isRight))
            Problems.Add("This account is locked, or has just changed. Try again later.");
        else if (!isRight)
            Problems.Add(ifWrong);
        return Problems.Count == 0;
    }

    /// <summary>Returns false if the attempt is rejected. SignInManager would count simultaneous attempts as one.</summary>
    private async Task<bool> CountAttemptAsync(IdentityUser user, bool isRight)
    {
        var (stamp, accounts) = (user.SecurityStamp, HttpContext.RequestServices.GetRequiredService<Accounts>());
        for (var conflicts = 0; conflicts < 10; conflicts++)
        {
            await accounts.Entry(user).ReloadAsync();
            if (user.SecurityStamp != stamp || await Users.IsLockedOutAsync(user))
                return false;
            var result = await (isRight ? Users.ResetAccessFailedCountAsync(user) : Users.AccessFailedAsync(user));
            if (result.Succeeded)
                return true;
            if (result.Errors.Any(error => error.Code != nameof(IdentityErrorDescriber.ConcurrencyFailure)))
                throw new InvalidOperationException($"A login attempt for {user.Id} could not be counted. {result}");
        }
        return false;
    }
}
