using System.Security.Claims;
using ActorCluster.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Server;

/// <summary>Tells the chat which users exist, and their names. It never reveals an email address.</summary>
public sealed class People(UserManager<IdentityUser> users, IConfiguration settings) : IUserDirectory
{
    /// <summary>The users that have no account. Add your own bots here.</summary>
    private readonly UserProfile[] _bots = Assistant.IsConfigured(settings) ? [Assistant.Profile] : [];

    /// <summary>Lets a node reuse profiles for all clients. Remove this if you hide users from each other.</summary>
    public bool IsSameForAllCallers => true;

    public async ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
        _bots.FirstOrDefault(bot => bot.Id.Equals(name, StringComparison.OrdinalIgnoreCase))?.Id
        ?? (await users.FindByIdAsync(name) ?? await users.FindByNameAsync(name))?.Id;

    public async ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
        ClaimsPrincipal caller,
        IReadOnlyList<string> ids,
        CancellationToken cancel
    ) =>
        [
            .. _bots.Append(Lobby.Owner).Where(bot => ids.Contains(bot.Id)),
            .. await users
                .Users.Where(user => ids.Contains(user.Id))
                .Select(user => new UserProfile(user.Id, user.UserName!))
                .ToListAsync(cancel),
        ];

    public async ValueTask<IReadOnlyList<UserProfile>> SearchAsync(
        ClaimsPrincipal caller,
        string text,
        int limit,
        CancellationToken cancel
    )
    {
        var wanted = users.NormalizeName(text);
        var people = await users
            .Users.Where(user => user.NormalizedUserName!.Contains(wanted))
            .OrderBy(user => user.UserName!.Length)
            .Take(limit)
            .Select(user => new UserProfile(user.Id, user.UserName!))
            .ToListAsync(cancel);
        return [.. _bots.Where(bot => users.NormalizeName(bot.DisplayName).Contains(wanted)), .. people];
    }
}
