using System.Net;
using System.Text.Json.Nodes;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Feed;

/// <summary>The model-based test holds the rule of who is reached. These are the options around it.</summary>
public sealed class ReplyNoticeTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(false, true, 1, "named")]
    [InlineData(true, false, 2, "named")]
    [InlineData(true, true, 2, "plain")]
    public async Task A_reply_reaches_a_webhook_only_if_both_have_asked(
        bool ofInbox,
        bool ofWebhook,
        int mentions,
        string first
    )
    {
        var url = $"http://127.0.0.1:{TestPorts.Next()}/";
        using var receiver = new HttpListener { Prefixes = { url } };
        receiver.Start();
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
            {
                options.Inbox.ReplyNotices = ofInbox;
                options.Inbox.NoticeDelay = TimeSpan.FromSeconds(1);
                options.Webhooks["mail"] = new()
                {
                    Url = url,
                    Secret = "the secret of this webhook",
                    Events = "message.unread",
                    ReplyNotices = ofWebhook,
                };
            },
        };
        var rooms = (await net.StartInOrderAsync("one"))[0].Rooms;
        foreach (var user in (string[])["ann", "bob"])
            await rooms.JoinAsync("shop", user);
        var root = (await rooms.SayAsync("shop", "ann", "Which day?")).Seq;

        await rooms.SendAsync("shop", "bob", new("plain") { ReplyTo = root });
        await rooms.SendAsync("shop", "bob", new("named @ann") { ReplyTo = root });
        var call = await receiver.GetContextAsync().WaitAsync(TestCluster.DefaultTimeout);
        var body = await JsonNode.ParseAsync(call.Request.InputStream);
        call.Response.Close();

        Assert.StartsWith(first, (string?)body!["data"]!["text"], StringComparison.Ordinal);
        Assert.Equal(mentions, (await rooms.RoomsOfAsync("ann")).Single().Mentions);
    }
}
