namespace ActorCluster.Client;

/// <summary>
/// The commands that a client can send. The order matters: the members up to <see cref="Schedule"/> are the ordered
/// commands, which take effect exactly once and in order per room. The names appear in exception messages.
/// </summary>
internal enum CommandKind
{
    Create,
    Join,
    Leave,
    Say,
    Edit,
    Delete,
    React,
    Pin,
    Unpin,
    StopMessage,
    Do,
    SetData,
    Block,
    DeleteRoom,
    Reschedule,
    Schedule,

    // The following commands are unordered. Unless noted otherwise, they are safe to repeat.
    Read,
    Typing,
    Focus,
    History,
    Search,
    Pinned,
    Members,
    Attach,
    File,
    Rooms,
    Presence,
    State,
    Status,
    Watch,
    Ping,
    Info,
    Users,
    Renew,
    Directory,
    Blocked,
    GuestLink,
    Mentions,
    Receipts,
    Notify,
    Report,
    Reports,
    Decide,
    Decisions,
    EntityState,

    /// <summary>A command to an entity. It takes effect exactly once, but is not ordered.</summary>
    EntityCommand,

    // The session sends the following commands itself, and drops them when the connection ends.
    Follow,
    Unfollow,

    /// <summary>
    /// A history request that fills a gap in a room's stream. It needs no retry on a new connection, because the
    /// <c>hello</c> frame requests all items after the last delivered one.
    /// </summary>
    Fill,
}

/// <summary>The server's final reply to a command.</summary>
/// <param name="Code">The error code, or null if the command succeeded.</param>
/// <param name="Message">The error message, or null if the command succeeded.</param>
/// <param name="Seq">The sequence number in a successful reply, or 0.</param>
/// <param name="Result">
/// After a success, the value from <see cref="ServerFrame.ToResult"/>. After a rejection, the conference's start time
/// or null.
/// </param>
internal readonly record struct CommandReply(string? Code, string? Message = null, long Seq = 0, object? Result = null);

/// <summary>
/// A command that is waiting for its reply. It derives from the completion source to save one allocation per message.
/// The session never completes it; the driver does (<see cref="ClientEffect.Complete"/>).
/// </summary>
internal sealed class PendingCommand(CommandKind kind, string room, byte[] body)
    : TaskCompletionSource<CommandReply>(TaskCreationOptions.RunContinuationsAsynchronously)
{
    private volatile bool _abandoned;

    public CommandKind Kind { get; } = kind;

    /// <summary>The room's address, or empty if the command needs no room.</summary>
    public string Room { get; } = room;

    /// <summary>The kind and id of the entity that the command reads or changes; null for other commands.</summary>
    public string? Entity { get; init; }

    /// <summary>How many later commands were sent to that entity while this one was unanswered.</summary>
    public int Overtakers { get; set; }

    /// <summary>The frame without <c>op</c>, <c>id</c> and <c>prev</c>, which are added for each send.</summary>
    public byte[] Body { get; set; } = body;

    /// <summary>Whether the command names an item by its sequence number.</summary>
    public bool HasTarget { get; init; }

    public bool MakesInvisible { get; init; }

    /// <summary>Whether the command would do harm in a later room of the same name.</summary>
    public bool MustSpareSuccessor { get; init; }

    /// <summary>
    /// The command's id. It is 0 until the command enters the <see cref="CommandWindow"/>'s unanswered list.
    /// </summary>
    public long Id { get; set; }

    /// <summary>True once a frame with this id may have reached a server.</summary>
    public bool WasSent { get; set; }

    /// <summary>
    /// The number of retryable rejections of an unordered command. Ordered commands are counted per room, in
    /// <see cref="RetryLane"/>.
    /// </summary>
    public int Rejections { get; set; }

    /// <summary>Whether the command must take effect after the earlier commands to the same room.</summary>
    public bool IsOrdered => Kind <= CommandKind.Schedule;

    /// <summary>Whether the command starts the room's stream if it succeeds.</summary>
    public bool OpensRoom => Kind is CommandKind.Create or CommandKind.Join;

    /// <summary>Whether the caller has stopped waiting. The command is then dropped if it is still queued.</summary>
    public bool IsAbandoned
    {
        get => _abandoned;
        set => _abandoned = value;
    }

    /// <inheritdoc cref="ClientFrames.Body" path="/exception" />
    public static PendingCommand Of(CommandKind kind, string room, CommandFields fields) =>
        new(kind, room, ClientFrames.Body(kind, room, fields))
        {
            HasTarget = fields is { AsOf: null } and ({ Seq: > 0 } or { Reply: > 0 }),
            MakesInvisible = string.Equals(fields.Show, "invisible", StringComparison.OrdinalIgnoreCase),
            MustSpareSuccessor = kind switch
            {
                CommandKind.Say => fields.OutboxKey is null && RoomAddress.KindOf(room) == RoomKind.Private,
                CommandKind.Do or CommandKind.SetData or CommandKind.Leave or CommandKind.DeleteRoom =>
                    RoomAddress.KindOf(room) != RoomKind.Conference,
                _ => false,
            },
            Entity = kind is CommandKind.EntityCommand or CommandKind.EntityState
                ? $"{fields.Kind?.ToLowerInvariant()}/{fields.Entity}"
                : null,
        };
}
