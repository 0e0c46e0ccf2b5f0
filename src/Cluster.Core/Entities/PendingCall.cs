using System.Diagnostics;

namespace ActorCluster.Entities;

/// <summary>A call that waits for its answer.</summary>
/// <param name="number">Of this node's own, for the answer.</param>
/// <param name="target">Which entity, or other sharded actor: each may have so many waiting.</param>
/// <param name="message">What is sent, as often as need be.</param>
internal abstract class PendingCall(long number, string target, object message)
{
    private const int PauseFirstMs = 250;
    private const int PauseLastMs = 1_000;

    private int _pauseMs = PauseFirstMs;

    public long Number { get; } = number;

    public string Target { get; } = target;

    public object Message { get; } = message;

    /// <summary>When it is sent again: a message may be lost on its way, above all while an entity moves.</summary>
    public long AgainAtMs { get; private set; } = long.MaxValue;

    public required long GiveUpAtMs { get; init; }

    /// <summary>Has the target; null if no region has such keys.</summary>
    public EntityRegion? Region { get; init; }

    /// <summary>The failure of the last attempt.</summary>
    public EntityFailure? LastFailure { get; set; }

    /// <summary>A timestamp of <see cref="Stopwatch" />.</summary>
    public long Began { get; } = Stopwatch.GetTimestamp();

    /// <summary>How many of its copies have got no answer. Any of them may still take effect.</summary>
    public int Unanswered { get; private set; }

    /// <summary>When it was last sent.</summary>
    public long SentAtMs { get; private set; }

    /// <summary>The node to which it was last sent in a batch.</summary>
    public PeerNode? Via { get; set; }

    /// <summary>It waits in <see cref="ShardRoutes"/>, and is not retried meanwhile.</summary>
    public bool IsHeld { get; set; }

    /// <summary>It counts towards <see cref="LoadLimit"/>.</summary>
    public bool IsOfAClient { get; init; }

    public abstract bool HasEnded { get; }

    /// <summary>Notes that it is sent now.</summary>
    /// <param name="nowMs">By the clock of the calls.</param>
    /// <param name="pauseMs">How long answers may take under the present load. An earlier retry would only add to it.</param>
    public void Sent(long nowMs, int pauseMs = 0)
    {
        Unanswered++;
        SentAtMs = nowMs;
        AgainAtMs = nowMs + Math.Max(_pauseMs, pauseMs);
        _pauseMs = Math.Min(_pauseMs * 3 / 2, PauseLastMs);
    }

    /// <summary>It was answered with a failure, so the load is not what it waits for.</summary>
    public void Rejected()
    {
        Unanswered--;
        AgainAtMs = Math.Min(AgainAtMs, SentAtMs + _pauseMs);
    }

    public abstract void Answer(object answer);

    public abstract void Fail(HostFailure kind, string why);
}

/// <summary>One whose answer is of a known type.</summary>
internal sealed class PendingCall<T>(long number, string target, object message, bool continuesInline = false)
    : PendingCall(number, target, message)
{
    // An application's code must not run on the actor that answers.
    private readonly TaskCompletionSource<T> _source = new(
        continuesInline ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously
    );

    public Task<T> Task => _source.Task;

    public override bool HasEnded => Task.IsCompleted;

    public override void Answer(object answer) => _source.TrySetResult((T)answer);

    public override void Fail(HostFailure kind, string why) => _source.TrySetException(new HostException(kind, why));
}
