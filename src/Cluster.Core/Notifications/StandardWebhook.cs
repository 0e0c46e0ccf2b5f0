using System.Globalization;
using System.Net;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Notifications;

/// <summary>Posts JSON that is signed as Standard Webhooks specifies, so that receivers can use its libraries.</summary>
internal static class StandardWebhook
{
    internal static HttpClient Http { get; } = Outbound.Client(connectWithin: TimeSpan.FromSeconds(10));

    public static bool IsUrl(string url) =>
        url.StartsWith("http", StringComparison.OrdinalIgnoreCase) && WitnessAddress.Fault(url) is null;

    /// <exception cref="HttpRequestException">The receiver cannot be reached.</exception>
    /// <exception cref="WebhookRejectedException">Its status is not 2xx.</exception>
    public static async Task PostAsync(
        string url,
        IReadOnlyList<string> secrets,
        string id,
        string body,
        DateTimeOffset now,
        CancellationToken cancel
    )
    {
        var time = now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        using var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
            Headers =
            {
                { "webhook-id", id },
                { "webhook-timestamp", time },
                { "webhook-signature", WebhookSignature.Of(secrets, id, time, body) },
            },
        };
        using var answer = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel)
            .ConfigureAwait(false);
        if (answer.IsSuccessStatusCode)
            return;
        var wait = RetryAfter.Of(answer.Headers, now);
        var hint = answer.StatusCode switch
        {
            >= HttpStatusCode.MultipleChoices and < HttpStatusCode.BadRequest =>
                " Redirects are not followed; configure the final URL.",
            HttpStatusCode.Gone =>
                " It is retried all the same; if the receiver is gone for good, remove it from the settings.",
            _ => "",
        };
        var pause =
            wait > TimeSpan.Zero
                ? $" The next attempt waits {(int)Math.Ceiling(wait.TotalSeconds)} s for its Retry-After."
                : "";
        throw new WebhookRejectedException($"The receiver answers with {(int)answer.StatusCode}.{hint}{pause}", wait);
    }
}

/// <summary>A receiver's answer that is not 2xx.</summary>
internal sealed class WebhookRejectedException(string message, TimeSpan wait) : HttpRequestException(message)
{
    /// <summary>How long the receiver wants no request; zero if it does not say.</summary>
    public TimeSpan Wait => wait;
}
