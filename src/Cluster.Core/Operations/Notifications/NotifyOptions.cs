using System.Net.Mail;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Common;
using ActorCluster.Events;

namespace ActorCluster.Notifications;

/// <summary>
/// Where notifications of cluster events go. Configure this on every node; one node at a time sends them.
/// </summary>
public sealed class NotifyOptions
{
    /// <summary>The settings for notifications by mail.</summary>
    public MailOptions Mail { get; set; } = new();

    /// <summary>The settings for notifications by HTTP POST.</summary>
    public WebhookOptions Webhook { get; set; } = new();

    /// <summary>
    /// How long events are collected before they are sent together, up to 1 hour. One notification holds up to 200
    /// events. It is also how long a database problem must last before it is reported.
    /// </summary>
    public TimeSpan Gather { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The interval between two notifications, and between retries: 1 s to 1 hour. A node that takes over the sending
    /// does not wait for it.
    /// </summary>
    public TimeSpan Pause { get; set; } = TimeSpan.FromMinutes(1);

    internal bool IsOn => Mail.To.Length + Webhook.Url.Length > 0;

    internal IEnumerable<string> Validate() =>
        Mail.Validate()
            .Concat(Webhook.Validate())
            .Concat(ValidateCommonSettings())
            .Select(error => $"Cluster:Notify:{error}");

    private IEnumerable<string> ValidateCommonSettings()
    {
        if (Gather < TimeSpan.Zero || Gather > TimeSpan.FromHours(1))
            yield return $"Gather is {Gather}; give 00:00:00 to 01:00:00.";
        if (Pause < TimeSpan.FromSeconds(1) || Pause > TimeSpan.FromHours(1))
            yield return $"Pause is {Pause}; give 00:00:01 to 01:00:00.";
        foreach (var (key, events) in new[] { (nameof(Mail), Mail.Events), (nameof(Webhook), Webhook.Events) })
            if (CommaList.Split(events.ToLowerInvariant()).Except(ClusterEvent.Kinds).Any())
                yield return $"{key}:Events is '{events}'; "
                    + $"give one or more of {string.Join(", ", ClusterEvent.Kinds)}.";
    }
}

/// <summary>The settings for notifications as plain-text mails.</summary>
public sealed class MailOptions
{
    /// <summary>The recipients of notifications, separated by commas. Without any, no emails are sent.</summary>
    /// <remarks>
    /// If the mail server rejects one of several recipients, that email is not retried for that recipient.
    /// </remarks>
    public string To { get; set; } = "";

    /// <summary>The sender's address.</summary>
    /// <value>The first recipient</value>
    public string From { get; set; } = "";

    /// <summary>
    /// The mail server, as <c>smtp://host:port</c> or <c>smtps://host:port</c>. With <c>smtp</c> and a server on
    /// another machine, STARTTLS is used if it is offered, and required if <see cref="User"/> is set.
    /// </summary>
    public string Server { get; set; } = "smtp://localhost";

    /// <summary>The user name for the mail server; empty if it requires none.</summary>
    public string User { get; set; } = "";

    /// <summary>The password of that user. It is sent to another machine only over TLS.</summary>
    public string Password { get; set; } = "";

    /// <summary>
    /// The certificate file (PEM or DER) of the mail server's private certificate authority. If it is set, TLS is
    /// required, and revocation is not checked.
    /// </summary>
    /// <value>The system's certificate authorities</value>
    public string RootCertificate { get; set; } = "";

    /// <summary>The kinds of event to send, separated by commas. The list replaces the default.</summary>
    /// <value>All except <c>link</c>, <c>checker</c> and <c>task</c>, which <c>condition</c> covers</value>
    public string Events { get; set; } = string.Join(',', ClusterEvent.SentKinds);

    internal string[] Receivers =>
        To.Split([',', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    internal Uri? ServerUrl =>
        Uri.TryCreate(
            Server.Contains("//", StringComparison.Ordinal) ? Server : $"smtp://{Server}",
            UriKind.Absolute,
            out var url
        )
            ? url
            : null;

    internal IEnumerable<string> Validate()
    {
        if (To.Length == 0)
            yield break;
        if (Receivers.Length == 0 || !Receivers.All(IsAddress))
            yield return $"Mail:To is '{OneLine.Sanitize(To)}'; "
                + "give addresses like ops@example.com, separated by commas.";
        if (From.Length > 0 && !IsAddress(From))
            yield return $"Mail:From is '{OneLine.Sanitize(From)}'; give one address.";
        if (ServerUrl is not { Scheme: "smtp" or "smtps", UserInfo: "", Host.Length: > 0 })
            yield return "Mail:Server is missing or invalid; "
                + "give smtp://host:port or smtps://host:port, with any credentials in Mail:User and Mail:Password.";
        if (RootCertificate.Length > 0 && ReadRoots().Count == 0)
            yield return $"Mail:RootCertificate is '{RootCertificate}'; give a readable file with a certificate.";
    }

    /// <summary>
    /// Reads the configured root certificates. Returns an empty collection if the file cannot be read.
    /// </summary>
    internal X509Certificate2Collection ReadRoots()
    {
        var roots = new X509Certificate2Collection();
        try
        {
            roots.ImportFromPemFile(RootCertificate);
            return roots.Count > 0 ? roots : [X509CertificateLoader.LoadCertificateFromFile(RootCertificate)];
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or CryptographicException)
        {
            return [];
        }
    }

    private static bool IsAddress(string text) =>
        !text.Any(char.IsControl) && MailAddress.TryCreate(text, out _) && MimeKit.MailboxAddress.TryParse(text, out _);
}

/// <summary>The settings for notifications as signed JSON, sent by HTTP POST.</summary>
public sealed class WebhookOptions
{
    /// <summary>
    /// The URL that receives the notifications. The node uses no proxy, follows no redirect, and rejects link-local
    /// addresses.
    /// </summary>
    public string Url { get; set; } = "";

    /// <summary>
    /// The key that signs the requests, 16 characters or more. The receiver also knows it, so it must differ from
    /// <c>Cluster:Secret</c>.
    /// </summary>
    public string Secret { get; set; } = "";

    /// <summary>The kinds of event to send, separated by commas. The list replaces the default.</summary>
    /// <value>All except <c>link</c>, <c>checker</c> and <c>task</c>, which <c>condition</c> covers</value>
    public string Events { get; set; } = string.Join(',', ClusterEvent.SentKinds);

    internal IEnumerable<string> Validate()
    {
        if (Url.Length == 0)
            yield break;
        if (!StandardWebhook.IsUrl(Url))
            yield return "Webhook:Url cannot be used; "
                + "give an http or https URL that is not link-local, without name and password.";
        if (Secret.Length < 16)
            yield return "Webhook:Secret is shorter than 16 characters; "
                + "give a long random text, for example the output of: openssl rand -hex 32";
    }
}
