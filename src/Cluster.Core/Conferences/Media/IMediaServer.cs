namespace ActorCluster.Media;

/// <summary>
/// A selective forwarding unit (SFU) that carries audio and video for the conferences of one node. Thread-safe. An
/// application may provide its own.
/// </summary>
/// <remarks>
/// Room and participant names have 1 to 200 UTF-16 code units and no control characters. Each call ends within
/// <see cref="MediaTimes.CallMax"/> with a result or a <see cref="MediaException"/>. Each method's exception entry
/// describes the state after such a failure. Cancelling stops the wait; the call may still take effect. Nothing is
/// stored: if the server stops, all rooms are lost, each listener receives <see cref="MediaRoomLost"/>, and the caller
/// must reopen the rooms it needs.
/// </remarks>
public interface IMediaServer
{
    /// <summary>The server's health and load. Reading it never blocks.</summary>
    MediaStatus Status { get; }

    /// <summary>
    /// Opens a room. A room that is already open continues with the new options and the new listener.
    /// </summary>
    /// <param name="room">The room's name, unique on this node.</param>
    /// <param name="options">The room's limits.</param>
    /// <param name="listener">
    /// Receives the room's events in order, starting with the current senders. It must not block; an actor should send
    /// itself a message.
    /// </param>
    /// <param name="cancel">Stops the wait; the call may still take effect.</param>
    /// <exception cref="MediaException">The room was not opened, or an open room keeps its previous limits.</exception>
    Task OpenRoomAsync(
        string room,
        MediaRoomOptions options,
        Action<MediaEvent> listener,
        CancellationToken cancel = default
    );

    /// <summary>Ends a room for all participants. A room that does not exist counts as ended.</summary>
    /// <exception cref="MediaException">
    /// No participant can enter any more, but some may still be connected. Call the method again.
    /// </exception>
    Task EndRoomAsync(string room, CancellationToken cancel = default);

    /// <summary>Starts or changes what a participant sends. A stream reaches only those who subscribe to it.</summary>
    /// <param name="room">An open room.</param>
    /// <param name="person">The participant's name.</param>
    /// <param name="offer">
    /// The SDP offer of the participant's browser, at most 60,000 characters. An offer from a new
    /// <c>RTCPeerConnection</c> replaces the previous connection.
    /// </param>
    /// <param name="kinds">The kind of each media section of the offer, in order.</param>
    /// <param name="cancel">Stops the wait; the call may still take effect.</param>
    /// <returns>The SDP answer.</returns>
    /// <exception cref="MediaException">
    /// The participant keeps sending the previous streams, or nothing if the offer is from a new connection.
    /// </exception>
    Task<string> PublishAsync(
        string room,
        string person,
        string offer,
        IReadOnlyList<MediaKind> kinds,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Sets the complete list of streams that a participant receives, at most 60. Streams that are not being sent are
    /// omitted; subscribe again when the listener reports them.
    /// </summary>
    /// <returns>The offer to answer with <see cref="AnswerAsync"/>.</returns>
    /// <exception cref="MediaException">
    /// The participant keeps receiving the previous streams, or nothing. Subscribe again.
    /// </exception>
    Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyCollection<MediaStream> streams,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Chooses the cameras that a participant receives as small pictures, that is, in their low resolution. This
    /// affects only senders who use simulcast, and so send several resolutions. All other video is received in full
    /// resolution. It is called after each <see cref="SubscribeAsync"/>. By default it does nothing.
    /// </summary>
    /// <param name="room">An open room.</param>
    /// <param name="person">The receiver's name.</param>
    /// <param name="senders">The names of the participants whose cameras should be small.</param>
    /// <param name="cancel">Stops the wait; the call may still take effect.</param>
    /// <returns>The number of streams that the participant now receives as small pictures.</returns>
    /// <exception cref="MediaException">The sizes are unchanged.</exception>
    Task<int> ChooseSmallAsync(
        string room,
        string person,
        IReadOnlyCollection<string> senders,
        CancellationToken cancel = default
    ) => Task.FromResult(0);

    /// <summary>Applies the browser's SDP answer to the last offer of <see cref="SubscribeAsync"/>.</summary>
    /// <exception cref="MediaException">The answer was not applied. Subscribe again to get a new offer.</exception>
    Task AnswerAsync(string room, string person, string answer, CancellationToken cancel = default);

    /// <summary>
    /// Adds ICE candidates that a participant's browser found after it sent the offer or answer. Candidates that the
    /// server cannot use, and any beyond 20 per participant, are ignored.
    /// </summary>
    /// <param name="room">An open room.</param>
    /// <param name="person">The participant's name.</param>
    /// <param name="way">Which of the participant's two connections they belong to.</param>
    /// <param name="candidates">The values of <c>RTCIceCandidate.candidate</c>.</param>
    /// <param name="cancel">Stops the wait; the call may still take effect.</param>
    /// <exception cref="MediaException">There is no such connection.</exception>
    Task AddCandidatesAsync(
        string room,
        string person,
        MediaWay way,
        IReadOnlyList<string> candidates,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Mutes or unmutes a stream for everyone. This lasts until the participant sends over a new connection.
    /// </summary>
    /// <exception cref="MediaException">The stream is unchanged, or is not being sent.</exception>
    Task MuteAsync(string room, MediaStream stream, bool isMuted, CancellationToken cancel = default);

    /// <summary>Stops a participant's sending. They continue to receive.</summary>
    /// <exception cref="MediaException">There is no such room.</exception>
    Task StopAsync(string room, string person, CancellationToken cancel = default);

    /// <summary>
    /// Removes a participant, who then neither sends nor receives. The server does not ban them; to keep them out, make
    /// no further calls for them.
    /// </summary>
    /// <exception cref="MediaException">There is no such room.</exception>
    Task RemoveAsync(string room, string person, CancellationToken cancel = default);
}
