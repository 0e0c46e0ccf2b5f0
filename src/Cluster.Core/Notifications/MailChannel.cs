using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Common;
using ActorCluster.Events;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace ActorCluster.Notifications;

/// <summary>Plain text alone, so nothing in a name is obeyed.</summary>
internal sealed class MailChannel(MailOptions options) : IChannel
{
    public string Name => nameof(NotifyOptions.Mail);

    public int Bit => 1;

    public string Events => options.Events;

    public async Task<string?> SendAsync(string id, IReadOnlyList<ClusterEvent> events, CancellationToken cancel)
    {
        using var mail = new MimeMessage
        {
            MessageId = $"{id}@actorcluster",
            Subject =
                $"[ActorCluster] {OneLine.Of(events[0].Text, 100)}{(events.Count > 1 ? $" (and {events.Count - 1} more)" : "")}",
            Body = new TextPart("plain")
            {
                Text = string.Concat(events.Select(e => $"{e.At:u}  {e.Kind}  {OneLine.Of(e.Text)}\n")),
            },
        };
        mail.Headers.Add("Auto-Submitted", "auto-generated");
        mail.To.AddRange(options.Receivers.Select(MailboxAddress.Parse));
        mail.From.Add(options.From.Length > 0 ? MailboxAddress.Parse(options.From) : mail.To[0]);

        var server = options.ServerUrl!;
        var safety =
            server.Scheme == "smtps" ? SecureSocketOptions.SslOnConnect
            : options.RootCertificate.Length > 0 ? SecureSocketOptions.StartTls
            : server.IsLoopback ? SecureSocketOptions.None
            : options.User.Length > 0 ? SecureSocketOptions.StartTls
            : SecureSocketOptions.StartTlsWhenAvailable;
        using var client = new Client();
        if (options.RootCertificate.Length > 0)
        {
            client.CheckCertificateRevocation = false; // A private authority seldom publishes a list that can be reached.
            client.ServerCertificateValidationCallback = (_, certificate, sent, errors) =>
                IsTrusted(certificate, sent, errors);
        }

        await client.ConnectAsync(server.IdnHost, Math.Max(0, server.Port), safety, cancel).ConfigureAwait(false);
        if (options.User.Length > 0)
            await client.AuthenticateAsync(options.User, options.Password, cancel).ConfigureAwait(false);
        await client.SendAsync(mail, cancel).ConfigureAwait(false);
        await client.DisconnectAsync(quit: true, cancel).ConfigureAwait(false);
        return client.Refusal;
    }

    /// <summary>The name must match, and the chain must end at one of the configured certificates.</summary>
    private bool IsTrusted(X509Certificate? certificate, X509Chain? sent, SslPolicyErrors errors)
    {
        if (certificate is not X509Certificate2 shown || (errors & ~SslPolicyErrors.RemoteCertificateChainErrors) != 0)
            return false;
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.CustomTrustStore.AddRange(options.ReadRoots());
        if (sent is not null)
            chain.ChainPolicy.ExtraStore.AddRange(sent.ChainPolicy.ExtraStore);
        return chain.Build(shown);
    }

    private sealed class Client : SmtpClient
    {
        /// <summary>Names no address: the doctor's warnings are open to everybody.</summary>
        public string? Refusal { get; private set; }

        /// <summary>One full mailbox must not keep the mail from all others.</summary>
        protected override void OnRecipientNotAccepted(
            MimeMessage message,
            MailboxAddress mailbox,
            SmtpResponse response
        ) =>
            Refusal ??=
                $"the server refuses receiver {message.To.IndexOf(mailbox) + 1} with {(int)response.StatusCode} {response.StatusCode}";

        protected override void OnNoRecipientsAccepted(MimeMessage message) => throw new IOException(Refusal);
    }
}
