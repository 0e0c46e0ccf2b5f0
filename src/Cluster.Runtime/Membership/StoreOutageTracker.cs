using System.Diagnostics;
using ActorCluster.Common;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Membership;

/// <summary>
/// Tracks whether the database calls of <see cref="MembershipAgent"/> fail, and logs the start, the reasons and the end
/// of each outage.
/// </summary>
/// <remarks>Only the agent's loop records results. <see cref="LastError"/> may be read from any thread.</remarks>
internal sealed class StoreOutageTracker(ILogger log)
{
    private readonly DistinctReasons _loggedReasons = new();
    private volatile string? _lastError;
    private long _startedAt;

    /// <summary>Why the last call failed; null if it succeeded.</summary>
    public string? LastError => _lastError;

    /// <summary>The time since the current outage began. It has no meaning while there is none.</summary>
    public TimeSpan Duration => Stopwatch.GetElapsedTime(_startedAt);

    public void RecordSuccess()
    {
        if (_lastError is null)
            return;
        log.StoreAvailableAgain(Duration.TotalSeconds);
        _lastError = null;
    }

    /// <summary>Records a failed call. Returns true if it is the first of an outage.</summary>
    public bool RecordFailure(string error)
    {
        var isFirst = _lastError is null;
        if (isFirst)
        {
            _startedAt = Stopwatch.GetTimestamp();
            _loggedReasons.Clear();
        }
        if (_loggedReasons.IsNew(error))
            log.StoreUnavailable(error);
        _lastError = error;
        return isFirst;
    }
}
