using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Notifications;

/// <summary>Posts JSON that is signed as Standard Webhooks specifies, so that receivers can use its libraries.</summary>
internal static class StandardWebhook
{
    public static bool IsUrl(string url) => url.StartsWith("http", StringComparison.OrdinalIgnoreCase) && WitnessAddress.Fault(url) is null;

    /// <exception cref="HttpRequestException">The receiver cannot be reached, or its status is not 2xx.</exception>
    public static async Task PostAsync(string url, IEnumerable<string> secrets, string id, string body, DateTimeOffset now, CancellationToken cancel)
    {
        var time = now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        var signed = Encoding.UTF8.GetBytes($"{id}.{time}.{body}");
        var signatures = secrets.Select(secret => $"v1,{Convert.ToBase64String(HMACSHA256.HashData(KeyOf(secret), signed))}");
        using var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
            Headers = { { "webhook-id", id }, { "webhook-timestamp", time }, { "webhook-signature", string.Join(' ', signatures) } },
        };
        using var answer = await WitnessCall.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel).ConfigureAwait(false);
        if (answer.IsSuccessStatusCode) return;
        var hint = (int)answer.StatusCode is >= 300 and < 400 ? " Redirects are not followed; configure the final URL." : "";
        throw new HttpRequestException($"The receiver answers with {(int)answer.StatusCode}.{hint}");
    }

    /// <summary>Libraries of Standard Webhooks write their keys in Base64, after a prefix.</summary>
    private static byte[] KeyOf(string secret) =>
        secret.Split('_', 2) is ["whsec", var key] && Base64.IsValid(key) ? Convert.FromBase64String(key) : Encoding.UTF8.GetBytes(secret);
}
