using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;
using ActorCluster.Entities;
using ActorCluster.Gateway;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.WebPush;

/// <summary>The routes by which a page subscribes. A body is what <c>PushSubscription.toJSON()</c> returns.</summary>
internal sealed class PushRoutes(IServiceProvider services, PushServices allowed) : IApiRoutes
{
    private const int EndpointCharactersMax = 2_048;

    /// <summary>Each visit renews a subscription, so this bounds how long a forgotten device gets pushes.</summary>
    private static readonly TimeSpan s_lifetimeMax = TimeSpan.FromDays(30);

    public IEnumerable<(string Method, string Pattern, Func<ApiCall, Task> Handle)> Routes =>
        [
            ("GET", "/push", WhenOn(KeyAsync)),
            ("PUT", "/push", WhenOn(SubscribeAsync)),
            ("DELETE", "/push", WhenOn(RemoveAsync)),
        ];

    // Routes are mapped before the node exists.
    private PushKeys Keys => services.GetRequiredService<PushKeys>();

    private PushStore Store => services.GetRequiredService<PushStore>();

    private static async Task<(Uri Endpoint, string P256dh, string Auth)> ReadAsync(ApiCall call)
    {
        try
        {
            var body = JsonElement.Parse(await call.Input.ReadBodyAsync().ConfigureAwait(false));
            var keys = body.TryGetProperty("keys", out var given) ? given : body;
            return
                TextOf(body, "endpoint") is { Length: <= EndpointCharactersMax } text
                && Uri.TryCreate(text, UriKind.Absolute, out var endpoint)
                ? (endpoint, TextOf(keys, "p256dh"), TextOf(keys, "auth"))
                : throw ApiProblem.Invalid($"endpoint must be a URL of at most {EndpointCharactersMax} characters.");
        }
        catch (Exception cause) when (cause is JsonException or InvalidOperationException)
        {
            throw ApiProblem.Invalid("The body must be a browser's push subscription, with endpoint and keys.");
        }

        static string TextOf(JsonElement parent, string name) =>
            parent.TryGetProperty(name, out var value) ? value.GetString()?.Trim() ?? "" : "";
    }

    /// <summary>Returns the bytes of a text in either kind of Base64; none if it is neither.</summary>
    private static byte[] BytesOf(string text)
    {
        text = text.Replace('+', '-').Replace('/', '_');
        return Base64Url.IsValid(text) ? Base64Url.DecodeFromChars(text) : [];
    }

    private static bool IsPublicKey(byte[] key)
    {
        if (key is not { Length: 65 } or not [4, ..])
            return false;
        try
        {
            var point = new ECPoint { X = key[1..33], Y = key[33..] };
            using var _ = ECDiffieHellman.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = point });
            return true;
        }
        catch (Exception cause) when (cause is CryptographicException or PlatformNotSupportedException)
        {
            return false; // The point is not on the curve. Windows reports that as the latter.
        }
    }

    private Func<ApiCall, Task> WhenOn(Func<ApiCall, Task> handle) =>
        call =>
            allowed.IsEmpty
                ? throw new ApiProblem("NotHosted", "Web Push is turned off, because WebPush:Services is empty.")
                : CallFailedException.OfStoreAsync(async () =>
                {
                    await handle(call).ConfigureAwait(false);
                    return true;
                });

    private async Task KeyAsync(ApiCall call)
    {
        var key = await Keys.GetAsync().ConfigureAwait(false);
        await call.ReplyAsync(json => json.WriteString("key", key.Public)).ConfigureAwait(false);
    }

    private async Task SubscribeAsync(ApiCall call)
    {
        var (endpoint, p256dh, auth) = await ReadAsync(call).ConfigureAwait(false);
        var service = allowed.Find(endpoint)
            ?? throw new ApiProblem("NotAllowed", $"The push service '{endpoint.Host}' is not in WebPush:Services.");
        if (!IsPublicKey(BytesOf(p256dh)) || BytesOf(auth).Length != 16)
            throw ApiProblem.Invalid(
                "keys must have p256dh, a P-256 public key, and auth, 16 bytes, both in Base64url."
            );
        var request = call.Context.Request;
        var hasToken = request.Headers.Authorization.Count > 0;
        var ticket = call.Context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Ticket;
        var device = new PushDevice(
            endpoint.AbsoluteUri,
            Base64Url.EncodeToString(BytesOf(p256dh)),
            Base64Url.EncodeToString(BytesOf(auth)),
            request.Headers.Origin.ToString(),
            call.Credentials.Principal
        )
        {
            EndsUnnoticed = !hasToken && ticket?.Properties is { IsPersistent: false, ExpiresUtc: not null },
        };

        // An access token expires within minutes, and says nothing of how long its sign-in lasts.
        var until = call.Gateway.UtcNow + s_lifetimeMax;
        if (!hasToken && call.Credentials.ExpiresAt is { } expiry && expiry < until)
            until = expiry;
        var key = await Keys.GetAsync().ConfigureAwait(false);
        var isAdmin =
            await services.GetRequiredService<PushContent>().QueueOfAsync(call.Caller).ConfigureAwait(false) is
            { IsOfAdmin: true };
        if (!await Store.TrySaveAsync(call.Caller.User, device, service, key, until, isAdmin).ConfigureAwait(false))
            throw new ApiProblem(
                "NotAllowed",
                $"You get notifications on {PushStore.DevicesMax} devices, which is the limit. "
                    + "Sign out on one of them, and it is forgotten at your next notification."
            );
        call.Context.Response.StatusCode = StatusCodes.Status204NoContent;
    }

    private async Task RemoveAsync(ApiCall call)
    {
        var id = PushDevice.IdOf((await ReadAsync(call).ConfigureAwait(false)).Endpoint.AbsoluteUri);
        await Store.RemoveAsync(call.Caller.User, id, data: null, CancellationToken.None).ConfigureAwait(false);
        call.Context.Response.StatusCode = StatusCodes.Status204NoContent;
    }
}
