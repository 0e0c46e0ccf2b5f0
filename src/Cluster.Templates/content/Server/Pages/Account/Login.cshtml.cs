using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;

namespace Server.Pages.Account;

[AllowAnonymous]
public sealed class LoginModel(SignInManager<IdentityUser> signIns) : AccountPage(signIns)
{
    private const string Wrong = "The email address or the password is wrong.";

    [BindProperty]
    public string? Email { get; set; }

    public IActionResult OnGet(string? returnUrl) =>
        User.Identity?.IsAuthenticated == true ? Return(returnUrl) : Page();

    public async Task<IActionResult> OnPostAsync(string? password, bool remember, string? returnUrl)
    {
        var user = await Users.FindByEmailAsync(Email ?? "");
        if (user is null)
            Problems.Add(Wrong);
        if (user is null || !await CheckPasswordAsync(user, password, Wrong))
            return Page();
        await SignIns.SignInAsync(user, remember);
        return Return(returnUrl);
    }

    private LocalRedirectResult Return(string? url) =>
        LocalRedirect(Url.IsLocalUrl(url) && url.All(char.IsAscii) ? url : "~/");
}
