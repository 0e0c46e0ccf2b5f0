using System.Collections.Concurrent;
using System.Security.Claims;
using System.Text.RegularExpressions;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The application's policy. Each sequence is a tenant that decides for its own rooms, and sees no other's.
/// Thread-safe.
/// </summary>
internal sealed partial class TenantPolicy : IRoomPolicy
{
    /// <summary>By the tag that ends all names of a sequence.</summary>
    public ConcurrentDictionary<string, PolicyModel> Tenants { get; } = [];

    public ValueTask<string?> AuthorizeAsync(ClaimsPrincipal user, RoomWish wish, string room, CancellationToken cancel)
    {
        var name = user.Identity!.Name!;
        var tag = Tag().Match(name).Value;
        if (Tenants[tag].FailsFor == name)
            throw new InvalidOperationException("The policy's database is unavailable.");
        var isAllowed =
            room.EndsWith(tag, StringComparison.Ordinal)
            && Tenants[tag].Allows(name, $"{wish}", Addresses.LabelOf(room));
        return new(isAllowed ? null : "The policy says no.");
    }

    public ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel)
    {
        var name = user.Identity!.Name!;
        return new(
            Tenants[Tag().Match(name).Value]
                .IsAdmin(name, room is null ? PolicyModel.AllRooms : Addresses.LabelOf(room))
        );
    }

    [GeneratedRegex(@"s\d+q")]
    private static partial Regex Tag();
}
