using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Common;
using ActorCluster.Events;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace ActorCluster.Notifications;

/// <summary>Sends cluster events by SMTP. Mails are plain text, so markup in a name cannot take effect.</summary>
internal sealed class MailChannel(MailOptions options) : IChannel
{
    public string Name => nameof(NotifyOptions.Mail);

    public int Bit => 1;

    public string Events => options.Events;

    public async Task<string?> SendAsync(string id, IReadOnlyList<ClusterEvent> events, CancellationToken cancel)
    {
        var more = events.Count > 1 ? $" (and {events.Count - 1} more)" : "";
        using var mail = new MimeMessage
        {
            MessageId = $"{id}@actorcluster",
            Subject = $"[ActorCluster] {OneLine.Sanitize(events.MaxBy(e => e.Urgency)!.Text, 100)}{more}",
            Body = new TextPart("plain")
            {
                Text = string.Concat(events.Select(e => $"{e.At:u}  {e.Kind}  {OneLine.Sanitize(e.Text)}\n")),
            },
        };
        mail.Headers.Add("Auto-Submitted", "auto-generated");
        mail.To.AddRange(options.Receivers.Select(MailboxAddress.Parse));
        mail.From.Add(options.From.Length > 0 ? MailboxAddress.Parse(options.From) : mail.To[0]);

        var server = options.ServerUrl!;
        var security = ChooseSecurity(server);
        using var client = new SmtpClient();
        if (options.RootCertificate.Length > 0)
        {
            // A private certificate authority seldom publishes a reachable revocation list.
            client.CheckCertificateRevocation = false;
            client.ServerCertificateValidationCallback = (_, certificate, presentedChain, errors) =>
                IsTrusted(certificate, presentedChain, errors);
        }

        await client.ConnectAsync(server.IdnHost, Math.Max(0, server.Port), security, cancel).ConfigureAwait(false);
        if (options.User.Length > 0)
            await client.AuthenticateAsync(options.User, options.Password, cancel).ConfigureAwait(false);
        var request = new LenientRequest(mail);
        await client.SendAsync(request, cancel).ConfigureAwait(false);
        await client.DisconnectAsync(quit: true, cancel).ConfigureAwait(false);
        return request.Rejection;
    }

    private SecureSocketOptions ChooseSecurity(Uri server)
    {
        if (server.Scheme == "smtps")
            return SecureSocketOptions.SslOnConnect;
        if (options.RootCertificate.Length > 0)
            return SecureSocketOptions.StartTls;
        if (server.IsLoopback)
            return SecureSocketOptions.None;

        // A password must not be sent to another machine without TLS.
        return options.User.Length > 0 ? SecureSocketOptions.StartTls : SecureSocketOptions.StartTlsWhenAvailable;
    }

    /// <summary>
    /// Returns true if the certificate matches the server's name, and its chain ends at one of the configured root
    /// certificates.
    /// </summary>
    private bool IsTrusted(X509Certificate? certificate, X509Chain? presentedChain, SslPolicyErrors errors)
    {
        if (
            certificate is not X509Certificate2 serverCertificate
            || (errors & ~SslPolicyErrors.RemoteCertificateChainErrors) != 0
        )
            return false;
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.CustomTrustStore.AddRange(options.ReadRoots());
        if (presentedChain is not null)
            chain.ChainPolicy.ExtraStore.AddRange(presentedChain.ChainPolicy.ExtraStore);
        return chain.Build(serverCertificate);
    }

    private sealed class LenientRequest(MimeMessage mail) : SmtpSendRequest(mail)
    {
        /// <summary>
        /// Describes the first rejected recipient, if any. It gives a position instead of the address, because
        /// diagnostic warnings are public.
        /// </summary>
        public string? Rejection { get; private set; }

        /// <summary>
        /// Records the rejection instead of throwing, so that one full mailbox does not block the mail for all others.
        /// </summary>
        public override void OnRecipientNotAccepted(MailboxAddress mailbox, SmtpResponse response) =>
            Rejection ??=
                $"the server rejected recipient {Message.To.IndexOf(mailbox) + 1} "
                + $"with {(int)response.StatusCode} {response.StatusCode}";

        public override void OnNoRecipientsAccepted() => throw new IOException(Rejection);
    }
}
