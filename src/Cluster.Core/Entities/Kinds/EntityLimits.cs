namespace ActorCluster.Entities;

/// <summary>
/// The size limits of the application's entities. Each message must fit into <see cref="FrameBudget.Bytes"/>.
/// </summary>
internal static class EntityLimits
{
    public const int NameCharacters = 128;
    public const int TextCharacters = 1_000;
    public const int MessageBytes = 32 * 1024;
    public const int StateBytes = 100 * 1024;
    public const int EventsPerCommand = 100;

    /// <summary>Validates an entity id or a user id.</summary>
    /// <exception cref="ArgumentException">The name is empty, too long or not plain text.</exception>
    public static void ExpectName(string name, string parameter)
    {
        ArgumentNullException.ThrowIfNull(name, parameter);
        if (!IsName(name))
            throw new ArgumentException(
                $"Give 1 to {NameCharacters} characters of well-formed text, without control characters.",
                parameter
            );
    }

    public static bool IsName(string name) => name.Length is > 0 and <= NameCharacters && IsPlainText(name);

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
