using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests.Push;

/// <summary>A push service on loopback. It checks VAPID (RFC 8292), and its devices decrypt by RFC 8291.</summary>
internal sealed class MockPushService : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, Device> _devices = [];
    private readonly WebApplication _app;

    public MockPushService()
    {
        var builder = WebApplication.CreateSlimBuilder([
            "--urls=http://127.0.0.1:0",
            "--hostBuilder:reloadConfigOnChange=false",
        ]);
        builder.Logging.ClearProviders();
        _app = builder.Build();
        _app.Run(context => _devices[context.Request.Path.Value![1..]].ReceiveAsync(context));
    }

    public string Url => _app.Urls.Single();

    public Task StartAsync() => _app.StartAsync();

    public Device NewDevice(string serverKey)
    {
        var id = $"{Guid.NewGuid()}";
        return _devices[id] = new($"{Url}/{id}", serverKey);
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    internal sealed class Device(string endpoint, string serverKey)
    {
        public const int Never = 0;

        private readonly ECParameters _key = NewKey();
        private readonly byte[] _auth = RandomNumberGenerator.GetBytes(16);
        private int _requests;

        public string Endpoint => endpoint;

        public int Status { get; set; } = 201;

        public (string Name, string Value)? Header { get; set; }

        public int Requests => _requests;

        public ConcurrentQueue<JsonNode> Received { get; } = [];

        public IEnumerable<string> Texts => Received.Select(push => (string)push["text"]!);

        public string Json =>
            $$$"""{"endpoint":"{{{endpoint}}}","expirationTime":null,"keys":{"p256dh":"{{{Base64Url.EncodeToString(PublicKey)}}}","auth":"{{{Base64Url.EncodeToString(_auth)}}}"}}""";

        private byte[] PublicKey => [4, .. _key.Q.X!, .. _key.Q.Y!];

        public async Task ReceiveAsync(HttpContext context)
        {
            using var body = new MemoryStream();
            await context.Request.Body.CopyToAsync(body);
            var status =
                body.Length > 4_096 ? 413
                : IsSigned($"{context.Request.Headers.Authorization}") ? Status
                : 403;
            if (status == 201)
                Received.Enqueue(JsonNode.Parse(Decrypt(body.ToArray()))!);
            Interlocked.Increment(ref _requests);
            if (status == Never)
                await Task.Delay(Timeout.Infinite, context.RequestAborted);
            context.Response.StatusCode = status;
            if (Header is var (name, value))
                context.Response.Headers[name] = value;
        }

        private static ECParameters NewKey()
        {
            using var key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
            return key.ExportParameters(includePrivateParameters: true);
        }

        private static ECParameters PointOf(byte[] key) =>
            new()
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new() { X = key[1..33], Y = key[33..] },
            };

        private static byte[] Derive(byte[] key, int length, byte[] salt, ReadOnlySpan<byte> info) =>
            HKDF.DeriveKey(HashAlgorithmName.SHA256, key, length, salt, info.ToArray());

        private bool IsSigned(string header)
        {
            var token = header["vapid t=".Length..header.IndexOf(',')];
            var parts = token.Split('.');
            var claims = JsonNode.Parse(Base64Url.DecodeFromChars(parts[1]))!;
            using var key = ECDsa.Create(PointOf(Base64Url.DecodeFromChars(serverKey)));
            return header.EndsWith($"k={serverKey}", StringComparison.Ordinal)
                && (string?)claims["sub"] is not null
                && key.VerifyData(
                    Encoding.ASCII.GetBytes($"{parts[0]}.{parts[1]}"),
                    Base64Url.DecodeFromChars(parts[2]),
                    HashAlgorithmName.SHA256
                );
        }

        private byte[] Decrypt(byte[] body)
        {
            var (salt, theirs, record) = (body[..16], body[21..86], body[86..]);
            using var own = ECDiffieHellman.Create(_key);
            using var sender = ECDiffieHellman.Create(PointOf(theirs));
            var secret = Derive(
                own.DeriveRawSecretAgreement(sender.PublicKey),
                32,
                _auth,
                [.. "WebPush: info\0"u8, .. PublicKey, .. theirs]
            );
            using var cipher = new AesGcm(Derive(secret, 16, salt, "Content-Encoding: aes128gcm\0"u8), 16);
            var plain = new byte[record.Length - 16];
            cipher.Decrypt(
                Derive(secret, 12, salt, "Content-Encoding: nonce\0"u8),
                record[..^16],
                record[^16..],
                plain
            );
            return plain[..Array.LastIndexOf(plain, (byte)2)];
        }
    }
}
