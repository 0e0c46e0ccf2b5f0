using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Notifications;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Notifications;

public sealed class NotifierTests(ITestOutputHelper output)
{
    private const string Secret = "a secret of its own";

    [Fact]
    public async Task Three_nodes_tell_each_event_once_although_the_mail_server_the_teller_and_the_store_fail()
    {
        using var inbox = new Inbox();
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
                options.Notify = new()
                {
                    Gather = TimeSpan.FromSeconds(0.2),
                    Pause = TimeSpan.FromSeconds(1),
                    Mail =
                    {
                        To = "ops@example.com",
                        Server = inbox.MailServer,
                        Events = "In, lost",
                    },
                    Webhook = { Url = inbox.Url, Secret = Secret },
                },
        };
        var nodes = await net.StartInOrderAsync("ann", "bob", "carl");
        using var store = new TestStore(nodes[0].Node.Store);
        await TestNet.UntilAsync(
            "what was posted is noted",
            () => store.Execute("SELECT count(*) FROM ac_event WHERE told = 2"),
            found => found is 3L
        );
        await TestNet.UntilAsync(
            "ann warns",
            () => nodes[0].Features.Stages.Warnings,
            found => found.Any(w => w.Text.StartsWith("Cluster:Notify:Mail fails", StringComparison.Ordinal))
        );

        await nodes[0].CrashAsync();
        inbox.OpenMail();
        await TestNet.UntilAsync(
            "all is told",
            () => store.Execute("SELECT count(*) FROM ac_event WHERE told = 3"),
            found => found is 4L
        );
        Assert.Matches(
            @"^.* ann has joined\s+.* bob has joined\s+.* carl has joined\s+.* ann is lost: its process has ended.*\s*$",
            string.Join('\n', inbox.Mails.Select(mail => mail.TextBody))
        );
        var mails = inbox.Mails.Count;
        Assert.InRange(mails, 1, 2);

        foreach (var node in nodes)
            node.CutStore();
        await PostedAsync("in ann, in bob, in carl, lost ann, store bob");
        foreach (var node in nodes)
            node.HealStore();
        await PostedAsync("in ann, in bob, in carl, lost ann, store bob, store bob");
        await nodes[2].StopAsync();
        await PostedAsync("in ann, in bob, in carl, lost ann, store bob, store bob, out carl");

        Assert.Equal(mails, inbox.Mails.Count);
        Assert.All(inbox.Posts, post =>
            Assert.Equal(
                $"v1,{Convert.ToBase64String(HMACSHA256.HashData(Encoding.UTF8.GetBytes(Secret), Encoding.UTF8.GetBytes($"{post.Id}.{post.Time}.{post.Body}")))}",
                post.Signature
            )
        );

        Task PostedAsync(string events) =>
            TestNet.UntilAsync(
                events,
                () =>
                    string.Join(
                        ", ",
                        inbox
                            .Posts.SelectMany(post => JsonNode.Parse(post.Body)!["events"]!.AsArray())
                            .Select(e => $"{e!["kind"]} {e["node"]}")
                    ),
                found => found == events
            );
    }

    [Fact]
    public async Task Text_in_a_mail_stays_text_and_a_receiver_who_is_gone_keeps_it_from_nobody()
    {
        using var inbox = new Inbox();
        inbox.OpenMail();
        var warning = await new MailChannel(
            new() { To = "ops@example.com; gone@example.com", Server = inbox.MailServer }
        ).SendAsync(
            "id",
            [ClusterEvent.New(ClusterEvent.Checker, "ann", "<b>東京</b>\r\nBcc: eve@example.com")],
            default
        );
        Assert.StartsWith("the server rejected recipient 2 with 550", warning, StringComparison.Ordinal);
        var mail = Assert.Single(inbox.Mails);
        Assert.Equal(
            ("[ActorCluster] <b>東京</b>  Bcc: eve@example.com", 0, "text/plain"),
            (mail.Subject, mail.Bcc.Count, mail.Body!.ContentType.MimeType)
        );
    }
}
