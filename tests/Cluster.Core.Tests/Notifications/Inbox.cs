using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography.X509Certificates;
using MimeKit;
using SmtpServer;
using SmtpServer.ComponentModel;
using SmtpServer.Mail;
using SmtpServer.Protocol;
using SmtpServer.Storage;

namespace ActorCluster.Tests.Notifications;

/// <summary>A mail server and a receiver of webhooks on loopback. The mail server is down until it is opened.</summary>
internal sealed class Inbox : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly HttpListener _http = new();
    private readonly int _mailPort = TestPorts.Next();

    public Inbox()
    {
        _http.Prefixes.Add(Url);
        _http.Start();
        _ = Task.Run(async () =>
        {
            while (await _http.GetContextAsync() is { Request: { Headers: var headers } request } context)
            {
                Posts.Enqueue(
                    (
                        headers["webhook-id"]!,
                        headers["webhook-timestamp"]!,
                        headers["webhook-signature"]!,
                        await new StreamReader(request.InputStream).ReadToEndAsync()
                    )
                );
                context.Response.Close();
            }
        });
    }

    public string Url { get; } = $"http://127.0.0.1:{TestPorts.Next()}/";

    public string MailServer => $"127.0.0.1:{_mailPort}";

    public ConcurrentQueue<MimeMessage> Mails { get; } = [];

    public ConcurrentQueue<(string Id, string Time, string Signature, string Body)> Posts { get; } = [];

    /// <param name="certificate">With one, the server offers STARTTLS.</param>
    public void OpenMail(X509Certificate2? certificate = null)
    {
        var services = new ServiceProvider();
        services.Add(new Store(Mails));
        services.Add(new Filter());
        var options = new SmtpServerOptionsBuilder()
            .ServerName("localhost")
            .Endpoint(at =>
                (certificate is null ? at : at.Certificate(certificate)).Endpoint(
                    new IPEndPoint(IPAddress.Loopback, _mailPort)
                )
            )
            .Build();
        _ = new SmtpServer.SmtpServer(options, services).StartAsync(_stop.Token);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _http.Close();
    }

    private sealed class Filter : MailboxFilter
    {
        public override Task<bool> CanDeliverToAsync(
            ISessionContext context,
            IMailbox to,
            IMailbox from,
            CancellationToken cancellationToken
        ) => Task.FromResult(to.User != "gone");
    }

    private sealed class Store(ConcurrentQueue<MimeMessage> mails) : MessageStore
    {
        public override async Task<SmtpResponse> SaveAsync(
            ISessionContext context,
            IMessageTransaction transaction,
            ReadOnlySequence<byte> buffer,
            CancellationToken cancellationToken
        )
        {
            mails.Enqueue(await MimeMessage.LoadAsync(new MemoryStream(buffer.ToArray()), cancellationToken));
            return SmtpResponse.Ok;
        }
    }
}
