using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Common;

namespace ActorCluster.Membership;

/// <summary>
/// What nodes derive from <c>Cluster:Secret</c>: the certificate of their links, and a fingerprint by which they
/// compare secrets.
/// </summary>
/// <remarks>
/// Every node derives the same key pair from the same secret, so a peer is trusted exactly if its certificate has that
/// key. During a rotation there are two secrets: a node presents the key of the first, and accepts the keys of both.
/// </remarks>
internal sealed class ClusterSecret
{
    // The iterations of PBKDF2. Any client that connects sees the public key, and could test guesses of a short secret
    // against it, so the derivation must be slow.
    private const int Rounds = 200_000;

    private static ClusterSecret? s_last;

    private readonly ImmutableArray<string> _secrets;
    private readonly ImmutableArray<byte[]> _publicKeys;

    public ClusterSecret(ImmutableArray<string> secrets)
    {
        var keys = secrets.Select(DeriveKey).ToList();
        _secrets = secrets;
        _publicKeys = [.. keys.Select(key => key.ExportSubjectPublicKeyInfo())];
        Fingerprints = [.. secrets.Select(s => Convert.ToHexStringLower(Derive(s, "actorcluster secret mark v1", 16)))];
        Certificate = LinkKeyImport.Run(CurrentSystem.Platform, storage => CreateCertificate(keys[0], storage));
        keys.ForEach(key => key.Dispose());
    }

    /// <summary>One fingerprint for each secret, in order. They do not reveal the secrets.</summary>
    public ImmutableArray<string> Fingerprints { get; }

    /// <summary>The certificate that this node presents to other nodes.</summary>
    public X509Certificate2 Certificate { get; }

    /// <summary>
    /// Returns the last instance if it has the same secrets, so that a node that restarts reuses its certificate.
    /// Otherwise creates one.
    /// </summary>
    public static ClusterSecret GetOrCreate(ImmutableArray<string> secrets) =>
        s_last = s_last is { } last && last._secrets.SequenceEqual(secrets) ? last : new(secrets);

    /// <summary>Whether the certificate was made by a node that knows one of the secrets.</summary>
    public bool IsOurs(X509Certificate2? certificate) =>
        certificate?.PublicKey.ExportSubjectPublicKeyInfo() is { } presentedKey
        && _publicKeys.Any(key => CryptographicOperations.FixedTimeEquals(key, presentedKey));

    private static X509Certificate2 CreateCertificate(ECDsa key, X509KeyStorageFlags storage)
    {
        var request = new CertificateRequest("CN=ActorCluster node", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension(
                [new Oid("1.3.6.1.5.5.7.3.1"), new Oid("1.3.6.1.5.5.7.3.2")], // TLS server and client authentication.
                critical: false
            )
        );
        // Only the key is checked, so the certificate is valid whatever the clocks say.
        using var selfSigned = request.CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            new DateTimeOffset(9999, 1, 1, 0, 0, 0, TimeSpan.Zero)
        );
        return X509CertificateLoader.LoadPkcs12(selfSigned.Export(X509ContentType.Pfx), null, storage);
    }

    private static ECDsa DeriveKey(string secret)
    {
        // The private key is a number from 1 to the order of P-256 minus one. The 16 extra bytes remove the modulo
        // bias.
        var order = BigInteger.Parse(
            "00ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551",
            NumberStyles.AllowHexSpecifier,
            CultureInfo.InvariantCulture
        );
        var derived = new BigInteger(
            Derive(secret, "actorcluster link key v1", 48),
            isUnsigned: true,
            isBigEndian: true
        );
        var number = (derived % (order - 1)) + 1;
        var d = new byte[32];
        var bytes = number.ToByteArray(isUnsigned: true, isBigEndian: true);
        bytes.CopyTo(d, 32 - bytes.Length);
        return ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = d });
    }

    private static ReadOnlySpan<byte> Derive(string secret, string purpose, int length) =>
        DerivedKeys.Get(secret, purpose, Rounds, length).AsSpan();
}
