using System.Security.Claims;
using ActorCluster.Presence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.Sample.SignIn;

/// <summary>Resolves names as the sign-in does. Users without an account, of a proxy or of <c>?user=</c>, go by their exact names.</summary>
internal sealed class AccountDirectory(SampleStore store, AccountBook book, IPresence presence, SignInOptions options)
    : IUserDirectory
{
    private readonly string _accounts = store.Address.Table("sample_account");
    private readonly string _profiles = store.Address.Table("sample_profile");
    private readonly string _namesakes = NameLooks.Namesakes(store.Address);

    public async ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel)
    {
        if (NamesAnybody(caller))
            return name;
        var accounts = await NamesAsync(
            $"SELECT name FROM {_accounts} WHERE skeleton = @skeleton",
            ("skeleton", Skeleton.Of(name))
        );
        if (accounts.Contains(name) || (options.Proxy.Header.Length > 0 && name.StartsWith('@')))
            return name;
        // Somebody who has connected under exactly this name is not taken for an account that looks like it.
        if (await presence.OfAsync([name], cancel) is [{ IsOnline: true } or { LastSeen: not null }])
            return name;
        return accounts.FirstOrDefault() ?? await ByDisplayNameAsync(name);
    }

    public async ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(
        ClaimsPrincipal caller,
        IReadOnlyList<string> ids,
        CancellationToken cancel
    )
    {
        var sql = store.Address.Sql;
        var accounts = await ProfilesAsync(new(sql.Among("a.name", "ids"), ("ids", sql.List(ids))) { IsLookup = true });
        var others = ids.Where(id => NamesAnybody(caller) || (options.Proxy.Header.Length > 0 && id.StartsWith('@')));
        return [.. accounts.UnionBy(others.Select(id => new UserProfile(id, id)), profile => profile.Id)];
    }

    public async ValueTask<IReadOnlyList<UserProfile>> SearchAsync(
        ClaimsPrincipal caller,
        string text,
        int limit,
        CancellationToken cancel
    )
    {
        var (condition, values) = book.Matching(text);
        var where = $"{condition} AND coalesce(p.is_locked, 0) = 0 ORDER BY length(a.skeleton), a.name LIMIT @limit";
        return await ProfilesAsync(new(where, [.. values, ("limit", limit)]));
    }

    /// <summary>With <c>?user=</c> every name is a user.</summary>
    private static bool NamesAnybody(ClaimsPrincipal caller) =>
        caller.Identity?.AuthenticationType == SampleIdentity.Way;

    /// <summary>Null unless exactly one account has it.</summary>
    private async Task<string?> ByDisplayNameAsync(string name) =>
        await ProfilesAsync(new("p.folded = @folded AND p.folded <> '' LIMIT 2", ("folded", TextFold.Of(name))))
            is [var only]
            ? only.Id
            : null;

    private Task<List<UserProfile>> ProfilesAsync(StoreStatement where) =>
        store.Reader.ReadAsync(
            where with
            {
                Sql = $"""
                SELECT a.name, coalesce(nullif(p.display_name, ''), a.name), coalesce(p.is_locked, 0),
                    CASE WHEN EXISTS({_namesakes}) THEN 1 ELSE 0 END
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

    private Task<List<string>> NamesAsync(string sql, params (string Name, object Value)[] values) =>
        store.Reader.ReadAsync(new StoreStatement(sql, values), row => row.GetString(0));
}
