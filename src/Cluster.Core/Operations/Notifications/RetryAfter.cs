using System.Net.Http.Headers;

namespace ActorCluster.Notifications;

/// <summary>Reads the header <c>Retry-After</c>.</summary>
internal static class RetryAfter
{
    /// <summary>
    /// The maximum delay. All later events wait too, so a receiver's mistake must not block them for days.
    /// </summary>
    public static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    /// <summary>
    /// Returns the requested delay, up to <see cref="Longest"/>. It is zero if the header is missing, invalid or in the
    /// past.
    /// </summary>
    /// <param name="headers">
    /// The response's headers. A date is measured against the response's own <c>Date</c>, because clocks differ.
    /// </param>
    /// <param name="now">The current time, which is used if the response has no <c>Date</c>.</param>
    public static TimeSpan Read(HttpResponseHeaders headers, DateTimeOffset now)
    {
        var asked = headers.RetryAfter?.Delta ?? (headers.RetryAfter?.Date - (headers.Date ?? now)) ?? TimeSpan.Zero;
        return TimeSpan.FromTicks(Math.Clamp(asked.Ticks, 0, Longest.Ticks));
    }
}
