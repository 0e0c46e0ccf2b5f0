using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Server.Pages.Account.Manage;

[Authorize]
public sealed class IndexModel(SignInManager<IdentityUser> signIns) : AccountPage(signIns)
{
    private const string Wrong = "Your current password is wrong.";

    public IdentityUser Own { get; private set; } = new();

    public override async Task OnPageHandlerExecutionAsync(
        PageHandlerExecutingContext context,
        PageHandlerExecutionDelegate next
    )
    {
        if (await Users.GetUserAsync(User) is not { } user)
        {
            context.Result = Challenge();
            return;
        }
        Own = user;
        await next();
    }

    public async Task<IActionResult> OnPostNameAsync(string? name)
    {
        // SetUserNameAsync would log out the user's other browsers.
        var former = Own.UserName;
        Own.UserName = AccountRules.Clean(name);
        if (await TrySaveAsync(Users.UpdateAsync(Own)))
            return Done("Your name was changed.");
        Own.UserName = former;
        return Page();
    }

    public async Task<IActionResult> OnPostPasswordAsync(string? current, string? password, string? repeated) =>
        IsRepeated(password, repeated)
        && await CheckPasswordAsync(Own, current, Wrong)
        && await TrySaveAsync(Users.ChangePasswordAsync(Own, current ?? "", password ?? ""))
            ? Done("Your password was changed, and your other browsers were logged out.")
            : Page();

    public async Task<IActionResult> OnPostDeleteAsync(string? current)
    {
        if (!await CheckPasswordAsync(Own, current, Wrong) || !await TrySaveAsync(Users.DeleteAsync(Own)))
            return Page();
        await SignIns.SignOutAsync();
        Notice = "Your account was deleted.";
        TempData["Deleted"] = Own.Id;
        return RedirectToPage("/Account/Login");
    }

    private RedirectToPageResult Done(string notice)
    {
        Notice = notice;
        return RedirectToPage();
    }
}
