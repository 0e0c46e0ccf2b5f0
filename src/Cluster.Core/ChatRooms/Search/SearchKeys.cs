using ActorCluster.ChatRooms;

namespace ActorCluster.Search;

/// <summary>
/// Computes the keys under which the index lists a message: hashes of its room, its author, the message that it replies
/// to, and the n-grams of its text.
/// </summary>
/// <remarks>
/// This is a stored format. A message that matches a query has all keys of that query. The reverse does not hold, so
/// each candidate is checked against its text.
/// </remarks>
internal static class SearchKeys
{
    /// <summary>The length of the longest n-gram, in UTF-16 code units.</summary>
    private const int MaxGramLength = 3;

    /// <summary>The most keys taken from a query's text. Further keys would cost more reads than they save.</summary>
    private const int MaxTextKeys = 12;

    public static uint OfRoom(string id) => Hash('r', id);

    public static uint OfAuthor(string user) => Hash('a', user);

    /// <summary>Adds a message's keys, except that of its room. A key may be added more than once.</summary>
    public static void Collect(SaidEvent message, List<uint> keys)
    {
        keys.Add(OfAuthor(message.User));
        if (message.Reply > 0)
            keys.Add(OfReply(message.Reply));
        var text = TextFold.Fold(SearchText.SearchableTextOf(message)).AsSpan();
        for (var start = 0; start < text.Length; start++)
        {
            for (
                var length = 1;
                length <= MaxGramLength && start + length <= text.Length && text[start + length - 1] != ' ';
                length++
            )
            {
                if (IsIndexed(text.Slice(start, length)))
                    keys.Add(Hash('t', text.Slice(start, length)));
            }
        }
    }

    /// <summary>Returns the keys of a query, or none if the index cannot narrow it down.</summary>
    public static List<uint> Of(MessageQuery query)
    {
        // Take n-grams from the words in round-robin order, so that a long word leaves room for the others.
        var keys = query
            .Text.Words.SelectMany(word => GramsOf(word).Index())
            .OrderBy(gram => gram.Index)
            .Select(gram => Hash('t', gram.Item))
            .Distinct()
            .Take(MaxTextKeys)
            .ToList();
        if (query.Author.Length > 0)
            keys.Add(OfAuthor(query.Author));
        if (query.ReplyTo > 0)
            keys.Add(OfReply(query.ReplyTo));
        return keys;
    }

    /// <summary>
    /// Returns false for a single ASCII letter, which is not indexed because nearly every message contains it.
    /// </summary>
    private static bool IsIndexed(ReadOnlySpan<char> gram) => gram is not [>= 'a' and <= 'z'];

    /// <summary>Returns a word's indexed n-grams: the first, the last, and then those in between.</summary>
    private static IEnumerable<string> GramsOf(string word)
    {
        var length = Math.Min(MaxGramLength, word.Length);
        var last = word.Length - length;
        return Enumerable
            .Range(0, last + 1)
            .OrderBy(start => start != 0 && start != last)
            .Select(start => word.Substring(start, length))
            .Where(gram => IsIndexed(gram));
    }

    private static uint OfReply(long seq) => Hash('q', $"{seq}");

    /// <summary>
    /// Hashes a text. <paramref name="kind"/> keeps the kinds of keys apart: 'r' for a room, 'a' for an author, 'q' for
    /// the message that is replied to, and 't' for an n-gram of the text.
    /// </summary>
    private static uint Hash(char kind, ReadOnlySpan<char> text)
    {
        ulong hash = kind;
        foreach (var character in text)
            hash = ((hash << 16) ^ (hash >> 48) ^ character) * 0x9e3779b97f4a7c15;
        return (uint)(hash >> 32);
    }
}
