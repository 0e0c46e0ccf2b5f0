using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Gateway;
using ActorCluster.Users;

namespace Cell;

/// <summary>A user who may take part in one room of another tenant.</summary>
internal sealed record Guest(string User, string Room);

/// <summary>
/// Keeps tenants apart. Each id of a user and each name of a room begins with its tenant and a dot, as in
/// <c>acme.ann</c>.
/// </summary>
internal sealed class People(IReadOnlyList<Guest> guests) : RoomPolicy, IUserDirectory
{
    public static string PrefixOf(string tenant) => $"{tenant}.";

    public static string NameOf(string tenant, string user) =>
        IsOf(tenant, user) ? user[PrefixOf(tenant).Length..] : user;

    public bool MayEnter(string tenant, string user) =>
        IsOf(tenant, user) || guests.Any(guest => guest.User == user && IsOf(tenant, guest.Room));

    /// <summary>Returns the rooms that the page shows to a user.</summary>
    public IEnumerable<string> RoomsOf(string user)
    {
        var tenant = user.Split('.')[0];
        var shared = guests.Where(guest => guest.User == user || IsOf(tenant, guest.Room));
        return shared.Select(guest => guest.Room).Prepend($"{PrefixOf(tenant)}lobby").Distinct();
    }

    public override ValueTask<string?> AuthorizeAsync(
        ClaimsPrincipal user,
        RoomWish wish,
        string room,
        CancellationToken cancel
    )
    {
        var (tenant, id) = (TenantOf(user), user.FindFirstValue(ClaimTypes.NameIdentifier)!);
        var isAllowed =
            RoomName.KindOf(room) == RoomKind.Direct
                ? RoomName.UsersOf(room).All(partner => IsOf(tenant, partner))
                : IsOf(tenant, RoomName.DisplayOf(room)) && (IsOf(tenant, id) || guests.Contains(new(id, room)));
        return new(isAllowed ? null : "This belongs to another organization.");
    }

    public override ValueTask<bool> IsAdminAsync(ClaimsPrincipal user, string? room, CancellationToken cancel) =>
        new(false);

    public ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel) =>
        new(MayEnter(TenantOf(caller), name) ? name : null);

    private static string TenantOf(ClaimsPrincipal user) => user.FindFirstValue(Tokens.TenantClaim)!;

    private static bool IsOf(string tenant, string name) =>
        name.Length > PrefixOf(tenant).Length && name.StartsWith(PrefixOf(tenant), StringComparison.Ordinal);
}
