using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using Microsoft.EntityFrameworkCore;

namespace Server;

/// <summary>Who may register. Its table has one row.</summary>
public sealed class Registration
{
    public int Id { get; init; }

    /// <summary>Whether anybody may register. Until an admin decides, that is so only in Development.</summary>
    public bool? IsOpen { get; set; }

    /// <summary>The code in the link with which an admin invites people.</summary>
    public string InvitationCode { get; set; } = "";

    /// <summary>The code that makes its one user an admin; null once it is used.</summary>
    public string? AdminCode { get; set; }

    public static Claim AdminRole => new(ClaimTypes.Role, "admin");

    public static string NewCode() => RandomNumberGenerator.GetHexString(24, lowercase: true);

    /// <summary>Creates the row. While there is no admin, it logs the code, which proves access to the server.</summary>
    public static async Task PrepareAsync(IServiceProvider services, CancellationToken cancel)
    {
        var accounts = services.GetRequiredService<Accounts>();
        await accounts.Database.ExecuteSqlAsync(
            $"""INSERT INTO "Registration"("Id", "InvitationCode") VALUES(1, {NewCode()}) ON CONFLICT DO NOTHING""",
            cancel
        );
        var (type, role, fresh) = (AdminRole.Type, AdminRole.Value, NewCode());
        var hasAdmin = await accounts.UserClaims.AnyAsync(
            claim => claim.ClaimType == type && claim.ClaimValue == role,
            cancel
        );
        await accounts.Registration.ExecuteUpdateAsync(
            set => set.SetProperty(row => row.AdminCode, row => hasAdmin ? null : row.AdminCode ?? fresh),
            cancel
        );
        if (await accounts.Registration.Select(row => row.AdminCode).SingleAsync(cancel) is { } code)
            services
                .GetRequiredService<ILogger<Registration>>()
                .LogWarning("There is no admin yet. To become one, open /Account/Register?code={Code}", code);
    }

    public bool AdmitsAnybody(IHostEnvironment environment) => IsOpen ?? environment.IsDevelopment();

    public bool Invites(string? code) => Matches(code, InvitationCode);

    public bool MakesAdmin(string? code) => Matches(code, AdminCode);

    private static bool Matches(string? typed, string? code) =>
        typed is not null
        && code is not null
        && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(typed.Trim().ToLowerInvariant()),
            Encoding.UTF8.GetBytes(code)
        );
}
