using System.Buffers;

namespace ActorCluster.Rooms;

/// <summary>What files are called: by whoever sends them, but no more than a name.</summary>
internal static class FileName
{
    /// <summary>In UTF-16 code units; no file system knows longer ones.</summary>
    public const int CharactersMax = 255;

    /// <summary>They turn the text round them, so that <c>exe.jpg</c> may be shown for what ends with <c>gpj.exe</c>.</summary>
    private static readonly SearchValues<char> s_turning = SearchValues.Create(
        "\u061c\u200e\u200f\u2028\u2029\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069"
    );

    /// <summary>The name without a path and without what nobody can see; null where nothing is left, or too much.</summary>
    public static string? Of(string given)
    {
        var last = given[(given.AsSpan().LastIndexOfAny('/', '\\') + 1)..];
        var name = string.Concat(last.Where(c => !char.IsControl(c) && !s_turning.Contains(c))).Trim();
        return NameForm.Of(name).Trim('.').Length > 0 && name.Length <= CharactersMax ? name : null;
    }
}
