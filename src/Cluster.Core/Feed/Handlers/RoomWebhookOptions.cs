using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Notifications;

namespace ActorCluster.Feed;

/// <summary>
/// Configures a webhook that receives the events of all rooms and conferences. It is bound from
/// <c>Cluster:Webhooks:NAME</c>, and must be the same on every node.
/// </summary>
public sealed class RoomWebhookOptions
{
    /// <summary>The http or https URL to post to. Redirects are not followed.</summary>
    public string Url { get; set; } = "";

    /// <summary>
    /// The signing key: <c>whsec_</c> followed by Base64, or any text of 16 characters or more. During a rotation, give
    /// two keys separated by a comma; each request is then signed with both.
    /// </summary>
    public string Secret { get; set; } = "";

    /// <summary>
    /// The types of events to send, separated by commas. By default all but <c>message.missed</c>,
    /// <c>message.unread</c> and <c>room.deleted</c>.
    /// </summary>
    public string Events { get; set; } =
        string.Join(',', WebhookBody.Types.Except([WebhookBody.Missed, WebhookBody.Unread, WebhookBody.RoomDeleted]));

    /// <summary>How many requests for different rooms run at the same time, 1 to 256; 4 by default.</summary>
    public int Concurrency { get; set; } = 4;

    /// <summary>The timeout of one request, 10 ms to 1 hour; 15 s by default.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    internal ImmutableArray<string> Types => CommaList.Split(Events.ToLowerInvariant());

    internal ImmutableArray<string> Secrets => CommaList.Split(Secret);

    internal FeedOptions Feed =>
        new()
        {
            Concurrency = Concurrency,
            Timeout = Timeout,
            WithRoomDeletions = true,
        };

    /// <summary>
    /// Returns the errors in these settings. They quote neither the URL nor the secret, because both may be
    /// confidential.
    /// </summary>
    internal IEnumerable<string> Validate(string name, ImmutableArray<string> clusterSecrets)
    {
        var key = $"Cluster:Webhooks:{name}";
        if (!PlainName.IsValid(name) || name.Length > 40)
            yield return $"{key} has an invalid name; give 1 to 40 letters, digits, '-', '_' or '.'.";
        if (!StandardWebhook.IsUrl(Url))
            yield return $"{key}:Url cannot be used; give an http or https URL that is not link-local, "
                + "without a user name and password.";
        if (Secrets.Length is 0 or > 2 || Secrets.Any(secret => secret.Length < 16))
            yield return $"{key}:Secret needs one or two values of 16 characters or more, "
                + "for example: echo whsec_$(openssl rand -base64 32)";
        if (Secrets.Intersect(clusterSecrets).Any())
            yield return $"{key}:Secret is the cluster's secret, which the receiver must not know; give another one.";
        if (Types.IsEmpty || Types.Except(WebhookBody.Types).Any())
            yield return $"{key}:Events is '{Events}'; give one or more of {string.Join(", ", WebhookBody.Types)}.";
        foreach (var error in Feed.Validate())
            yield return $"{key}:{error}";
    }
}
