using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;
using Microsoft.Extensions.Options;

namespace ActorCluster.WebPush;

/// <summary>Makes one attempt to post a push to its service. Thread-safe.</summary>
internal sealed class PushClient : IDisposable
{
    private const int TokensMax = 1_000;
    private const int ReplyBytesMax = 16_384;

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<(string Contact, string Audience), (string Text, DateTime Until)> _tokens =
    [];
    private readonly HttpClient _http = new(new BufferedReplies());
    private readonly PushServiceClient _client;
    private readonly string _contact;

    public PushClient(IOptions<WebPushOptions> options)
    {
        _contact = options.Value.Contact.Trim();
        _client = new(_http) { AutoRetryAfter = false, DefaultTimeToLive = (int)PushOutcome.Lifetime.TotalSeconds };
    }

    public static bool IsContact(string text) =>
        Uri.IsWellFormedUriString(text, UriKind.Absolute)
        && (
            text.StartsWith("mailto:", StringComparison.Ordinal) || text.StartsWith("https:", StringComparison.Ordinal)
        );

    public async Task<PushOutcome> SendAsync(
        PushKey key,
        PushDevice device,
        string room,
        string content,
        CancellationToken stop
    )
    {
        var subscription = new PushSubscription { Endpoint = device.Endpoint };
        subscription.SetKey(PushEncryptionKeyName.P256DH, device.P256dh);
        subscription.SetKey(PushEncryptionKeyName.Auth, device.Auth);

        // By its topic, a push replaces one that the service still holds. It must not reveal the room.
        var topic = HMACSHA256.HashData(Encoding.UTF8.GetBytes(device.Auth), Encoding.UTF8.GetBytes(room));
        var message = new PushMessage(content)
        {
            Topic = Base64Url.EncodeToString(topic.AsSpan(0, 24)),
            Urgency = PushMessageUrgency.High, // A sleeping phone holds back the others.
        };
        var contact = Array.Find([_contact, device.Origin], IsContact) ?? "https://localhost";
        using var authentication = new VapidAuthentication(key.Public, key.Private)
        {
            Subject = contact,
            TokenCache = new Tokens(this, contact),
        };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(s_timeout);
        try
        {
            await _client
                .RequestPushMessageDeliveryAsync(subscription, message, authentication, limit.Token)
                .ConfigureAwait(false);
            return new(PushResult.Done);
        }
        catch (PushServiceClientException cause)
        {
            var body = string.Concat(cause.Body.Take(200).Select(one => char.IsControl(one) ? ' ' : one));
            var pause = cause.Headers.RetryAfter?.Delta ?? (cause.Headers.RetryAfter?.Date - DateTimeOffset.UtcNow);
            var advice =
                cause.StatusCode == HttpStatusCode.Forbidden && _contact.Length == 0
                    ? $" The service may not accept {contact} as your contact; set WebPush:Contact to a mailto: URL."
                    : "";
            return new(
                PushOutcome.ResultOf(cause.StatusCode),
                $"status {(int)cause.StatusCode} {body}{advice}",
                pause ?? default
            );
        }
        catch (Exception cause) when (cause is HttpRequestException or IOException)
        {
            return new(PushResult.Failed, cause.GetBaseException().Message);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return new(PushResult.Failed, $"no reply within {s_timeout.TotalSeconds} s");
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>Apple's service asks for a token to be kept for at least an hour.</summary>
    private sealed class Tokens(PushClient client, string contact) : IVapidTokenCache
    {
        public string? Get(string audience) =>
            client._tokens.TryGetValue((contact, audience), out var token) && DateTime.UtcNow < token.Until
                ? token.Text
                : null;

        public void Put(string audience, DateTimeOffset expiration, string token)
        {
            if (client._tokens.Count >= TokensMax)
                client._tokens.Clear();
            client._tokens[(contact, audience)] = (token, expiration.UtcDateTime.AddHours(-1));
        }
    }

    /// <summary>The library reads an error's body without a limit on its size or time.</summary>
    private sealed class BufferedReplies()
        : DelegatingHandler(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                ActivityHeadersPropagator = null,
                PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            }
        )
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
            using var content = response.Content;
            var bytes = new byte[ReplyBytesMax];
            var stream = await content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);
            var length = await stream
                .ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, cancellationToken)
                .ConfigureAwait(false);
            response.Content = new ByteArrayContent(bytes, 0, length);
            return response;
        }
    }
}
