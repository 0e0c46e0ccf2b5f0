using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Identity;

namespace Server;

/// <summary>Users log in with their email address. The user name is the unique name that others see.</summary>
public sealed class AccountRules : IdentityErrorDescriber, ILookupNormalizer
{
    public const int PasswordLength = 10;

    public static void Configure(IdentityOptions options)
    {
        options.User = new() { RequireUniqueEmail = true, AllowedUserNameCharacters = "" };
        options.Password = new()
        {
            RequiredLength = PasswordLength,
            RequireDigit = false,
            RequireLowercase = false,
            RequireUppercase = false,
            RequireNonAlphanumeric = false,
        };
    }

    /// <summary>Removes extra spaces, and the invisible characters that no script or emoji needs.</summary>
    public static string Clean(string? typed) =>
        Keep(typed ?? "", rune => IsVisible(rune) || rune.Value is 0x200C or 0x200D or 0xFE0F, NormalizationForm.FormC);

    /// <summary>Returns the form in which names are compared: without case, accents, width and invisible characters.</summary>
    [return: NotNullIfNotNull(nameof(name))]
    public string? NormalizeName(string? name) =>
        name is null
            ? null
            : Keep(NormalizeEmail(name).Normalize(NormalizationForm.FormD), IsNoAccent, NormalizationForm.FormC);

    [return: NotNullIfNotNull(nameof(email))]
    public string? NormalizeEmail(string? email) =>
        email is null ? null : Keep(email, IsVisible, NormalizationForm.FormKC).ToUpperInvariant();

    public override IdentityError InvalidUserName(string? userName) =>
        new()
        {
            Code = nameof(InvalidUserName),
            Description = "Give a name of up to 50 characters, with a letter and no @.",
        };

    public override IdentityError DuplicateUserName(string userName) =>
        new()
        {
            Code = nameof(DuplicateUserName),
            Description = "Somebody else has this name. Add an initial to yours.",
        };

    public override IdentityError InvalidEmail(string? email) =>
        new() { Code = nameof(InvalidEmail), Description = "Give an email address such as ann@example.org." };

    public override IdentityError ConcurrencyFailure() =>
        new()
        {
            Code = nameof(ConcurrencyFailure),
            Description = "Another change was saved just now. Check and try again.",
        };

    private static string Keep(string text, Func<Rune, bool> isKept, NormalizationForm form)
    {
        var kept = string.Concat(text.EnumerateRunes().Where(isKept)).Normalize(form);
        return string.Join(' ', kept.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries));
    }

    private static bool IsNoAccent(Rune rune) => rune.Value is < 0x300 or > 0x36F;

    private static bool IsVisible(Rune rune) =>
        Rune.IsWhiteSpace(rune)
        || (
            Rune.GetUnicodeCategory(rune)
                is not (UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.OtherNotAssigned)
            // Fillers, the blank Braille pattern and variation selectors.
            && rune.Value is not (0x34F or 0x115F or 0x1160 or 0x2800 or 0x3164 or 0xFFA0)
            && rune.Value is not ((>= 0x180B and <= 0x180F) or (>= 0xFE00 and <= 0xFE0F) or (>= 0xE0100 and <= 0xE01EF))
        );
}
