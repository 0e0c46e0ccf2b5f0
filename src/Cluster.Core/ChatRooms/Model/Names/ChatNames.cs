using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using ActorCluster.Persistence;

namespace ActorCluster.ChatRooms;

/// <summary>Validates and normalizes the names of rooms and users, and validates texts.</summary>
internal static class ChatNames
{
    /// <summary>The maximum length of a name, in user-perceived characters (grapheme clusters).</summary>
    public const int CharactersMax = 64;

    /// <summary>
    /// The maximum length of an emoji, in UTF-16 code units. Family emoji and regional flags need many.
    /// </summary>
    public const int EmojiMax = 16;

    /// <summary>
    /// The maximum length of a name in UTF-8 bytes. The size of a database index entry is limited, and one entry may
    /// hold two names.
    /// </summary>
    private const int BytesMax = 256;

    /// <summary>
    /// Returns the key for a room name from the application. A public room's name is normalized; the others come from
    /// <see cref="RoomName"/>.
    /// </summary>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    public static string ValidateRoom(string room)
    {
        ArgumentNullException.ThrowIfNull(room);
        return RoomKey.KindOf(room) switch
        {
            RoomKind.Public => Normalize(room, "Room"),
            RoomKind.Private or RoomKind.Direct => room, // RoomName has already validated it.
            _ => throw new ArgumentException($"Room name '{room}' has a control character; remove it.", nameof(room)),
        };
    }

    /// <summary>Validates a conference's name, and returns its normal form.</summary>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    public static string ValidateConference(string conference) => Normalize(conference, "Conference");

    /// <summary>
    /// Validates a user's id, and returns it. It is not normalized, because the application's authentication defines
    /// the identity.
    /// </summary>
    /// <exception cref="ArgumentException">The id is invalid.</exception>
    public static string ValidateUser(string user) =>
        FindError(user, "User") is { } error ? throw new ArgumentException(error, nameof(user)) : user;

    /// <summary>Returns whether a text is a valid user id.</summary>
    public static bool IsUser(string user) => FindError(user, "") is null;

    /// <summary>Returns a name's normal form; null if the name is invalid.</summary>
    public static string? TryNormalize(string name) =>
        FindError(name, "") is null && NameForm.Normalize(name) is { Length: > 0 } form ? form : null;

    /// <summary>
    /// Returns whether a text is a valid reaction: a single user-perceived character that would also be valid in a
    /// name.
    /// </summary>
    public static bool IsEmoji(string emoji) =>
        emoji.Length is >= 1 and <= EmojiMax
        && FindError(emoji, "") is null
        && NameForm.Normalize(emoji).Length > 0
        && new StringInfo(emoji).LengthInTextElements == 1;

    /// <summary>Validates a message's text, and returns it. The room checks its length.</summary>
    /// <exception cref="ArgumentException">The text has an unpaired surrogate.</exception>
    public static string ValidateText(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return HasUnpairedSurrogate(text)
            ? throw new ArgumentException(
                "The text has half a surrogate pair; split a text only between whole characters.",
                nameof(text)
            )
            : text;
    }

    /// <summary>
    /// Validates a title, topic or status, and returns it. Control characters are rejected, because databases do not
    /// accept all of them.
    /// </summary>
    /// <exception cref="ArgumentException">The text is invalid.</exception>
    public static string ValidateLine(string text) =>
        IsLine(ValidateText(text))
            ? text
            : throw new ArgumentException("The text has a control character; remove it.", nameof(text));

    /// <summary>Returns whether a text has no control characters, as a title, topic or status must.</summary>
    public static bool IsLine(string text) => !text.Any(char.IsControl);

    private static string Normalize(
        string name,
        string noun,
        [CallerArgumentExpression(nameof(name))] string? argument = null
    )
    {
        if (FindError(name, noun) is { } error)
            throw new ArgumentException(error, argument);
        return NameForm.Normalize(name) is { Length: > 0 } form
            ? form
            : throw new ArgumentException(
                $"{noun} name '{name}' has no visible characters; use a readable name.",
                argument
            );
    }

    private static string? FindError(string name, string noun)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (name.Length == 0)
            return $"{noun} name '' has 0 characters; use 1 to {CharactersMax}.";
        if (name.AsSpan().ContainsAnyInRange('\0', '\u001f') || name.AsSpan().ContainsAnyInRange('\u007f', '\u009f'))
            return $"{noun} name '{name}' has a control character; remove it.";
        if (HasUnpairedSurrogate(name))
            return $"{noun} name '{name}' has half a surrogate pair; use only whole characters.";
        if (name.Length <= CharactersMax)
            return null;
        if (name.Length > BytesMax || Encoding.UTF8.GetByteCount(name) > BytesMax)
        {
            var beginning = new StringInfo(name).SubstringByTextElements(0, 10);
            return $"{noun} name '{beginning}…' has {name.Length} characters (UTF-16 code units) and is too long; "
                + $"use 1 to {CharactersMax}, and at most {BytesMax} bytes.";
        }
        return new StringInfo(name).LengthInTextElements is > CharactersMax and var length
            ? $"{noun} name '{name}' has {length} characters; use 1 to {CharactersMax}."
            : null;
    }

    public static bool HasUnpairedSurrogate(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            if (!char.IsSurrogate(text[i]))
                continue;
            if (i + 1 == text.Length || !char.IsSurrogatePair(text[i], text[i + 1]))
                return true;
            i++;
        }
        return false;
    }
}
