using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using ActorCluster.ChatRooms;

namespace ActorCluster.Rooms;

/// <summary>What rooms and users may be called, and what may be said.</summary>
internal static class ChatNames
{
    /// <summary>Longest name, in characters as people count them.</summary>
    public const int CharactersMax = 64;

    /// <summary>Longest emoji, in UTF-16 code units: families and flags of regions are long.</summary>
    public const int EmojiMax = 16;

    /// <summary>Longest name in UTF-8: databases index two of them together.</summary>
    private const int BytesMax = 256;

    /// <summary>The key of the room that a program names: a public one in its normal form, others by <see cref="RoomName"/>.</summary>
    /// <exception cref="ArgumentException">No room has such a name.</exception>
    public static string Room(string room)
    {
        ArgumentNullException.ThrowIfNull(room);
        return RoomKey.KindOf(room) switch
        {
            RoomKind.Public => Form(room, "Room"),
            RoomKind.Private or RoomKind.Direct => room, // Made by RoomName, which has looked at it.
            _ => throw new ArgumentException(
                $"Room name '{room}' has a control character; give one without.",
                nameof(room)
            ),
        };
    }

    /// <summary>The name in its normal form, if a conference may have it.</summary>
    /// <exception cref="ArgumentException">It may not.</exception>
    public static string Conference(string conference) => Form(conference, "Conference");

    /// <summary>The name, if a user may have it. It is taken as it is: whoever signed him in says who he is.</summary>
    /// <exception cref="ArgumentException">He may not.</exception>
    public static string User(string user) =>
        Fault(user, "User") is { } fault ? throw new ArgumentException(fault, nameof(user)) : user;

    /// <summary>Whether a user may have it.</summary>
    public static bool IsUser(string user) => Fault(user, "") is null;

    /// <summary>The name in its normal form; null if nothing may have it.</summary>
    public static string? TryForm(string name) =>
        Fault(name, "") is null && NameForm.Of(name) is { Length: > 0 } form ? form : null;

    /// <summary>What a room of the former engine is called here: that one took any name. Of several with one normal form, all but the first are told by a number.</summary>
    public static string Former(string room, int number)
    {
        if (NameForm.Of(room) is not { Length: > 0 } form)
            form = "unnamed";
        if (number == 1)
            return form;
        var characters = new StringInfo(form);
        return $"{characters.SubstringByTextElements(0, Math.Min(characters.LengthInTextElements, CharactersMax - 8))} ({number})";
    }

    /// <summary>Whether one may react by it: one character as people count them, and none that a name may not have.</summary>
    public static bool IsEmoji(string emoji) =>
        emoji.Length is >= 1 and <= EmojiMax
        && Fault(emoji, "") is null
        && NameForm.Of(emoji).Length > 0
        && new StringInfo(emoji).LengthInTextElements == 1;

    /// <summary>The text, if it may be said; how long it may be is the room's to say.</summary>
    /// <exception cref="ArgumentException">It may not.</exception>
    public static string Text(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return HasHalfPair(text)
            ? throw new ArgumentException(
                "The text has half a surrogate pair, which is no character; split text only between characters.",
                nameof(text)
            )
            : text;
    }

    /// <summary>The text, if a title, topic or status may be it: databases take no control characters.</summary>
    /// <exception cref="ArgumentException">It may not.</exception>
    public static string Line(string text) =>
        IsLine(Text(text))
            ? text
            : throw new ArgumentException("The text has a control character; give one without.", nameof(text));

    /// <summary>Whether a title, topic or status may be it.</summary>
    public static bool IsLine(string text) => !text.Any(char.IsControl);

    private static string Form(
        string name,
        string what,
        [CallerArgumentExpression(nameof(name))] string? argument = null
    )
    {
        if (Fault(name, what) is { } fault)
            throw new ArgumentException(fault, argument);
        return NameForm.Of(name) is { Length: > 0 } form
            ? form
            : throw new ArgumentException(
                $"{what} name '{name}' has nothing to see in it; give one that can be read.",
                argument
            );
    }

    private static string? Fault(string name, string what)
    {
        ArgumentNullException.ThrowIfNull(name);
        if (name.Length == 0)
            return $"{what} name '' has 0 characters; give 1 to {CharactersMax}.";
        if (name.Any(char.IsControl))
            return $"{what} name '{name}' has a control character; give one without.";
        if (HasHalfPair(name))
            return $"{what} name '{name}' has half a surrogate pair, which is no character; give one without.";
        if (name.Length <= CharactersMax)
            return null;
        if (name.Length > BytesMax || Encoding.UTF8.GetByteCount(name) > BytesMax)
            return $"{what} name '{new StringInfo(name).SubstringByTextElements(0, 10)}…' has {name.Length} characters, of which some are long; give 1 to {CharactersMax}, and {BytesMax} bytes at most.";
        return new StringInfo(name).LengthInTextElements is > CharactersMax and var length
            ? $"{what} name '{name}' has {length} characters; give 1 to {CharactersMax}."
            : null;
    }

    public static bool HasHalfPair(string text)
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
