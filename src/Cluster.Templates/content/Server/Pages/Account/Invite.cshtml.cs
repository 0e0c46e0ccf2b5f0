using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;
using Microsoft.EntityFrameworkCore;

namespace Server.Pages.Account;

/// <summary>Where an admin decides who may register.</summary>
[Authorize("operators")]
public sealed class InviteModel(SignInManager<IdentityUser> signIns, Accounts accounts, IHostEnvironment environment)
    : AccountPage(signIns)
{
    public string? Link { get; private set; }

    public bool IsOpen { get; private set; }

    public async Task OnGetAsync()
    {
        var registration = await accounts.Registration.SingleAsync();
        Link = Url.PageLink("Register", values: new { code = registration.InvitationCode });
        IsOpen = registration.AdmitsAnybody(environment);
    }

    public Task<IActionResult> OnPostLinkAsync() =>
        ChangeAsync(row => row.InvitationCode = Registration.NewCode(), "The former link no longer works.");

    public Task<IActionResult> OnPostOpenAsync(bool isOpen) =>
        ChangeAsync(row => row.IsOpen = isOpen, isOpen ? "Anybody can register." : "People need the link to register.");

    private async Task<IActionResult> ChangeAsync(Action<Registration> change, string notice)
    {
        change(await accounts.Registration.SingleAsync());
        await accounts.SaveChangesAsync();
        Notice = notice;
        return RedirectToPage();
    }
}
