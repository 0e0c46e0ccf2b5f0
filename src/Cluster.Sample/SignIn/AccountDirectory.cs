using System.Security.Claims;
using ActorCluster.Presence;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.Sample.SignIn;

/// <summary>Resolves names as the sign-in does. Users without an account, of a proxy or of <c>?user=</c>, go by their exact names.</summary>
internal sealed class AccountDirectory(SampleStore store, IPresence presence, SignInOptions options) : IUserDirectory
{
    private readonly string _accounts = store.Address.Table("sample_account");

    public async ValueTask<string?> ResolveAsync(ClaimsPrincipal caller, string name, CancellationToken cancel)
    {
        if (NamesAnybody(caller)) return name;
        var accounts = await NamesAsync($"SELECT name FROM {_accounts} WHERE skeleton = @skeleton", ("skeleton", Skeleton.Of(name)));
        if (accounts.Contains(name) || (options.Proxy.Header.Length > 0 && name.StartsWith('@'))) return name;
        // Somebody who has connected under exactly this name is not taken for an account that looks like it.
        return await presence.OfAsync([name], cancel) is [{ IsOnline: true } or { LastSeen: not null }] ? name : accounts.FirstOrDefault();
    }

    public async ValueTask<IReadOnlyList<UserProfile>> DescribeAsync(ClaimsPrincipal caller, IReadOnlyList<string> ids, CancellationToken cancel)
    {
        if (NamesAnybody(caller)) return Profiles(ids);
        var sql = store.Address.Sql;
        var accounts = await NamesAsync($"SELECT name FROM {_accounts} WHERE {sql.Among("name", "ids")}", ("ids", sql.List(ids)));
        return Profiles(accounts.Union(ids.Where(id => options.Proxy.Header.Length > 0 && id.StartsWith('@'))));
    }

    public async ValueTask<IReadOnlyList<UserProfile>> SearchAsync(ClaimsPrincipal caller, string text, int limit, CancellationToken cancel) =>
        Skeleton.Of(text) is { Length: > 0 } part
            ? Profiles(await NamesAsync(
                $"SELECT name FROM {_accounts} WHERE {store.Address.Sql.Position}(skeleton, @part) > 0 ORDER BY length(skeleton), name LIMIT @limit",
                ("part", part), ("limit", limit)))
            : [];

    /// <summary>With <c>?user=</c> every name is a user.</summary>
    private static bool NamesAnybody(ClaimsPrincipal caller) => caller.Identity?.AuthenticationType == SampleIdentity.Way;

    private static List<UserProfile> Profiles(IEnumerable<string> names) => [.. names.Select(name => new UserProfile(name, name))];

    private Task<List<string>> NamesAsync(string sql, params (string Name, object Value)[] values) =>
        store.Reader.ReadAsync(new StoreStatement(sql, values), row => row.GetString(0));
}
