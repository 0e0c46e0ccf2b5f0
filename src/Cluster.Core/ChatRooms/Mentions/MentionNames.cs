using System.Text;
using ActorCluster.Persistence;

namespace ActorCluster.ChatRooms;

/// <summary>An index of users by the ids and display names with which they can be mentioned. Immutable.</summary>
internal sealed class MentionNames
{
    private readonly Dictionary<string, List<string>> _users = new(StringComparer.Ordinal);

    /// <param name="members">The users, each with their display names, one in each line.</param>
    public MentionNames(IEnumerable<(string User, string Name)> members)
    {
        foreach (var (user, name) in members)
        {
            Add(user, user);
            foreach (var line in name.Split('\n'))
                Add(line, user);
        }
    }

    /// <summary>The length of the longest folded name (see <see cref="Fold(string)"/>), in UTF-16 code units.</summary>
    public int Longest { get; private set; }

    /// <summary>
    /// Returns the folded form, in which names and texts are compared: composed, and without differences of case and
    /// width. Accents stay.
    /// </summary>
    public static string Fold(string text)
    {
        var folded = new StringBuilder(text.Length);
        foreach (var rune in NameForm.Normalize(text).EnumerateRunes())
            folded.Append(Fold(rune).ToString());
        return NameForm.Normalize(folded.ToString()); // Some letters are composed only in lower case.
    }

    /// <summary>Returns the users who have this folded name; null for none.</summary>
    public IReadOnlyList<string>? Find(ReadOnlySpan<char> name) =>
        _users.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(name, out var users) ? users : null;

    /// <summary>
    /// Folds one character. The letters that are listed are those whose case depends on the language or the
    /// globalization mode.
    /// </summary>
    private static Rune Fold(Rune rune) =>
        rune.Value switch
        {
            >= '！' and <= '～' => Rune.ToLowerInvariant(new Rune(rune.Value - '！' + '!')),
            'İ' or 'ı' => new Rune('i'),
            'ſ' => new Rune('s'),
            '\u00B5' => new Rune('\u03BC'),
            '’' => new Rune('\''), // Phone keyboards type this for an apostrophe.
            _ => Rune.ToLowerInvariant(Rune.ToUpperInvariant(rune)),
        };

    private void Add(string name, string user)
    {
        if (name.Length == 0 || Fold(name).TrimStart('@') is not { Length: > 0 } key)
            return;
        if (!_users.TryGetValue(key, out var users))
            _users[key] = users = [];
        if (users.Count == 0 || users[^1] != user)
            users.Add(user);
        Longest = Math.Max(Longest, key.Length);
    }
}
