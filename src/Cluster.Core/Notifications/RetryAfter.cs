using System.Globalization;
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
        if (!headers.NonValidated.TryGetValues("Retry-After", out var values))
            return TimeSpan.Zero;
        var seconds = values.Select(value => ParseSeconds(value.Trim(), headers.Date ?? now)).DefaultIfEmpty().Max();
        return TimeSpan.FromSeconds(Math.Clamp(seconds, 0, Longest.TotalSeconds));
    }

    /// <summary>
    /// Parses one header value. .NET's parser accepts neither fractions nor numbers beyond 32 bits, and receivers send
    /// both.
    /// </summary>
    private static double ParseSeconds(string value, DateTimeOffset now)
    {
        var startsWithDigit = value is [>= '0' and <= '9', ..];
        if (
            startsWithDigit
            && double.TryParse(value, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
        )
            return seconds;
        if (RetryConditionHeaderValue.TryParse(value, out var parsed) && parsed.Date is { } date)
            return (date - now).TotalSeconds;
        return 0;
    }
}
