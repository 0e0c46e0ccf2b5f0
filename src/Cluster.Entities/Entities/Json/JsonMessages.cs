using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>A command for one of the application's entities. Its reply is a <see cref="JsonResult"/>.</summary>
internal sealed record JsonCall(string Key, long Number, CommandId Id, NamedJson Command, string? User)
    : EntityCall(Key, Number, Id, Unordered)
{
    /// <summary>The value of <see cref="Claim"/>.</summary>
    public EffectClaim? Effect { private get; init; }

    public override EffectClaim? Claim => Effect;

    /// <summary>Whether only the calling node knows the id, so that each retry has the same bytes.</summary>
    public bool HasPrivateId { get; init; }

    /// <summary>
    /// The <see cref="Fingerprint"/> of the bytes that a client sent; 0 for other callers. Parsing them may generate
    /// values, which differ for each retry.
    /// </summary>
    public uint SentFingerprint { get; init; }

    /// <summary>
    /// The call's name in traces and metrics: the kind of entity, a slash and the command's name. The kind and the
    /// slash are taken from the key, which is a marker character followed by <c>kind/id</c>.
    /// </summary>
    public override string Method => $"{Key.AsSpan(1, Key.IndexOf('/', StringComparison.Ordinal))}{Command.Name}";

    public override int Size =>
        Command.Size
        + FrameBudget.OfText(Key.Length + Command.Name.Length + (User?.Length ?? 0) + Trace.Length)
        + (Claim?.Size ?? 0);

    /// <summary>
    /// An FNV-1a hash that distinguishes a retry from another command with the same idempotency key. It is never 0. It
    /// is stored, so its calculation must not change.
    /// </summary>
    public uint Fingerprint => Fnv.Of($"{Command.Name}\n{User}\n", Command.Json) | 1;
}

/// <summary>Asks for a <see cref="JsonResult"/>. Like a command, it first fires a timer that is due.</summary>
internal sealed record JsonQuery(string Key, long Number, bool WithState) : EntityRequest(Key, Number)
{
    /// <exception cref="CallFailedException">There was no reply.</exception>
    public static Task<JsonResult> AskAsync(EntityCalls calls, string key, bool withState = false) =>
        calls.AskAsync<JsonResult>(new JsonQuery(key, calls.NextNumber(), withState));
}

/// <summary>The reply of one of the application's entities to a command or a query.</summary>
/// <param name="Seq">
/// The sequence number of the command's last event; without events, that of the entity's newest event.
/// </param>
internal sealed record JsonResult(long Seq) : ISized
{
    /// <summary>The rejection of each command to a deleted entity.</summary>
    public const string Deleted = "Deleted";

    /// <summary>The end of each <see cref="Error"/> that a rolling update ends. Nodes of all releases send it.</summary>
    public const string AwaitsUpdate = "Retry once all nodes are updated.";

    /// <inheritdoc cref="Decision{TEvent}.Rejection" />
    public string? Rejection { get; init; }

    /// <summary>
    /// The error that made the command fail or, in the reply to a query, that made a due timer or the serialization of
    /// the state fail; null for none. The failed command or timer has stored no event.
    /// </summary>
    public string? Error { get; init; }

    /// <summary>The state as JSON, if a query asked for it; otherwise null.</summary>
    public byte[]? State { get; init; }

    /// <summary>
    /// For a query: the time of the newest event, in milliseconds since 1970; 0 if the entity does not have it in
    /// memory.
    /// </summary>
    public long HeadAt { get; init; }

    /// <inheritdoc cref="IJsonMemory.TimerDue" />
    public long TimerDue { get; init; }

    public bool IsDeleted { get; init; }

    /// <summary>Whether the entity's commit has ended the call's effect. If not, that is left to the caller.</summary>
    public bool IsSettled { get; init; }

    public int Size => (State?.Length ?? 0) + FrameBudget.OfText((Rejection ?? Error ?? "").Length);

    /// <summary>
    /// Returns why an effect with this result is held up; null if it has ended. A deleted receiver is a rejection only
    /// for a sender that gets the outcome and can compensate, or is deleted too.
    /// </summary>
    public string? ErrorFor(EffectBody effect, bool isSenderDeleted) =>
        Error ?? (IsDeleted && !effect.WantsOutcome && !isSenderDeleted ? "The receiver is deleted." : null);
}

/// <summary>An event of one of the application's entities, as its row keeps it.</summary>
internal sealed record JsonEvent(NamedJson Content, long AtUnixMs, string? User) : JournalEvent
{
    /// <summary>The id of the command, on its last event only; otherwise the default value.</summary>
    public CommandId Command { get; init; }

    /// <inheritdoc cref="JsonCall.Fingerprint" />
    public uint Fingerprint { get; init; }

    /// <summary>
    /// The command's <see cref="CommandMeaning"/>; 0 for a private id, and in events that were stored without it.
    /// </summary>
    public uint Meaning { get; init; }

    /// <summary>
    /// Whether rules could tell the state after this event from the copy with which the entity went on. A replay then
    /// makes that copy too. Making it after every event would be too slow.
    /// </summary>
    public bool CopiesState { get; init; }

    /// <summary>The lanes in which this event's commit stores effects or an outcome.</summary>
    public IReadOnlyList<string> Lanes { get; init; } = [];

    /// <summary>
    /// If the timer of the state after this event has already fired: its due time, in milliseconds since 1970.
    /// Otherwise 0. It keeps the timer from firing again after a recovery.
    /// </summary>
    public long TimerFired { get; init; }

    /// <summary>
    /// If that timer has caused no event: the <see cref="CommandMeaning"/> of its command. Otherwise 0. Rules that give
    /// it another command make it due again.
    /// </summary>
    public uint TimerRejected { get; init; }

    public override JsonItem ToItem(long seq) => new(seq, AtUnixMs, Content, User);
}

/// <summary>A <see cref="JsonEvent"/> as subscribers receive it.</summary>
internal sealed record JsonItem(long Seq, long AtUnixMs, NamedJson Content, string? User) : EntityItem(Seq, AtUnixMs)
{
    public override int Size => Content.Size + FrameBudget.OfText(Content.Name.Length + (User?.Length ?? 0));
}

/// <summary>
/// A snapshot of one of the application's entities. It only shortens the replay; all events are kept.
/// </summary>
/// <param name="Version">
/// The snapshot is ignored unless this equals <see cref="EntityKind{TState, TCommand, TEvent}.StateVersion"/>.
/// </param>
/// <param name="State">The state as JSON.</param>
/// <param name="TimerFired">See <see cref="JsonEvent.TimerFired"/>.</param>
/// <param name="Clients">The commands whose retry is recognized.</param>
internal sealed record JsonSnapshot(
    string Version,
    byte[] State,
    long TimerFired,
    IReadOnlyList<ClientCommands> Clients
) : IWire, IReplacingSnapshot
{
    /// <inheritdoc cref="JsonEvent.TimerRejected" />
    public uint TimerRejected { get; init; }
}
