using ActorCluster.Rooms;

namespace ActorCluster.Search;

/// <summary>The keys under which the index lists a message: hashes of its room, its author, what it answers, and its n-grams.</summary>
/// <remarks>A stored format. A message that matches a query has all keys of that query; the reverse is checked against the text.</remarks>
internal static class SearchKeys
{
    private const int GramMax = 3;

    /// <summary>More keys would cost more reads than they save.</summary>
    private const int OfTextMax = 12;

    public static uint OfRoom(string id) => Hash('r', id);

    public static uint OfAuthor(string user) => Hash('a', user);

    /// <summary>Adds a message's keys, but for its room's. Some occur twice.</summary>
    public static void Collect(SaidEvent said, List<uint> keys)
    {
        keys.Add(OfAuthor(said.User));
        if (said.Reply > 0)
            keys.Add(OfReply(said.Reply));
        var text = TextFold.Of(SearchText.Of(said)).AsSpan();
        for (var start = 0; start < text.Length; start++)
        {
            for (
                var length = 1;
                length <= GramMax && start + length <= text.Length && text[start + length - 1] != ' ';
                length++
            )
            {
                if (IsListed(text.Slice(start, length)))
                    keys.Add(Hash('t', text.Slice(start, length)));
            }
        }
    }

    /// <summary>None if the index cannot narrow the query down.</summary>
    public static List<uint> Of(MessageQuery query)
    {
        // The words take turns, so that a long one leaves keys for the others.
        var keys = query
            .Text.Words.SelectMany(word => GramsOf(word).Index())
            .OrderBy(gram => gram.Index)
            .Select(gram => Hash('t', gram.Item))
            .Distinct()
            .Take(OfTextMax)
            .ToList();
        if (query.Author.Length > 0)
            keys.Add(OfAuthor(query.Author));
        if (query.ReplyTo > 0)
            keys.Add(OfReply(query.ReplyTo));
        return keys;
    }

    /// <summary>Nearly every message has a given letter.</summary>
    private static bool IsListed(ReadOnlySpan<char> gram) => gram is not [>= 'a' and <= 'z'];

    /// <summary>The first, the last, then those between.</summary>
    private static IEnumerable<string> GramsOf(string word)
    {
        var length = Math.Min(GramMax, word.Length);
        var last = word.Length - length;
        return Enumerable
            .Range(0, last + 1)
            .OrderBy(start => start != 0 && start != last)
            .Select(start => word.Substring(start, length))
            .Where(gram => IsListed(gram));
    }

    private static uint OfReply(long seq) => Hash('q', $"{seq}");

    private static uint Hash(char kind, ReadOnlySpan<char> text)
    {
        ulong hash = kind;
        foreach (var character in text)
            hash = ((hash << 16) ^ (hash >> 48) ^ character) * 0x9e3779b97f4a7c15;
        return (uint)(hash >> 32);
    }
}
