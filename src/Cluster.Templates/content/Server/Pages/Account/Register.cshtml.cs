using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;

namespace Server.Pages.Account;

[AllowAnonymous]
public sealed class RegisterModel(SignInManager<IdentityUser> signIns) : AccountPage(signIns)
{
    [BindProperty]
    public string? Name { get; set; }

    [BindProperty]
    public string? Email { get; set; }

    public async Task<IActionResult> OnPostAsync(string? password, string? repeated)
    {
        var user = new IdentityUser(AccountRules.Clean(Name)) { Email = AccountRules.Clean(Email) };
        if (!IsRepeated(password, repeated) || !await TrySaveAsync(Users.CreateAsync(user, password ?? "")))
            return Page();
        await SignIns.SignInAsync(user, isPersistent: false);
        return LocalRedirect("~/");
    }
}
