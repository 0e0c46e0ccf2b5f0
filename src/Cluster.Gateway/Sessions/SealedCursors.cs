using System.Buffers.Text;
using System.Collections.Immutable;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// Encrypts the paging cursors of lists with the cluster's secret, so that clients cannot read them. Thread-safe.
/// </summary>
internal sealed class SealedCursors(Func<ImmutableArray<string>> secrets) : ICursorSeal
{
    /// <summary>Distinguishes an encrypted cursor from a plain one, because no room key begins with a space.</summary>
    private const string Prefix = " sealed:";

    /// <summary>The length of the nonce and the tag that <see cref="SecretBox"/> adds to every text.</summary>
    private const int BytesMin = 28;

    private readonly Lazy<SecretBox> _box = new(() =>
        new SecretBox(string.Join(',', secrets()), "actorcluster list cursor v1")
    );

    public string Seal(string position) => Prefix + _box.Value.Encrypt(position);

    public string? Open(string cursor)
    {
        if (!cursor.StartsWith(Prefix, StringComparison.Ordinal))
            return cursor;
        var text = cursor[Prefix.Length..];
        return Base64.IsValid(text, out var bytes) && bytes >= BytesMin ? _box.Value.Decrypt(text)?.Text : null;
    }
}
