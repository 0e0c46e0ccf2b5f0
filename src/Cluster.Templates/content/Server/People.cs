using System.Security.Claims;
using ActorCluster.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Server;

/// <summary>Tells the chat which users exist, and their names. It never reveals an email address.</summary>
public sealed class People(UserManager<IdentityUser> users) : IUserDirectory
{
    public async ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
        (await users.FindByIdAsync(name) ?? await users.FindByNameAsync(name))?.Id;

    public async ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
        ClaimsPrincipal caller,
        IReadOnlyList<string> ids,
        CancellationToken cancel
    ) =>
        await users
            .Users.Where(user => ids.Contains(user.Id))
            .Select(user => new UserProfile(user.Id, user.UserName!))
            .ToListAsync(cancel);

    public async ValueTask<IReadOnlyList<UserProfile>> SearchAsync(
        ClaimsPrincipal caller,
        string text,
        int limit,
        CancellationToken cancel
    )
    {
        var wanted = users.NormalizeName(text);
        return await users
            .Users.Where(user => user.NormalizedUserName!.Contains(wanted))
            .OrderBy(user => user.UserName!.Length)
            .Take(limit)
            .Select(user => new UserProfile(user.Id, user.UserName!))
            .ToListAsync(cancel);
    }
}
