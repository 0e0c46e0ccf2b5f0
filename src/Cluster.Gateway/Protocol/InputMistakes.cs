namespace ActorCluster.Gateway;

/// <summary>Recognizes common mistakes in the fields of commands and the parameters of HTTP requests.</summary>
internal static class InputMistakes
{
    /// <summary>The number of code points of a client's input that an error message quotes.</summary>
    private const int QuotedMax = 40;

    /// <summary>The names that this API and other APIs use for the position of a page.</summary>
    private static readonly string[] s_positions =
    [
        "after",
        "before",
        "behind",
        "cursor",
        "next",
        "offset",
        "skip",
        "page",
    ];

    /// <summary>
    /// Names that developers guess or take from the .NET API, each mapped to the field that they mean.
    /// </summary>
    private static readonly Dictionary<string, string> s_synonyms = new(StringComparer.Ordinal)
    {
        ["replyto"] = "reply",
        ["startat"] = "starts",
        ["startsat"] = "starts",
        ["starttime"] = "starts",
        ["expires"] = "until",
        ["expiresat"] = "until",
        ["haslobby"] = "lobby",
        ["iswebinar"] = "webinar",
        ["isoff"] = "off",
        ["query"] = "text",
        ["q"] = "text",
    };

    /// <summary>
    /// Real words that differ from a field's name by one letter, but must not be reported as typos. For example, some
    /// applications read a <c>user</c> parameter for their sign-in, and it is not a misspelling of <c>users</c>.
    /// </summary>
    private static readonly string[] s_realWords = ["date", "next", "test", "user", "of"];

    /// <summary>
    /// Returns true if an unknown name probably means the given field: it is a synonym, differs in case or separators,
    /// or is one letter off.
    /// </summary>
    public static bool IsMisspelling(string given, string field) =>
        given.Length <= QuotedMax
        && (
            IsSynonym(given, field)
            || (Normalize(given) is var name && !s_realWords.Contains(name) && IsOneEditFrom(name, Normalize(field)))
        );

    /// <summary>Returns true if a name is the field's, in any case and with any separators, or is a synonym.</summary>
    public static bool IsSynonym(string given, string field) =>
        given.Length <= QuotedMax
        && Normalize(given) is var name
        && (name == Normalize(field) || s_synonyms.GetValueOrDefault(name) == field);

    /// <summary>
    /// Returns true unless the value is an empty or default value. Some clients always send all fields, with the
    /// defaults of their types.
    /// </summary>
    public static bool IsSet(string value) => value is not ("" or "0" or "-1" or "false" or "[]");

    /// <summary>Returns true if the field or parameter asks for a page other than the first.</summary>
    public static bool IsPosition(string name, string value) =>
        s_positions.Contains(name, StringComparer.OrdinalIgnoreCase)
        && IsSet(value)
        && (name, value) is not ("page", "1");

    /// <summary>
    /// Returns an error message if a number looks like a timestamp in another format than milliseconds since 1970;
    /// otherwise null.
    /// </summary>
    public static string? CheckTimestamp(string name, long number) =>
        number
            is (>= 1_000 and < 315_532_800_000) // Before 1980: a year, a date such as 20270131, or seconds.
                or (>= 19_000_000_000_000 and < 22_000_000_000_000) // A date and time, such as 20270131090000.
                or (>= 1_000_000_000_000_000 and < 5_000_000_000_000_000) // Microseconds.
            ? $"{name} is {number}, which does not look like milliseconds since 1970; those have 13 digits."
            : null;

    /// <summary>Puts client input in quotes for an error message, and truncates it if it is long.</summary>
    public static string Quoted(string text) =>
        $"'{string.Concat(text.EnumerateRunes().Take(QuotedMax))}{(text.Length > QuotedMax ? "…" : "")}'";

    private static string Normalize(string name) =>
        string.Concat(name.Where(c => c is not ('_' or '-' or ' '))).ToLowerInvariant();

    /// <summary>
    /// Returns true if the strings are equal, or if one letter is added, missing, wrong or swapped with the next.
    /// </summary>
    private static bool IsOneEditFrom(ReadOnlySpan<char> one, ReadOnlySpan<char> other)
    {
        var commonLength = one.CommonPrefixLength(other);
        one = one[commonLength..];
        other = other[commonLength..];
        if (one.IsEmpty || other.IsEmpty)
            return one.Length + other.Length <= 1;
        return one[1..].SequenceEqual(other)
            || one.SequenceEqual(other[1..])
            || one[1..].SequenceEqual(other[1..])
            || (
                one is [var first, var second, ..]
                && other.StartsWith([second, first])
                && one[2..].SequenceEqual(other[2..])
            );
    }
}
