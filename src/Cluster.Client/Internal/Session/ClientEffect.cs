namespace ActorCluster.Client;

/// <summary>
/// An instruction from the <see cref="ClientSession"/> state machine to the <see cref="ClientDriver"/>, which carries
/// out the effects in order.
/// </summary>
internal abstract record ClientEffect
{
    /// <summary>Sends a text frame on the current connection.</summary>
    public sealed record Send(byte[] Frame) : ClientEffect;

    /// <summary>Completes a command with the server's reply.</summary>
    public sealed record Complete(PendingCommand Command, CommandReply Reply) : ClientEffect;

    /// <summary>Fails a command whose outcome is unknown, because the server has issued a new client id.</summary>
    public sealed record Reset(PendingCommand Command) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.ItemsReceived"/>, or the same event of a conference.</summary>
    public sealed record Deliver(RoomItems Items) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.ItemsSkipped"/>.</summary>
    public sealed record Skip(RoomSkipped Room) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.Rewound"/>.</summary>
    public sealed record Rewind(RoomRewound Room) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.ProfilesChanged"/>.</summary>
    public sealed record ProfilesChanged(IReadOnlyList<string> Users) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.Typing"/>.</summary>
    public sealed record Typing(RoomTyping Notification) : ClientEffect;

    /// <summary>Another member has read further.</summary>
    public sealed record Receipt(MemberReceipt Content) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.MessageGrew"/>.</summary>
    public sealed record MessageGrew(MessageGrowth Growth) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.RoomsChanged"/>.</summary>
    public sealed record RoomsChanged : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.ReadElsewhere"/>.</summary>
    public sealed record ReadElsewhere(ReadPosition Position) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.PeopleChanged"/>.</summary>
    public sealed record PresenceChanged(IReadOnlyList<PersonStatus> Statuses) : ClientEffect;

    /// <summary>
    /// Raises <see cref="ClusterClient.RoomEnded"/>, or <see cref="ClientConference.Ended"/> for a conference.
    /// </summary>
    public sealed record EndRoom(RoomEnded Room) : ClientEffect;

    /// <summary>Passes an entity's event to its subscriber.</summary>
    public sealed record DeliverEvent(EntitySubscription Stream, EntityEvent Event) : ClientEffect;

    /// <summary>Notifies an entity's subscriber that the events after <c>After</c> no longer exist.</summary>
    public sealed record RewindEntity(EntitySubscription Stream, long After) : ClientEffect;

    /// <summary>Fails an entity subscription that the server has rejected or ended.</summary>
    public sealed record EndEntity(EntitySubscription Stream, string Code, string Message) : ClientEffect;

    /// <summary>Raises <see cref="ClusterClient.ConnectionChanged"/>.</summary>
    public sealed record ReportConnectionChange(ConnectionChange Change) : ClientEffect;

    /// <summary>Calls <see cref="ClientSession.OnTimer"/> after a delay.</summary>
    public sealed record SetTimer(TimeSpan After, RetryTimer Timer) : ClientEffect;

    /// <summary>Closes the socket, and then calls <see cref="ClientSession.OnLost"/> with this reason.</summary>
    public sealed record Disconnect(string Reason) : ClientEffect;

    /// <summary>Ends the client, because no host accepts it or the server identifies it as a different user.</summary>
    public sealed record GiveUp(string Code, string Message) : ClientEffect;
}

/// <summary>
/// A retry timer. It belongs to one connection, and is ignored if it fires during a later connection.
/// </summary>
/// <param name="Target">
/// The object to retry: a <see cref="RetryLane"/>, an unordered <see cref="PendingCommand"/>, or a
/// <see cref="RoomSubscription"/> with a gap.
/// </param>
/// <param name="Connection">The value of <see cref="CommandWindow.Connection"/> when the timer was set.</param>
internal sealed record RetryTimer(object Target, int Connection);

/// <summary>
/// The retry state of one room's ordered commands. After a retryable rejection, no ordered command is sent to the room
/// until the backoff has passed. The rejected command and all later ones are then resent (go-back-N).
/// </summary>
internal sealed class RetryLane(string room)
{
    public string Room { get; } = room;

    /// <summary>The smallest rejected command id. That command and all later commands to the room are resent.</summary>
    public long ResendFrom { get; set; }

    /// <summary>Whether the backoff is still running.</summary>
    public bool IsBackingOff { get; set; }

    /// <summary>The number of consecutive rejections, which determines the backoff.</summary>
    public int Rejections { get; set; }
}
