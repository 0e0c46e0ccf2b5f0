using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>All that is led like a room lies in one name space: public rooms under their names, others behind a mark that nobody can type.</summary>
internal static class RoomKey
{
    /// <summary>Separates the two users in the key of a conversation.</summary>
    public const char Between = '\u0001';

    public static RoomKind KindOf(string key) => RoomTraits.Of(key).Kind;

    public static string Private(string id) => RoomTraits.Of(RoomKind.Private).KeyOf(id);

    /// <summary>The same for both.</summary>
    public static string Direct(string one, string other) =>
        DirectOf(string.CompareOrdinal(one, other) <= 0 ? $"{one}{Between}{other}" : $"{other}{Between}{one}");

    /// <summary>From what <see cref="NameOf"/> gave.</summary>
    public static string DirectOf(string name) => RoomTraits.Of(RoomKind.Direct).KeyOf(name);

    /// <summary>The key without its mark.</summary>
    public static string NameOf(string key) => KindOf(key) == RoomKind.Public ? key : key[1..];

    /// <summary>Both people of a conversation; one name where somebody talks to himself.</summary>
    public static IReadOnlyList<string> PeopleOf(string directKey) =>
        [.. directKey[1..].Split(Between).Distinct(StringComparer.Ordinal)];

    /// <summary>Whether a room is a conversation, and the user one of its two.</summary>
    public static bool IsConversationOf(string key, string user) =>
        KindOf(key) == RoomKind.Direct && PeopleOf(key).Contains(user);

    /// <summary>The other user of a conversation; the same one in a note to oneself.</summary>
    public static string OtherOf(string directKey, string user) =>
        PeopleOf(directKey).FirstOrDefault(one => one != user) ?? user;

    /// <summary>For messages to people: "room raku", "conference standup"; at the beginning of a sentence with a capital.</summary>
    public static string Describe(string key, bool asBeginning = false)
    {
        var traits = RoomTraits.Of(key);
        var words = traits.HasPublicName ? $"{traits.Noun} {NameOf(key)}" : $"this {traits.Noun}";
        return asBeginning ? char.ToUpperInvariant(words[0]) + words[1..] : words;
    }
}
