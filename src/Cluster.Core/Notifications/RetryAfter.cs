using System.Globalization;
using System.Net.Http.Headers;

namespace ActorCluster.Notifications;

/// <summary>Reads the header <c>Retry-After</c>.</summary>
internal static class RetryAfter
{
    /// <summary>All later events wait too, so a receiver's slip must not stop them for days.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    /// <summary>From zero, where the header is missing, unreadable or in the past, up to <see cref="Longest"/>.</summary>
    /// <param name="headers">Of the answer. A date is measured against its own <c>Date</c>, since clocks differ.</param>
    /// <param name="now">For an answer without <c>Date</c>.</param>
    public static TimeSpan Of(HttpResponseHeaders headers, DateTimeOffset now)
    {
        if (!headers.NonValidated.TryGetValues("Retry-After", out var values))
            return TimeSpan.Zero;
        var seconds = values.Select(value => SecondsOf(value.Trim(), headers.Date ?? now)).DefaultIfEmpty().Max();
        return TimeSpan.FromSeconds(Math.Clamp(seconds, 0, Longest.TotalSeconds));
    }

    /// <summary>.NET's parser takes neither fractions nor numbers beyond 32 bits, and receivers send both.</summary>
    private static double SecondsOf(string value, DateTimeOffset now) =>
        value is [>= '0' and <= '9', ..]
        && double.TryParse(value, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            ? seconds
        : RetryConditionHeaderValue.TryParse(value, out var parsed) && parsed.Date is { } date
            ? (date - now).TotalSeconds
        : 0;
}
