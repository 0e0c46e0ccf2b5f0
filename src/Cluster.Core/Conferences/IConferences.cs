using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>Provides access to the cluster's conferences, on whichever node they run. Thread-safe.</summary>
/// <remarks>
/// Conference and user names have 1 to 64 user-perceived characters, at most 256 bytes in UTF-8, and no control
/// characters. A command returns once its effect is on stable storage. If the conference rejects it,
/// <see cref="RoomReply.Refusal"/> has the reason. A call is retried for <c>Cluster:Limits:AskTimeout</c> (5 seconds by
/// default), and then throws a <see cref="ChatRoomException"/> that says whether the command may have taken effect.
/// Cancelling stops the wait; the command may still take effect.
/// </remarks>
public interface IConferences
{
    /// <summary>
    /// Creates a conference with the user as its host. If the conference has ended and the user is one of its hosts,
    /// begins a new meeting in it.
    /// </summary>
    /// <param name="conference">The conference's name.</param>
    /// <param name="host">The user who becomes a host. They do not join yet.</param>
    /// <param name="plan">The settings; null (the default) for a conference that anyone may join at any time.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>The meeting's first sequence number; rejected if the name is in use.</returns>
    /// <exception cref="ChatRoomException">
    /// No reply arrived in time. <see cref="ChatRoomException.MayHaveTakenEffect"/> says whether a change may have been
    /// stored.
    /// </exception>
    /// <exception cref="ArgumentException">A name or the plan is invalid.</exception>
    Task<RoomReply> ScheduleAsync(
        string conference,
        string host,
        ConferencePlan? plan = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Adds the user to the conference until they leave. A conference that does not exist is created, with the user as
    /// its host.
    /// </summary>
    /// <returns>
    /// The sequence number of the join, or <see cref="RoomRefusal.Waiting"/> while the user waits to be admitted. In
    /// that case, call this method again at least every 10 s. The repeated call keeps the user in the lobby, and joins
    /// them once they are admitted.
    /// </returns>
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    Task<RoomReply> JoinAsync(string conference, string user, CancellationToken cancel = default);

    /// <summary>Removes the user from the conference or its lobby.</summary>
    /// <returns>The sequence number of the leave, or 0 if the user was not there.</returns>
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    Task<RoomReply> LeaveAsync(string conference, string user, CancellationToken cancel = default);

    /// <summary>Sends a message to the conference's chat, which only its participants can read.</summary>
    /// <inheritdoc cref="IChatRooms.SayAsync" path="/param" />
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    Task<RoomReply> SayAsync(
        string conference,
        string user,
        string text,
        Guid? once = null,
        CancellationToken cancel = default
    );

    /// <summary>Performs an action on behalf of the user.</summary>
    /// <param name="conference">The conference's name.</param>
    /// <param name="user">The acting user. A host does not have to be present.</param>
    /// <param name="act">The action.</param>
    /// <param name="whom">The target user; null for the acting user, or if the action applies to everyone.</param>
    /// <param name="sends">
    /// With <see cref="ConferenceAct.Send"/>: the media that the user sends from now on; none by default.
    /// </param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <returns>
    /// The action's sequence number, or 0 if nothing changed; rejected if the user is not allowed to perform it.
    /// </returns>
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    Task<RoomReply> DoAsync(
        string conference,
        string user,
        ConferenceAct act,
        string? whom = null,
        MediaKinds sends = MediaKinds.None,
        CancellationToken cancel = default
    );

    /// <summary>Returns the current state of a conference, or null if it does not exist.</summary>
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    Task<ConferenceView?> ViewAsync(string conference, CancellationToken cancel = default);

    /// <summary>
    /// Streams a conference's events in order and without gaps, even while it moves to another node. The stream ends
    /// when it is cancelled.
    /// </summary>
    /// <param name="conference">The conference's name.</param>
    /// <param name="after">
    /// The sequence number after which to continue: 0 for all events, or null (the default) for new events only.
    /// </param>
    /// <param name="cancel">Ends the stream, as leaving the loop does.</param>
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    IAsyncEnumerable<ConferenceEntry> ListenAsync(
        string conference,
        long? after = null,
        CancellationToken cancel = default
    );

    /// <summary>Sends a message with a type and data to the conference's chat. It cannot have files.</summary>
    /// <inheritdoc cref="SayAsync" path="/*[not(self::summary)]" />
    Task<RoomReply> SendAsync(
        string conference,
        string user,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Posts a system message, which has no user, to the conference's chat. <paramref name="once"/> is the idempotency
    /// key, as in <see cref="IChatRooms.SayAsync"/>.
    /// </summary>
    /// <returns>The message's sequence number; rejected if the conference does not exist or has ended.</returns>
    Task<RoomReply> PostSystemMessageAsync(
        string conference,
        ChatMessage message,
        Guid? once = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Changes the start time of a conference on behalf of a host. A null time opens the conference at once.
    /// </summary>
    /// <returns>The sequence number of the change, or 0 if nothing changed.</returns>
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    Task<RoomReply> RescheduleAsync(
        string conference,
        string host,
        DateTimeOffset? starts,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Creates a link with which users without an account can enter the lobby, if the gateway allows guests.
    /// </summary>
    /// <remarks>
    /// A connection with a forged or expired link is rejected with <c>NoUser</c>, and a join with a revoked link with
    /// <c>LinkRevoked</c>. A guest cannot be a host, and presence does not show them as online. The tag in a guest's id
    /// has 11 characters, and is a hash of their client's secret, their name and the conference's name.
    /// </remarks>
    /// <param name="conference">The conference's name.</param>
    /// <param name="host">One of the conference's hosts.</param>
    /// <param name="expires">When the link expires, within the next 90 days; by default after one day.</param>
    /// <param name="cancel">Stops the wait.</param>
    /// <returns>
    /// The link's token. Anyone who has it can use it until it expires or is revoked by
    /// <see cref="ConferenceAct.RevokeLinks"/>.
    /// </returns>
    /// <exception cref="ChatRoomException">
    /// This node's gateway allows no guests, the user is not a host, the expiry is out of range, or no reply arrived in
    /// time.
    /// </exception>
    Task<string> CreateGuestLinkAsync(
        string conference,
        string host,
        DateTimeOffset? expires = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Deletes a message from the conference's chat, even after the conference has ended. Users can delete their own
    /// messages, and hosts any message.
    /// </summary>
    /// <returns>
    /// The sequence number of the change; rejected if there is no such message or the user may not delete it.
    /// </returns>
    /// <inheritdoc cref="ScheduleAsync" path="/exception" />
    Task<RoomReply> DeleteAsync(string conference, string user, long seq, CancellationToken cancel = default);
}
