using ActorCluster.ChatRooms;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;
using Microsoft.EntityFrameworkCore;

namespace Server.Pages.Account;

[AllowAnonymous]
public sealed class RegisterModel(
    SignInManager<IdentityUser> signIns,
    Accounts accounts,
    IChatRooms rooms,
    IHostEnvironment environment
) : AccountPage(signIns)
{
    [BindProperty]
    public string? Name { get; set; }

    [BindProperty]
    public string? Email { get; set; }

    /// <summary>The code of an invitation or of the first admin, from the link.</summary>
    [BindProperty(SupportsGet = true)]
    public string? Code { get; set; }

    public bool IsAdmitted { get; private set; }

    public bool BecomesAdmin { get; private set; }

    public async Task OnGetAsync() => await AdmitAsync();

    public async Task<IActionResult> OnPostAsync(string? password, string? repeated)
    {
        if (!await AdmitAsync() || !IsRepeated(password, repeated))
            return Page();
        await Lobby.EnsureAsync(rooms);
        var user = new IdentityUser(AccountRules.Clean(Name)) { Email = AccountRules.Clean(Email) };
        await using var transaction = BecomesAdmin ? await accounts.Database.BeginTransactionAsync() : null;
        if (BecomesAdmin && !await TakeAdminCodeAsync())
            return Page();
        if (!await TrySaveAsync(Users.CreateAsync(user, password ?? "")))
            return Page();
        if (BecomesAdmin && !await TrySaveAsync(Users.AddClaimAsync(user, Registration.AdminRole)))
            return Page();
        if (transaction is not null)
            await transaction.CommitAsync();
        await SignIns.SignInAsync(user, isPersistent: false);
        return LocalRedirect(BecomesAdmin ? "~/Account/Invite" : "~/");
    }

    /// <summary>Of several who use the link at once, only one gets the code.</summary>
    private async Task<bool> TakeAdminCodeAsync()
    {
        var taken = await accounts
            .Registration.Where(row => row.AdminCode != null)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.AdminCode, (string?)null));
        if (taken == 0)
            Problems.Add("This link has just been used.");
        return taken > 0;
    }

    private async Task<bool> AdmitAsync()
    {
        var registration = await accounts.Registration.AsNoTracking().SingleAsync();
        BecomesAdmin = registration.MakesAdmin(Code);
        IsAdmitted = BecomesAdmin || registration.Invites(Code) || registration.AdmitsAnybody(environment);
        if (!IsAdmitted)
            Problems.Add(
                registration.AdminCode is not null ? "This server has no admin yet. Its log has the link for the first."
                : Code is null ? "You need an invitation to register. Ask an admin for the link."
                : "This link is no longer valid. Ask an admin for a new one."
            );
        return IsAdmitted;
    }
}
