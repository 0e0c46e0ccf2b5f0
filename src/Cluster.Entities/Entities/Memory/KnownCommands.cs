namespace ActorCluster.Entities;

/// <summary>Recognizes the calls that one of the application's entities has handled before. Not thread-safe.</summary>
internal sealed class KnownCommands(JsonCodec commands)
{
    /// <summary>
    /// An idempotency key is kept for at least this many events. The number is below the capacity of
    /// <see cref="CommandWindow"/>, so that old keys are trimmed before a full window would evict the longest idle
    /// client.
    /// </summary>
    private const int KeyKeptForEvents = 60_000;

    private const int TrimEveryEvents = 1_024;

    private readonly RecentResults<JsonResult> _withoutEvents = new();

    /// <summary>
    /// The accepted effects. The database would stop a duplicate too, but at the price of restarting the entity.
    /// </summary>
    private RecentResults<JsonResult>? _effects;

    /// <summary>The executed commands. The count of each holds its <see cref="JsonEvent.Meaning"/>.</summary>
    public CommandWindow Window { get; } = new();

    /// <summary>Returns the reply to a call that must not be decided; null for a new one.</summary>
    public JsonTurn? Find(JsonCall call, long head)
    {
        JsonTurn? resent = _withoutEvents.Find(call.Id, call.Number) is { } first ? new JsonTurn(first, []) : null;
        if (call.Claim is { } claim)
            return _effects?.Find(call.Id, claim.Number) is { } accepted ? Retry(accepted) : resent;
        return Window.Find(call.Id, out var executed) switch
        {
            CommandLookupResult.Retry when IsSame(call, executed) => Retry(new JsonResult(executed.Seq)),
            CommandLookupResult.Retry => JsonTurn.Failed(
                head,
                "This idempotency key was used for another command. Give each command a key of its own."
            ),
            CommandLookupResult.TooOld => resent ?? JsonTurn.Failed(head, CommandWindow.TooOld(call.Id).Text),
            _ => resent,
        };
    }

    /// <summary>
    /// Marks a command's last event with what identifies its retry. An effect is identified by its row.
    /// </summary>
    public JsonEvent Mark(JsonEvent last, JsonCall? call) =>
        call is { Claim: null }
            ? last with
            {
                Command = call.Id,
                Fingerprint = call.Fingerprint,
                Meaning = call.HasPrivateId ? 0 : MeaningOf(call),
            }
            : last;

    public void RecordDecision(JsonCall call, in JsonTurn turn, long nowUnixMs)
    {
        if (turn.Events.Count == 0)
            _withoutEvents.Add(call.Id, call.Number, turn.Result, nowUnixMs);
        else if (call.Claim is { } claim)
            (_effects ??= new()).Add(call.Id, claim.Number, turn.Result, nowUnixMs);
    }

    public void RecordEvent(JsonEvent row, long seq)
    {
        if (row.Command != default)
            Window.RecordExecuted(row.Command, seq, (int)row.Meaning, row.AtUnixMs, row.Fingerprint);
        if (seq % TrimEveryEvents == 0 && Window.Count > KeyKeptForEvents)
            Window.TrimUpTo(seq - KeyKeptForEvents);
    }

    private static JsonTurn Retry(JsonResult first) => new(first, []) { IsRetry = true };

    private uint MeaningOf(JsonCall call) =>
        call.SentFingerprint != 0 ? call.SentFingerprint : commands.MeaningOf(call.Command, call.User);

    private bool IsSame(JsonCall call, ExecutedCommand executed) =>
        executed.Fingerprint == call.Fingerprint || (executed.Count != 0 && (uint)executed.Count == MeaningOf(call));
}
