using System.Buffers.Text;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Gateway;

/// <summary>
/// Remembers whom a client has reached by names other than ids, so that such a name leads to nobody else after a
/// reconnect. Immutable.
/// </summary>
/// <remarks>
/// The client carries them behind its session token. They need no seal, because they only restrict that client.
/// </remarks>
internal sealed class PinnedNames
{
    public static readonly PinnedNames None = new([]);

    private const int NamesMax = 100;
    private const char Separator = '~';
    private const int DigestCharacters = 8;

    /// <summary>Each is the digest of a name, followed by that of its id. The oldest comes first.</summary>
    private readonly ImmutableArray<string> _pins;

    private PinnedNames(IEnumerable<string> pins) => _pins = [.. pins.TakeLast(NamesMax)];

    /// <summary>Takes apart what <see cref="Behind"/> has made.</summary>
    public static (string Token, PinnedNames Names) Split(string text)
    {
        var parts = text.Split(Separator);
        return (parts[0], new(parts.Skip(1).Where(pin => pin.Length == 2 * DigestCharacters)));
    }

    public string Behind(string token) => string.Join(Separator, [token, .. _pins]);

    /// <summary>Returns whether the name has led to another user than this one.</summary>
    public bool Contradicts(string name, string id) =>
        !_pins.IsEmpty && Find(name) is { } pin && !pin.EndsWith(DigestOf(id), StringComparison.Ordinal);

    /// <summary>Returns this instance if the name is an id, or is pinned already.</summary>
    public PinnedNames With(string name, string id) =>
        name == id || Find(name) is not null ? this : new([.. _pins, DigestOf(name) + DigestOf(id)]);

    private static string DigestOf(string text) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..DigestCharacters];

    private string? Find(string name)
    {
        var digest = DigestOf(name);
        return _pins.FirstOrDefault(pin => pin.StartsWith(digest, StringComparison.Ordinal));
    }
}
