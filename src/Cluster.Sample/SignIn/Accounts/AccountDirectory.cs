using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// The sample's user directory. Like the sign-in, it finds an account by any name that looks like the account's name
/// (see <see cref="Skeleton"/>). Users without an account, who come from a proxy or <c>?user=</c>, are identified by
/// their exact names.
/// </summary>
internal sealed class AccountDirectory(
    SampleStore store,
    ProfileRepository profileRepository,
    IPresence presence,
    SignInOptions options
) : IUserDirectory
{
    private readonly string _accounts = store.Address.Table("sample_account");
    private readonly string _profiles = store.Address.Table("sample_profile");
    private readonly string _lookalikesSql = DisplayNameSkeletons.LookalikesSql(store.Address);

    bool IUserDirectory.HidesNobody => true;

    public async ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel)
    {
        if (AcceptsAnyName(caller))
            return name;
        var accounts = await store.Reader.ReadAsync(
            new($"SELECT name FROM {_accounts} WHERE skeleton = @skeleton", ("skeleton", Skeleton.Of(name)))
            {
                Abandoned = cancel,
            },
            row => row.GetString(0)
        );
        // A name that starts with '@' belongs to a user of the authenticating proxy, who has no account.
        if (accounts.Contains(name) || (options.Proxy.Header.Length > 0 && name.StartsWith('@')))
            return name;
        // A user without an account may have connected under exactly this name. Prefer that user to an account whose
        // name only looks similar.
        if (await presence.OfAsync([name], cancel) is [{ IsOnline: true } or { LastSeen: not null }])
            return name;
        return accounts.FirstOrDefault() ?? await FindByDisplayNameAsync(name);
    }

    public async ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
        ClaimsPrincipal caller,
        IReadOnlyList<string> ids,
        CancellationToken cancel
    )
    {
        var sql = store.Address.Sql;
        var accounts = await ReadProfilesAsync(
            new(sql.Among("a.name", "ids"), ("ids", sql.List(ids))) { IsLookup = true, Abandoned = cancel }
        );
        var others = ids.Except(accounts.Select(profile => profile.Id))
            .Where(id => AcceptsAnyName(caller) || (options.Proxy.Header.Length > 0 && id.StartsWith('@')))
            .ToList();
        if (others.Count == 0)
            return accounts;

        // An imported author has a name, but no account.
        var names = (await new DisplayNames(store.Address, store.Reader).ReadAsync(others)).ToDictionary();
        return [.. accounts, .. others.Select(id => new UserProfile(id, names.GetValueOrDefault(id, id)))];
    }

    public async ValueTask<IReadOnlyList<UserProfile>> SearchAsync(
        ClaimsPrincipal caller,
        string text,
        int limit,
        CancellationToken cancel
    )
    {
        var (condition, values) = profileRepository.BuildSearchCondition(text);
        var where = $"{condition} AND coalesce(p.is_locked, 0) = 0 ORDER BY length(a.skeleton), a.name LIMIT @limit";
        return await ReadProfilesAsync(new(where, [.. values, ("limit", limit)]) { Abandoned = cancel });
    }

    /// <summary>
    /// Returns whether the caller was identified by <c>?user=</c>. For such a caller, every name is a valid user.
    /// </summary>
    private static bool AcceptsAnyName(ClaimsPrincipal caller) =>
        caller.Identity?.AuthenticationType == SampleIdentity.AuthenticationType;

    /// <summary>Returns the account that has this display name, or null unless there is exactly one.</summary>
    private async Task<string?> FindByDisplayNameAsync(string name) =>
        await ReadProfilesAsync(new("p.folded = @folded AND p.folded <> '' LIMIT 2", ("folded", TextFold.Fold(name))))
            is [var only]
            ? only.Id
            : null;

    private Task<List<UserProfile>> ReadProfilesAsync(StoreStatement where) =>
        store.Reader.ReadAsync(
            where with
            {
                Sql = $"""
                SELECT a.name, coalesce(nullif(p.display_name, ''), a.name), coalesce(p.is_locked, 0),
                    CASE WHEN EXISTS({_lookalikesSql}) THEN 1 ELSE 0 END
                FROM {_accounts} a LEFT JOIN {_profiles} p ON p.name = a.name
                WHERE {where.Sql}
                """,
            },
            row => new UserProfile(row.GetString(0), row.GetString(1))
            {
                IsLocked = row.GetInt32(2) != 0,
                IsAmbiguous = row.GetInt32(3) != 0,
            }
        );
}
