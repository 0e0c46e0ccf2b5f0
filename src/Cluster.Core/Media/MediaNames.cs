namespace ActorCluster.Media;

/// <summary>What rooms and people may be called.</summary>
internal static class MediaNames
{
    private const int CharactersMax = 200;

    /// <exception cref="MediaException">One is not as it should be.</exception>
    public static void Check(params ReadOnlySpan<string> names)
    {
        foreach (var name in names)
        {
            if (name is null || name.Length is 0 or > CharactersMax || name.Any(char.IsControl))
                throw new MediaException(
                    MediaFailure.Refused,
                    $"A name has {name?.Length ?? 0} characters, or one that cannot be seen; give 1 to {CharactersMax}, none of them a control character."
                );
        }
    }
}
