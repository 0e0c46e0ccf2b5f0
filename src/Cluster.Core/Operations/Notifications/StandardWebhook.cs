using System.Globalization;
using System.Net;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Notifications;

/// <summary>
/// Posts JSON that is signed according to the Standard Webhooks specification, so that receivers can use its libraries.
/// </summary>
internal static class StandardWebhook
{
    internal static HttpClient Http { get; } = Outbound.CreateClient(connectTimeout: TimeSpan.FromSeconds(10));

    public static bool IsUrl(string url) =>
        url.StartsWith("http", StringComparison.OrdinalIgnoreCase) && WitnessAddress.FindError(url) is null;

    /// <summary>Posts the body once, signed with each of the secrets.</summary>
    /// <exception cref="HttpRequestException">The receiver cannot be reached.</exception>
    /// <exception cref="WebhookRejectedException">The response's status is not 2xx.</exception>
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
                { "webhook-signature", WebhookSignature.Compute(secrets, id, time, body) },
            },
        };
        using var response = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel)
            .ConfigureAwait(false);
        if (response.IsSuccessStatusCode)
            return;
        var wait = RetryAfter.Read(response.Headers, now);
        var hint = response.StatusCode switch
        {
            >= HttpStatusCode.MultipleChoices and < HttpStatusCode.BadRequest =>
                " Redirects are not followed; configure the final URL.",
            HttpStatusCode.Gone =>
                " It is retried anyway; if the receiver is permanently gone, remove it from the settings.",
            _ => "",
        };
        var pause =
            wait > TimeSpan.Zero
                ? $" The next attempt waits {(int)Math.Ceiling(wait.TotalSeconds)} s for its Retry-After."
                : "";
        throw new WebhookRejectedException(
            $"The receiver responded with {(int)response.StatusCode}.{hint}{pause}",
            wait
        );
    }
}

/// <summary>Thrown when a webhook receiver responds with a status other than 2xx.</summary>
internal sealed class WebhookRejectedException(string message, TimeSpan wait) : HttpRequestException(message)
{
    /// <summary>The delay that the response's <c>Retry-After</c> header asks for; zero if it has none.</summary>
    public TimeSpan Wait => wait;
}
