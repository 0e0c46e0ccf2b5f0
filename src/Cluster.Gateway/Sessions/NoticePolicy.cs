using System.Security.Claims;
using System.Security.Cryptography;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Feed;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>
/// Asks the application's policy about a notice, with the claims of its recipient's latest sign-in. Thread-safe.
/// </summary>
internal sealed class NoticePolicy(
    IServiceProvider services,
    IChatHost host,
    IGatewayNode node,
    IOptions<ClusterGatewayOptions> options
) : INoticePolicy
{
    private static readonly TimeSpan s_writeTimeout = TimeSpan.FromMilliseconds(500);

    private readonly Lazy<SecretBox> _box = new(() => new(string.Join(',', node.Secrets), "actorcluster claims v1"));
    private readonly Lazy<Authorizer?> _authorizer = new(() => RoomPolicyAdapter.CreateAuthorizer(services, node));

    /// <summary>The hash of the claims that this node last stored for each user.</summary>
    private readonly RecentValues _written = new(TimeProvider.System);

    /// <summary>Whether the application has a handler or a webhook for notices or missed messages.</summary>
    public bool IsAsked => services.GetRequiredService<FeedFeature>().AsksPolicy;

    public async Task<bool> MayReadAsync(string user, string room)
    {
        if (_authorizer.Value is not { } authorizer)
            return true;
        var stored = await host.Store.ClaimsAsync(user).ConfigureAwait(false)
            ?? throw new CallFailedException(CallFailure.Unavailable, "The database is unavailable.");
        var principal = stored is [var data] && _box.Value.Decrypt(data) is var (text, _) ? Decode(text) : IdOnly(user);
        var decision = await authorizer
            .DecideAsync(new Caller(user, principal), RoomEffects.Read, room, asksForAdmin: false)
            .ConfigureAwait(false);
        return decision.Rejection is null;
    }

    /// <summary>
    /// Stores a user's claims, unless the same were stored recently. It waits only briefly. After a failure, the next
    /// request or connection tries again.
    /// </summary>
    public async Task StoreAsync(Credentials credentials)
    {
        if (credentials is not { User: { } user, Guest: null })
            return;
        var claims = Encode(credentials.Principal);
        var hash = Convert.ToBase64String(SHA256.HashData(claims));
        if (_written.Has(user, hash))
            return;
        await WriteAsync().WaitAsync(s_writeTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task WriteAsync()
        {
            var data = _box.Value.Encrypt(Convert.ToBase64String(claims));
            if (await host.Store.SetClaimsAsync(user, data).ConfigureAwait(false))
                _written.Set(user, hash);
        }
    }

    /// <summary>Makes a user's next sign-in store their claims again, after an erasure has deleted them.</summary>
    public void Forget(string user) => _written.Forget(user);

    private static byte[] Encode(ClaimsPrincipal principal)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        StoredPrincipal.Write(writer, principal);
        return bytes.ToArray();
    }

    private static ClaimsPrincipal Decode(string text)
    {
        using var reader = new BinaryReader(new MemoryStream(Convert.FromBase64String(text)));
        return new ClaimsPrincipal(reader);
    }

    /// <summary>Returns the principal of a user whose sign-in is unknown, as of one who has never connected.</summary>
    private ClaimsPrincipal IdOnly(string user)
    {
        string[] types = [options.Value.UserIdClaim ?? "sub", "sub", ClaimTypes.NameIdentifier, ClaimTypes.Name];
        return new(new ClaimsIdentity(types.Distinct().Select(type => new Claim(type, user)), "notice"));
    }
}
