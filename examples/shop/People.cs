using System.Security.Claims;
using ActorCluster.Users;

namespace Shop;

/// <summary>The shop's users. A customer can reach the support, but no other customer.</summary>
internal sealed class People : IUserDirectory
{
    public const string Support = "support";

    public static readonly Dictionary<string, string> Names = new()
    {
        ["c-17"] = "Ann Lee",
        ["c-42"] = "Bob Ng",
        [Support] = "Shop support",
    };

    public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel)
    {
        var (asker, id) = (caller.FindFirstValue(ClaimTypes.NameIdentifier), name.ToLowerInvariant());
        return new(Names.ContainsKey(id) && (asker == Support || id == Support || id == asker) ? id : null);
    }
}
