using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Notifications;

namespace ActorCluster.Feed;

/// <summary>
/// Configures a webhook that receives the events of all rooms and conferences. It must be the same on every node.
/// </summary>
public sealed class RoomWebhookOptions
{
    /// <summary>
    /// The receiver's http or https URL. The node uses no proxy, follows no redirect, and does not connect to a
    /// link-local address.
    /// </summary>
    /// <value>Required</value>
    /// <remarks>
    /// Requests have the header <c>User-Agent: ActorCluster/VERSION</c>. A connection is reused for only a minute, so a
    /// change in DNS takes effect. If the name has several addresses and one is silent for 250 ms, the node tries the
    /// next in parallel.
    /// </remarks>
    public string Url { get; set; } = "";

    /// <summary>
    /// The signing key: <c>whsec_</c> followed by Base64, or any text of 16 characters or more. It must differ from
    /// <c>Cluster:Secret</c>. To rotate it, give the old and the new key, separated by a comma; each request is then
    /// signed with both.
    /// </summary>
    /// <value>Required</value>
    /// <remarks>
    /// Other text is used as the key without decoding. If the Base64 lacks its padding or is URL-safe, a request has
    /// two signatures: one keyed with the whole text, and one with the decoded bytes. Some libraries, such as the one
    /// for JavaScript, need the padding in their copy of the secret.
    /// </remarks>
    public string Secret { get; set; } = "";

    /// <summary>
    /// The types of event to send, such as <c>message.sent</c>, separated by commas. <c>message.missed</c> needs
    /// <c>WithPresence</c>.
    /// </summary>
    /// <value>All but <c>message.missed</c>, <c>message.unread</c> and those of reports</value>
    /// <remarks>
    /// Missed and unread messages are sent by feed handlers of their own, <c>webhook-NAME-missed</c> and
    /// <c>webhook-NAME-unread</c>.
    /// </remarks>
    public string Events { get; set; } = string.Join(',', WebhookBody.Types.Except(WebhookBody.Derived));

    /// <summary>
    /// Whether <c>message.missed</c> and <c>message.unread</c> are also sent for the replies that
    /// <c>Cluster:Inbox:ReplyNotices</c> counts as mentions.
    /// </summary>
    public bool ReplyNotices { get; set; } = true;

    /// <summary>How many requests, for different rooms, are sent at once; 1 to 256.</summary>
    public int Concurrency { get; set; } = 4;

    /// <summary>The time limit of one request, 10 ms to 1 hour. Connecting may take at most 10 s of it.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    internal ImmutableArray<string> Types => CommaList.Split(Events.ToLowerInvariant());

    internal ImmutableArray<string> Secrets => CommaList.Split(Secret);

    internal FeedOptions Feed => new() { Concurrency = Concurrency, Timeout = Timeout };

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
