using System.Text;

namespace ActorCluster.Persistence;

/// <summary>
/// Validates a job's or effect's text. A text that the database rejects would fail everything else in the same
/// transaction.
/// </summary>
internal static class StoredText
{
    /// <summary>The maximum length in UTF-16 code units.</summary>
    private const int MaxLength = 65_536;

    /// <summary>
    /// Returns the rest of an error sentence whose subject is the text, or null if the text can be stored.
    /// </summary>
    public static string? Validate(string text)
    {
        if (text.Length > MaxLength)
            return $"has {text.Length} characters, and the limit is {MaxLength}; "
                + "store it elsewhere, and pass a reference.";
        var isStorable =
            !text.Contains('\0', StringComparison.Ordinal)
            && Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) == text;
        return isStorable
            ? null
            : "is not valid text: it has a NUL or half a surrogate pair. Encode bytes, for example as Base64.";
    }
}
