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
        var result = await signIns.CheckPasswordSignInAsync(user, password ?? "", lockoutOnFailure: true);
        if (!result.Succeeded)
            Problems.Add(result.IsLockedOut ? "This account is locked. Try again later." : ifWrong);
        return result.Succeeded;
    }
}
