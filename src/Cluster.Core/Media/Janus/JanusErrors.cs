namespace ActorCluster.Media.Janus;

/// <summary>What Janus's error codes mean to those who call.</summary>
internal static class JanusErrors
{
    public const int NoSuchRoom = 426,
        RoomExists = 427,
        NoSuchFeed = 428;

    private const int SendersFull = 432,
        RoomLocked = 433,
        NoSuchSession = 458,
        NoSuchHandle = 459;

    extension(JanusMessage answer)
    {
        /// <exception cref="MediaException">It is an error.</exception>
        public JanusMessage OrThrow() =>
            answer.Error == 0
                ? answer
                : throw new MediaException(
                    KindOf(answer.Error),
                    $"Janus refused it with {answer.Error}: {answer.Reason}"
                );

        /// <summary>The number of what was made.</summary>
        /// <exception cref="MediaException">It has none.</exception>
        public long NewId() => answer.Data.Number("id") is var id and > 0 ? id : throw Nonsense();

        /// <summary>The session description that was asked for.</summary>
        /// <exception cref="MediaException">There is none.</exception>
        public string NewSdp() => answer.Sdp ?? throw Nonsense();
    }

    private static MediaException Nonsense() =>
        new(MediaFailure.Unavailable, "Janus gave an answer that is none. Ask again.");

    public static MediaFailure KindOf(long code) =>
        code switch
        {
            SendersFull => MediaFailure.Full,
            NoSuchRoom or NoSuchFeed or RoomLocked or NoSuchSession or NoSuchHandle => MediaFailure.NotThere,
            403 or 405 or 472 or 499 => MediaFailure.Unavailable, // Another secret than ours, draining, unknown.
            _ => MediaFailure.Refused,
        };
}
