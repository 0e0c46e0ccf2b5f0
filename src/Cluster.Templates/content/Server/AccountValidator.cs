using System.Text;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Server;

/// <summary>
/// Checks new and changed names and addresses. Identity validates each update, so a stored name that breaks the rules
/// would otherwise prevent locks and new passwords.
/// </summary>
public sealed class AccountValidator(Accounts accounts, IdentityErrorDescriber errors)
    : UserValidator<IdentityUser>(errors)
{
    private static readonly string[] s_reserved =
    [
        Assistant.Profile.DisplayName,
        Lobby.Owner.DisplayName,
        "System",
        "Deleted account",
    ];

    public override async Task<IdentityResult> ValidateAsync(UserManager<IdentityUser> manager, IdentityUser user)
    {
        var entry = accounts.Entry(user);
        var stored = entry.State == EntityState.Detached ? null : (IdentityUser)entry.OriginalValues.ToObject();
        if (stored is not null && (stored.UserName, stored.Email) == (user.UserName, user.Email))
            return IdentityResult.Success;

        var name = manager.NormalizeName(user.UserName) ?? "";
        var isName = name.Length <= 50 && name.EnumerateRunes().Any(Rune.IsLetter) && !name.Contains('@');
        if (!isName || user.UserName!.Length > 100 || Guid.TryParse(name, out _))
            return IdentityResult.Failed(Describer.InvalidUserName(name));
        if (s_reserved.Any(reserved => name == manager.NormalizeName(reserved)))
            return IdentityResult.Failed(Describer.DuplicateUserName(user.UserName));
        return user.Email is { Length: <= 254 } && user.Email.All(character => character is > ' ' and <= '~')
            ? await base.ValidateAsync(manager, user)
            : IdentityResult.Failed(Describer.InvalidEmail(user.Email));
    }
}
