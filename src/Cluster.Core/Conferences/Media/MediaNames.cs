namespace ActorCluster.Media;

/// <summary>Validates the names of media rooms and participants.</summary>
internal static class MediaNames
{
    /// <summary>The maximum length of a name, in UTF-16 code units.</summary>
    private const int CharactersMax = 200;

    /// <exception cref="MediaException">A name is null, empty or too long, or has a control character.</exception>
    public static void Check(params ReadOnlySpan<string> names)
    {
        foreach (var name in names)
        {
            if (name is null || name.Length is 0 or > CharactersMax || name.Any(char.IsControl))
                throw new MediaException(
                    MediaFailure.Refused,
                    $"A name of {name?.Length ?? 0} characters is invalid; "
                        + $"use 1 to {CharactersMax}, none of them a control character."
                );
        }
    }
}
