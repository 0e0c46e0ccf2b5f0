using System.Diagnostics;
using ActorCluster.Diagnosis;

namespace ActorCluster.Storage;

/// <summary>
/// Tracks the failures of this node's real reads and writes, because they may fail while the database heartbeat
/// succeeds. Thread-safe.
/// </summary>
internal sealed class StoreHealth
{
    private static readonly TimeSpan StalledAfter = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private int _commitsInFlight;
    private long _progressAt;
    private int _isSuspect;
    private long _raisedTo;
    private (string? Text, long At) _lastError;

    /// <summary>
    /// Why the last write probe failed; null if it succeeded. A write probe is a test write that the node makes after a
    /// real write has failed.
    /// </summary>
    public string? ProbeFailure { get; set; }

    /// <summary>Why nothing can be written; null while writes succeed.</summary>
    public string? WriteError
    {
        get
        {
            lock (_lock)
            {
                var isStalled = _commitsInFlight > 0 && Stopwatch.GetElapsedTime(_progressAt) > StalledAfter;
                return ProbeFailure
                    ?? (isStalled ? $"no commit has completed for {StalledAfter.TotalSeconds} s" : null);
            }
        }
    }

    /// <summary>The first error that showed damaged data; it stays until the node restarts.</summary>
    public string? Damage { get; private set; }

    public IEnumerable<Finding> Findings()
    {
        if (WriteError is { } error)
        {
            yield return new Finding(
                Codes.WritesFail,
                IsFault: true,
                $"Messages cannot be stored: {error}. Check the database's free disk space, and that it accepts writes."
            );
        }
        if (Damage is { } damage)
            yield return Finding.ForDamage(damage);
    }

    /// <summary>
    /// Records that a write may have failed, so that a write probe checks whether the failure persists.
    /// </summary>
    public void Suspect() => Volatile.Write(ref _isSuspect, 1);

    /// <summary>Returns whether a write probe is due, and clears the flag that <see cref="Suspect"/> has set.</summary>
    public bool TakeSuspicion() => Interlocked.Exchange(ref _isSuspect, 0) == 1 || ProbeFailure is not null;

    /// <summary>
    /// Records that the journal's PostgreSQL sequence was behind the stored rows and was raised, so that this is logged
    /// later.
    /// </summary>
    public void SequenceRaised(long position) => Volatile.Write(ref _raisedTo, position);

    /// <summary>The position to which the journal's sequence was raised since the last call; 0 if it was not.</summary>
    public long TakeRaisedSequence() => Interlocked.Exchange(ref _raisedTo, 0);

    public void CommitBegins()
    {
        lock (_lock)
        {
            if (_commitsInFlight++ == 0)
                _progressAt = Stopwatch.GetTimestamp();
        }
    }

    /// <summary>Records the end of a commit.</summary>
    /// <param name="failure">Why a write failed, other than by a conflict; null if none did.</param>
    public void CommitEnded(Exception? failure)
    {
        lock (_lock)
        {
            _commitsInFlight--;
            _progressAt = Stopwatch.GetTimestamp();
        }

        if (failure is null)
            return;
        Suspect();
        RecordError(failure);
    }

    /// <summary>Records an error of any statement.</summary>
    public void RecordError(Exception cause)
    {
        if (StoreErrors.DamageIn(cause) is { } damage)
            Damage ??= StoreErrors.Describe(damage);
        lock (_lock)
            _lastError = (StoreErrors.DescribeWithCauses(cause), Stopwatch.GetTimestamp());
    }

    /// <summary>The last error of any statement; null if none has failed since that timestamp.</summary>
    public string? ErrorSince(long timestamp)
    {
        lock (_lock)
            return _lastError.At >= timestamp ? _lastError.Text : null;
    }
}
