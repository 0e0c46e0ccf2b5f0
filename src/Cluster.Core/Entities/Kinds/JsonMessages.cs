using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>A command for one of the application's entities, which is answered with a <see cref="JsonResult"/>.</summary>
internal sealed record JsonCall(string Key, long Number, CommandId Id, NamedJson Command, string? User)
    : EntityCall(Key, Number, Id, Unordered)
{
    public override string Method => $"{Key.AsSpan(1, Key.IndexOf('/', StringComparison.Ordinal))}{Command.Name}";

    public override int Size =>
        Command.Json.Length + FrameBudget.OfText(Key.Length + Command.Name.Length + (User?.Length ?? 0) + Trace.Length);

    /// <summary>Tells a retry from another command with the same idempotency key. It is stored, so it never changes (FNV-1a).</summary>
    public uint Fingerprint
    {
        get
        {
            var hash = 2166136261;
            foreach (var character in $"{Command.Name}\n{User}\n")
                hash = (hash ^ character) * 16777619;
            foreach (var octet in Command.Json)
                hash = (hash ^ octet) * 16777619;
            return hash | 1;
        }
    }
}

/// <summary>Asks for a <see cref="JsonResult"/>. Like a command, it first fires a timer that is due.</summary>
internal sealed record JsonQuery(string Key, long Number, bool WithState) : EntityRequest(Key, Number)
{
    /// <exception cref="HostException">There was no answer.</exception>
    public static Task<JsonResult> AskAsync(EntityCalls calls, string key, bool withState = false) =>
        calls.AskAsync<JsonResult>(new JsonQuery(key, calls.NextNumber(), withState));
}

/// <summary>What one of the application's entities answers.</summary>
/// <param name="Seq">Of a command's last event; else of the entity's newest one.</param>
internal sealed record JsonResult(long Seq) : ISized
{
    /// <inheritdoc cref="Decision{TEvent}.Rejection" />
    public string? Rejection { get; init; }

    /// <summary>Why the command was not decided, or for a query the timer; null if it was. Nothing of it is stored.</summary>
    public string? Error { get; init; }

    /// <summary>For a query that asks for it.</summary>
    public byte[]? State { get; init; }

    /// <summary>For a query: the time of the newest event; 0 if it is not in memory.</summary>
    public long HeadAt { get; init; }

    /// <inheritdoc cref="IJsonMemory.TimerDue" />
    public long TimerDue { get; init; }

    public int Size => (State?.Length ?? 0) + FrameBudget.OfText((Rejection ?? Error ?? "").Length);
}

/// <summary>An event of one of the application's entities, as its row keeps it.</summary>
internal sealed record JsonEvent(NamedJson Content, long AtUnixMs, string? User) : JournalEvent
{
    /// <summary>The command whose last event it is; default for none.</summary>
    public CommandId Command { get; init; }

    /// <inheritdoc cref="JsonCall.Fingerprint" />
    public uint Fingerprint { get; init; }

    /// <summary>The time of the state's timer, if that has fired; else 0.</summary>
    public long TimerFired { get; init; }

    public override JsonItem ToItem(long seq) => new(seq, AtUnixMs, Content, User);
}

/// <summary>The same, as subscribers get it.</summary>
internal sealed record JsonItem(long Seq, long AtUnixMs, NamedJson Content, string? User) : EntityItem(Seq, AtUnixMs)
{
    public override int Size => Content.Json.Length + FrameBudget.OfText(Content.Name.Length + (User?.Length ?? 0));
}

/// <summary>Saves an entity the replay of its events, which are all kept.</summary>
/// <param name="Version">It is ignored unless this is <see cref="EntityKind{TState, TCommand, TEvent}.StateVersion"/>.</param>
/// <param name="State">As JSON.</param>
/// <param name="TimerFired">As in <see cref="JsonEvent"/>.</param>
/// <param name="Clients">The commands whose retry is recognized.</param>
internal sealed record JsonSnapshot(
    string Version,
    byte[] State,
    long TimerFired,
    IReadOnlyList<ClientCommands> Clients
) : IWire, IReplacesOlder;
