namespace ActorCluster.Media;

/// <summary>One kind of media that one participant sends.</summary>
/// <param name="Person">The participant's name.</param>
/// <param name="Kind">The kind.</param>
public readonly record struct MediaStream(string Person, MediaKind Kind)
{
    /// <summary>
    /// The maximum number of streams that one participant may receive. A browser's SDP answer has up to 850 characters
    /// for each, and must stay within <see cref="SessionDescription.CharactersMax"/>.
    /// </summary>
    internal const int ReceivedMax = 60;

    internal static MediaException TooMany(int count) =>
        new(
            MediaFailure.Refused,
            $"{count} streams were requested; {ReceivedMax} are allowed. Leave out those that are not shown."
        );
}

/// <summary>The content of a stream. A participant sends at most one stream of each kind.</summary>
public enum MediaKind
{
    /// <summary>The participant's microphone.</summary>
    Audio,

    /// <summary>The participant's camera.</summary>
    Camera,

    /// <summary>The participant's screen, or one window of it.</summary>
    Screen,
}

/// <summary>
/// The direction of a connection. A participant has up to one connection to a room in each direction.
/// </summary>
public enum MediaWay
{
    /// <summary>The connection over which the participant sends.</summary>
    Sending,

    /// <summary>The connection over which the participant receives.</summary>
    Receiving,
}
