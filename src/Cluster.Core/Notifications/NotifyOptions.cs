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
    /// How long the first event waits to be batched with others, and how long the database may be unavailable before
    /// that is reported; up to 1 hour.
    /// </summary>
    public TimeSpan Gather { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The pause between two messages or attempts; 1 s to 1 hour.</summary>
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
    /// <summary>
    /// The recipients' addresses, separated by commas. If it is empty, the default, no mails are sent.
    /// </summary>
    public string To { get; set; } = "";

    /// <summary>The sender's address. If it is empty, the first address of <see cref="To"/> is used.</summary>
    public string From { get; set; } = "";

    /// <summary>
    /// The mail server, as <c>smtp://host:port</c> or <c>smtps://host:port</c>. With <c>smtp</c> and a server on
    /// another machine, STARTTLS is used if it is offered, and required if <see cref="User"/> is set.
    /// </summary>
    public string Server { get; set; } = "smtp://localhost";

    /// <summary>The user name for the mail server; empty if it requires none.</summary>
    public string User { get; set; } = "";

    /// <summary>The password of that user.</summary>
    public string Password { get; set; } = "";

    /// <summary>
    /// The path of the certificate (PEM or DER) of a private authority that signed the SMTP relay's certificate. If it
    /// is set, TLS is required. If it is empty, the default, the machine's certificate authorities are trusted.
    /// </summary>
    public string RootCertificate { get; set; } = "";

    /// <summary>The kinds of events to send, separated by commas; by default, all but <c>task</c>.</summary>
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
    /// <summary>The URL to post to. If it is empty, the default, nothing is posted.</summary>
    public string Url { get; set; } = "";

    /// <summary>
    /// The signing key, 16 characters or more. The receiver also knows it, so it must differ from the cluster's secret.
    /// </summary>
    public string Secret { get; set; } = "";

    /// <inheritdoc cref="MailOptions.Events" />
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
