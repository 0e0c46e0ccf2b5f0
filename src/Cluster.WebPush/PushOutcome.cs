using System.Net;
using ActorCluster.Common;

namespace ActorCluster.WebPush;

internal enum PushResult
{
    /// <summary>The service has accepted it, or there is nothing left to tell.</summary>
    Done,

    /// <summary>The subscription or its sign-in has ended.</summary>
    DeviceGone,

    /// <summary>The service would reject a repeat too.</summary>
    Rejected,

    Failed,
}

/// <summary>The outcome of one attempt.</summary>
/// <param name="Result">What follows from it.</param>
/// <param name="Reason">For the operator, after a rejection or a failure.</param>
/// <param name="RetryAfter">The pause that the service has asked for.</param>
internal readonly record struct PushOutcome(PushResult Result, string Reason = "", TimeSpan RetryAfter = default)
{
    /// <summary>How long a message is worth a push, both here and in the push service.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    public static PushResult ResultOf(HttpStatusCode status) =>
        (int)status switch
        {
            >= 200 and < 300 => PushResult.Done,
            404 or 410 => PushResult.DeviceGone,
            406 or 408 or 429 or >= 500 => PushResult.Failed, // Microsoft's service throttles with 406.
            _ => PushResult.Rejected,
        };

    /// <summary>
    /// Returns the pause after this failure: from 5 s, doubling up to an hour, or what the service asks for.
    /// </summary>
    public TimeSpan PauseAfter(int earlierAttempts)
    {
        var backOff = new Backoff(TimeSpan.FromSeconds(5), TimeSpan.FromHours(1)).After(earlierAttempts);
        return TimeSpan.FromSeconds(Math.Clamp(RetryAfter.TotalSeconds, backOff.TotalSeconds, Lifetime.TotalSeconds));
    }
}
