namespace ActorCluster.Entities;

/// <summary>
/// The size limits of the application's entities. They ensure that each command, event and state fits into one message
/// between nodes (<see cref="FrameBudget.Bytes"/>).
/// </summary>
internal static class EntityLimits
{
    /// <summary>The maximum length of an entity id or a user id, in UTF-16 code units.</summary>
    public const int NameCharactersMax = 128;

    /// <summary>The maximum length of a rejection reason or an error text, in UTF-16 code units.</summary>
    public const int ReasonCharactersMax = 1_000;

    /// <summary>The maximum size of the JSON of one command or one event.</summary>
    public const int CommandOrEventBytesMax = 32 * 1024;

    /// <summary>The maximum <see cref="NamedJson.Size"/>. The rest of a message is left for names and ids.</summary>
    public const int WithNotesBytesMax = 112 * 1024;

    /// <summary>The maximum size of the JSON of an entity's state.</summary>
    public const int StateBytesMax = 100 * 1024;

    /// <summary>The maximum number of events that one command may produce.</summary>
    public const int EventsPerCommandMax = 100;

    /// <summary>The maximum number of effects of one command, or of one call that adds them to a transaction.</summary>
    public const int EffectsPerCommandMax = 100;

    public const int KeysPerEntityMax = 32;

    private const int KeyCharactersMax = 256;

    /// <summary>Returns why a text cannot be a key; null if it can.</summary>
    public static string? KeyError(string? key) =>
        key is { Length: > 0 and <= KeyCharactersMax } && IsPlainText(key)
            ? null
            : $"A key needs 1 to {KeyCharactersMax} characters, without control characters or unpaired surrogates.";

    public static string Shortened(string text) =>
        text.Length <= ReasonCharactersMax
            ? text
            : text[..(ReasonCharactersMax - (char.IsLowSurrogate(text[ReasonCharactersMax]) ? 1 : 0))];

    /// <summary>Validates an entity id or a user id.</summary>
    /// <exception cref="ArgumentException">The name is empty, too long or not plain text.</exception>
    public static void ValidateName(string name, string parameter)
    {
        ArgumentNullException.ThrowIfNull(name, parameter);
        if (!IsName(name))
            throw new ArgumentException(
                $"Use 1 to {NameCharactersMax} characters (UTF-16 code units), "
                    + "without control characters or unpaired surrogates.",
                parameter
            );
    }

    public static bool IsName(string name) => name.Length is > 0 and <= NameCharactersMax && IsPlainText(name);

    private static bool IsPlainText(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            if (char.IsSurrogatePair(text, i))
                i++;
            else if (char.IsControl(text[i]) || char.IsSurrogate(text[i]))
                return false;
        }

        return true;
    }
}
