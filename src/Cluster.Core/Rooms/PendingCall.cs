namespace ActorCluster.Rooms;

/// <summary>A call that waits for its answer.</summary>
/// <param name="number">Of this node's own, for the answer.</param>
/// <param name="target">Which room, or bucket of users: each may have so many waiting.</param>
/// <param name="message">What is sent, as often as need be.</param>
internal abstract class PendingCall(long number, string target, object message)
{
    private const int PauseFirstMs = 250;
    private const int PauseLastMs = 1_000;

    private int _pauseMs = PauseFirstMs;

    public long Number { get; } = number;

    public string Target { get; } = target;

    public object Message { get; } = message;

    /// <summary>When it is sent again: a message may be lost on its way, above all while a room moves.</summary>
    public long AgainAtMs { get; private set; }

    public required long GiveUpAtMs { get; init; }

    /// <summary>What the last try met with.</summary>
    public RoomFailure? Trouble { get; set; }

    /// <summary>Notes that it is sent now.</summary>
    public void Sent(long nowMs)
    {
        AgainAtMs = nowMs + _pauseMs;
        _pauseMs = Math.Min(_pauseMs * 3 / 2, PauseLastMs);
    }

    public abstract void Answer(object answer);

    public abstract void Fail(HostFailure kind, string why);
}

/// <summary>One whose answer is of a known type.</summary>
internal sealed class PendingCall<T>(long number, string target, object message) : PendingCall(number, target, message)
{
    // Whoever awaits it must not run on the actor that answers.
    private readonly TaskCompletionSource<T> _source = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task<T> Task => _source.Task;

    public override void Answer(object answer) => _source.TrySetResult((T)answer);

    public override void Fail(HostFailure kind, string why) => _source.TrySetException(new HostException(kind, why));
}
