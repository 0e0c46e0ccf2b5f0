using System.Diagnostics;

namespace ActorCluster.Entities;

/// <summary>A call that is waiting for its reply, with the state of its retries.</summary>
/// <param name="number">Identifies the call on this node. The reply has the same number.</param>
/// <param name="target">
/// The key of the entity or other sharded actor. Pending calls are limited for each target.
/// </param>
/// <param name="message">The message that each attempt sends.</param>
internal abstract class PendingCall(long number, string target, object message)
{
    // The delay before a retry starts at the first value, and grows by half with each attempt, up to the second.
    private const int PauseFirstMs = 250;
    private const int PauseMsMax = 1_000;

    private int _pauseMs = PauseFirstMs;

    public long Number { get; } = number;

    public string Target { get; } = target;

    public object Message { get; } = message;

    /// <summary>
    /// When the call is retried. A message may get lost, especially while its entity moves to another node.
    /// </summary>
    public long RetryAtMs { get; private set; } = long.MaxValue;

    /// <summary>When the call times out, in the time of <see cref="EntityCalls.NowMs"/>.</summary>
    public required long GiveUpAtMs { get; init; }

    /// <summary>The shard region of the target; null if the target's key belongs to no region.</summary>
    public EntityRegion? Region { get; init; }

    /// <summary>The last failure that an attempt got as its reply; null for none.</summary>
    public EntityFailure? LastFailure { get; set; }

    /// <summary>When the call began, as a <see cref="Stopwatch" /> timestamp.</summary>
    public long Began { get; } = Stopwatch.GetTimestamp();

    /// <summary>The number of attempts that got no reply. Any of them may still take effect.</summary>
    public int AttemptsWithoutReply { get; private set; }

    /// <summary>When the last attempt was sent.</summary>
    public long SentAtMs { get; private set; }

    /// <summary>The node to which the last attempt was sent; null if it went through the shard region.</summary>
    public PeerNode? Via { get; set; }

    /// <summary>
    /// Whether <see cref="ShardRoutes"/> holds the call until its shard is located. It is not retried meanwhile.
    /// </summary>
    public bool IsHeld { get; set; }

    /// <summary>Whether the call was made for a client, and so counts towards <see cref="LoadLimit"/>.</summary>
    public bool IsFromClient { get; init; }

    public abstract bool HasEnded { get; }

    /// <summary>Records an attempt, and schedules the next one.</summary>
    /// <param name="nowMs">The time of <see cref="EntityCalls.NowMs"/>.</param>
    /// <param name="pauseMs">
    /// How long replies may take under the current load. An earlier retry would only add load.
    /// </param>
    public void RecordAttempt(long nowMs, int pauseMs = 0)
    {
        AttemptsWithoutReply++;
        SentAtMs = nowMs;
        RetryAtMs = nowMs + Math.Max(_pauseMs, pauseMs);
        _pauseMs = Math.Min(_pauseMs * 3 / 2, PauseMsMax);
    }

    /// <summary>
    /// Records that an attempt got a failure as its reply. The retry then no longer waits for the load-dependent pause.
    /// </summary>
    public void RecordFailedAttempt()
    {
        AttemptsWithoutReply--;
        RetryAtMs = Math.Min(RetryAtMs, SentAtMs + _pauseMs);
    }

    public abstract void Complete(object result);

    public abstract void Fail(CallFailure kind, string reason);
}

/// <summary>A pending call whose result has the type <typeparamref name="T"/>.</summary>
internal sealed class PendingCall<T>(long number, string target, object message, bool continuesInline = false)
    : PendingCall(number, target, message)
{
    // By default continuations run asynchronously, because application code must not run on the actor that replies.
    private readonly TaskCompletionSource<T> _source = new(
        continuesInline ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously
    );

    public Task<T> Task => _source.Task;

    public override bool HasEnded => Task.IsCompleted;

    public override void Complete(object result) => _source.TrySetResult((T)result);

    public override void Fail(CallFailure kind, string reason) =>
        _source.TrySetException(new CallFailedException(kind, reason));
}
