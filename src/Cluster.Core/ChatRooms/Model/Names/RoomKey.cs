namespace ActorCluster.ChatRooms;

/// <summary>
/// Builds and parses room keys. All kinds of room share one key space: a public room's key is its name, and other keys
/// begin with a control character, which no name may contain.
/// </summary>
internal static class RoomKey
{
    /// <summary>Separates the two users in the key of a conversation.</summary>
    public const char UserSeparator = '\u0001';

    public static RoomKind KindOf(string key) => RoomTraits.Of(key).Kind;

    public static string Private(string id) => RoomTraits.Of(RoomKind.Private).KeyOf(id);

    /// <summary>Returns the key of the conversation between two users. Their order does not matter.</summary>
    public static string Direct(string one, string other) =>
        DirectOf(
            string.CompareOrdinal(one, other) <= 0 ? $"{one}{UserSeparator}{other}" : $"{other}{UserSeparator}{one}"
        );

    /// <summary>Returns the key of a conversation from the result of <see cref="NameOf"/>.</summary>
    public static string DirectOf(string name) => RoomTraits.Of(RoomKind.Direct).KeyOf(name);

    /// <summary>Returns a key without its prefix character.</summary>
    public static string NameOf(string key) => KindOf(key) == RoomKind.Public ? key : key[1..];

    /// <summary>Returns both users of a conversation, or one user for a conversation with oneself.</summary>
    public static IReadOnlyList<string> UsersOf(string directKey) =>
        [.. directKey[1..].Split(UserSeparator).Distinct(StringComparer.Ordinal)];

    /// <summary>Returns whether a room is a conversation, and the user is one of its two users.</summary>
    public static bool IsConversationOf(string key, string user) =>
        KindOf(key) == RoomKind.Direct && UsersOf(key).Contains(user);

    /// <summary>Returns the other user of a conversation, or the same user for a conversation with oneself.</summary>
    public static string OtherOf(string directKey, string user) =>
        UsersOf(directKey).FirstOrDefault(one => one != user) ?? user;

    /// <summary>
    /// Returns a room's name for error messages, such as "room lobby" or "conference standup". With
    /// <paramref name="capitalize"/> it is capitalized.
    /// </summary>
    public static string Describe(string key, bool capitalize = false)
    {
        var traits = RoomTraits.Of(key);
        var words = traits.HasPublicName ? $"{traits.Noun} {NameOf(key)}" : $"this {traits.Noun}";
        return capitalize ? char.ToUpperInvariant(words[0]) + words[1..] : words;
    }
}
