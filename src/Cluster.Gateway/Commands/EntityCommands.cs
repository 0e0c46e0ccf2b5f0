using ActorCluster.Gateway;

[assembly: CommandSet(typeof(EntityCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for the application's entities.</summary>
internal static class EntityCommands
{
    /// <summary>
    /// Sends a command to an entity, whose rules accept or reject it. It has no <c>prev</c>. If it is resent with the
    /// same id, it takes effect at most once. Retry it without resending later commands. While it is unanswered, send
    /// at most 255 later ones to that entity. Never resend it under a new client id, where it could take effect twice.
    /// </summary>
    /// <value>
    /// <c>kind</c>, <c>entity</c> (its id), and <c>name</c> (the command's); optional <c>data</c>, which is <c>{}</c>
    /// if absent.
    /// </value>
    /// <returns><c>seq</c> of the command's last event or, if it caused none, of the entity's newest event.</returns>
    public static readonly CommandBinding EntityCommand = new(CommandNames.EntityCommand, AddressRequirement.None);

    /// <summary>Query: an entity's state.</summary>
    /// <value><c>kind</c> and <c>entity</c>.</value>
    /// <returns><c>data</c> (the state) and <c>seq</c>.</returns>
    public static readonly CommandBinding EntityState = new(CommandNames.EntityState, AddressRequirement.None);

    /// <summary>
    /// Unordered. Opens a stream of an entity's events, whose frames have this command's <c>id</c>. Events come after
    /// the <c>ok</c>, without gaps. The stream ends with the connection, so send <c>follow</c> again after a reconnect.
    /// The database was rolled back if the <c>ok</c> has a lower <c>after</c> than the client sent, or if an event's
    /// <c>seq</c> is not above the client's cursor. The client then discards the events that it had received after that
    /// <c>after</c>, or from that <c>seq</c> on.
    /// </summary>
    /// <value>
    /// <c>kind</c>, <c>entity</c>, and <c>after</c> (the last <c>seq</c> that the client has, or 0); optional
    /// <c>at</c>, the time of that event.
    /// </value>
    /// <returns>
    /// <c>after</c>, the <c>seq</c> after which the stream begins, and possibly that event's <c>at</c>.
    /// </returns>
    public static readonly CommandBinding Follow = new(CommandNames.Follow, AddressRequirement.None);

    /// <summary>Unordered. Ends a stream of an entity's events, if it exists.</summary>
    /// <value><c>stream</c>, the id of the <c>follow</c> that opened it.</value>
    public static readonly CommandBinding Unfollow = new(CommandNames.Unfollow, AddressRequirement.None);
}
