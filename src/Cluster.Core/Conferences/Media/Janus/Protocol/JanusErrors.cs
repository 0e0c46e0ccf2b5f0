namespace ActorCluster.Media.Janus;

/// <summary>Maps Janus's error codes to <see cref="MediaFailure"/>, and checks its replies.</summary>
internal static class JanusErrors
{
    public const int NoSuchRoom = 426;
    public const int RoomExists = 427;
    public const int NoSuchFeed = 428;

    private const int Unauthorized = 403;
    private const int UnauthorizedPlugin = 405;
    private const int SendersFull = 432;
    private const int RoomLocked = 433;
    private const int NoSuchSession = 458;
    private const int NoSuchHandle = 459;
    private const int Draining = 472;
    private const int UnknownError = 499;

    extension(JanusMessage reply)
    {
        /// <summary>Returns the reply unless it is an error.</summary>
        /// <exception cref="MediaException">The reply is an error.</exception>
        public JanusMessage OrThrow() =>
            reply.Error == 0
                ? reply
                : throw new MediaException(
                    KindOf(reply.Error),
                    $"Janus rejected the request with error {reply.Error}: {reply.Reason}"
                );

        /// <summary>Returns the id of the session or handle that was created.</summary>
        /// <exception cref="MediaException">The reply has no id.</exception>
        public long NewId() => reply.Data.Number("id") is var id and > 0 ? id : throw IncompleteReply();

        /// <summary>Returns the reply's session description.</summary>
        /// <exception cref="MediaException">The reply has no session description.</exception>
        public string NewSdp() => reply.Sdp ?? throw IncompleteReply();
    }

    private static MediaException IncompleteReply() =>
        new(MediaFailure.Unavailable, "Janus sent an incomplete reply. Try again.");

    public static MediaFailure KindOf(long code) =>
        code switch
        {
            SendersFull => MediaFailure.Full,
            NoSuchRoom or NoSuchFeed or RoomLocked or NoSuchSession or NoSuchHandle => MediaFailure.NotThere,
            Unauthorized or UnauthorizedPlugin or Draining or UnknownError => MediaFailure.Unavailable,
            _ => MediaFailure.Refused,
        };
}
