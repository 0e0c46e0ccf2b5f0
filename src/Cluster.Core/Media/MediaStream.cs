namespace ActorCluster.Media;

/// <summary>One kind of media that one participant sends.</summary>
/// <param name="Person">The participant's name.</param>
/// <param name="Kind">The kind.</param>
public readonly record struct MediaStream(string Person, MediaKind Kind)
{
    /// <summary>
    /// Streams that one person may receive. A browser's answer has up to 850 characters for each, and must stay within
    /// <see cref="SessionDescription.CharactersMax"/>.
    /// </summary>
    internal const int ReceivedMax = 60;

    internal static MediaException TooMany(int count) =>
        new(
            MediaFailure.Refused,
            $"{count} streams were chosen; {ReceivedMax} are allowed. Leave out those that are not shown."
        );
}

/// <summary>What a stream shows or lets hear. A person sends at most one of each.</summary>
public enum MediaKind
{
    /// <summary>The participant's microphone.</summary>
    Audio,

    /// <summary>The participant's camera.</summary>
    Camera,

    /// <summary>The participant's screen, or one window of it.</summary>
    Screen,
}

/// <summary>A person has up to two connections to a room.</summary>
public enum MediaWay
{
    /// <summary>The connection over which the participant sends.</summary>
    Sending,

    /// <summary>The connection over which the participant receives.</summary>
    Receiving,
}
