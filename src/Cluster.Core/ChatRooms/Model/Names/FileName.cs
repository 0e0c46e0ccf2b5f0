using System.Buffers;
using ActorCluster.Persistence;

namespace ActorCluster.ChatRooms;

/// <summary>Sanitizes the file names that users give to their uploads.</summary>
internal static class FileName
{
    /// <summary>The maximum length in UTF-16 code units, which is the limit of common file systems.</summary>
    public const int CharactersMax = 255;

    /// <summary>
    /// Bidirectional controls and line separators. Such controls reverse text, so that a name ending in <c>gpj.exe</c>
    /// could be shown as <c>exe.jpg</c>.
    /// </summary>
    private static readonly SearchValues<char> s_bidiControls = SearchValues.Create(
        "\u061c\u200e\u200f\u2028\u2029\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069"
    );

    /// <summary>
    /// Returns the name without its path, control characters and bidirectional controls; null if nothing visible is
    /// left, or it is too long.
    /// </summary>
    public static string? Sanitize(string given)
    {
        var last = given[(given.AsSpan().LastIndexOfAny('/', '\\') + 1)..];
        var name = string.Concat(last.Where(c => !char.IsControl(c) && !s_bidiControls.Contains(c))).Trim();
        return NameForm.Normalize(name).Trim('.').Length > 0 && name.Length <= CharactersMax ? name : null;
    }
}
