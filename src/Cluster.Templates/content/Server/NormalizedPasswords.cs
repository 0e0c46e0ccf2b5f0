using System.Text;
using Microsoft.AspNetCore.Identity;

namespace Server;

/// <summary>Keyboards differ in how they encode "é". A password is the same on all of them.</summary>
public sealed class NormalizedPasswords : PasswordHasher<IdentityUser>
{
    public override string HashPassword(IdentityUser user, string password) =>
        base.HashPassword(user, Normalize(password));

    /// <summary>An imported account's password may have been hashed as it was typed.</summary>
    public override PasswordVerificationResult VerifyHashedPassword(
        IdentityUser user,
        string hashedPassword,
        string providedPassword
    )
    {
        var normalized = Normalize(providedPassword);
        var result = base.VerifyHashedPassword(user, hashedPassword, normalized);
        return result == PasswordVerificationResult.Failed && normalized != providedPassword
            ? base.VerifyHashedPassword(user, hashedPassword, providedPassword)
            : result;
    }

    private static string Normalize(string password) =>
        string.Concat(password.EnumerateRunes()).Normalize(NormalizationForm.FormKC);
}
