using System.Buffers.Text;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Gateway;

namespace ActorCluster.WebPush;

/// <summary>A browser's subscription, with the sign-in that has made it.</summary>
/// <param name="Endpoint">The URL to which pushes are posted. Only the browser and its push service know it.</param>
/// <param name="P256dh">The browser's public key, in Base64url.</param>
/// <param name="Auth">The browser's secret, in Base64url.</param>
/// <param name="Origin">The origin of the page; empty if the request had none.</param>
/// <param name="Principal">The user's claims, for the policy and for the check of the sign-in.</param>
internal sealed record PushDevice(string Endpoint, string P256dh, string Auth, string Origin, ClaimsPrincipal Principal)
{
    /// <summary>
    /// Whether the sign-in ends when the browser is closed, which no server learns. Such a device gets no text.
    /// </summary>
    public bool EndsUnnoticed { get; init; }

    public static string IdOf(string endpoint) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(endpoint)));

    public static PushDevice Decode(string text)
    {
        using var reader = new BinaryReader(new MemoryStream(Convert.FromBase64String(text)));
        return new(reader.ReadString(), reader.ReadString(), reader.ReadString(), reader.ReadString(), new(reader))
        {
            EndsUnnoticed = reader.ReadBoolean(),
        };
    }

    /// <summary>Returns the stored format.</summary>
    public string Encode()
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        foreach (var field in (string[])[Endpoint, P256dh, Auth, Origin])
            writer.Write(field);

        StoredPrincipal.Write(writer, Principal);
        writer.Write(EndsUnnoticed);
        return Convert.ToBase64String(bytes.ToArray());
    }
}
