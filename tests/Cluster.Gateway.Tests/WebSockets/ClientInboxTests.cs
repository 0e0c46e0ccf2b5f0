using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorCluster.Client;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Gateway.Tests;

/// <summary>The .NET client's inbox and outbox, with real nodes.</summary>
public sealed class ClientInboxTests : IDisposable
{
    private readonly TempFolder _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Messages_arrive_once_and_in_order_whichever_write_the_program_ends_at()
    {
        await using var node = await RealNode.StartAsync(_folder);
        var rooms = node.Get<ActorCluster.ChatRooms.IChatRooms>();
        string[] texts = ["one", "two", "three"];
        for (var writes = 0; writes < 2 * texts.Length; writes++)
        {
            var room = $"desk{writes}";
            var store = new FolderOutboxStore(_folder.At(room));
            await using (var first = await ChatUser.ConnectAsync("ann", node.Url))
            {
                await first.Client.JoinAsync(room, Cancel);
                var outbox = await first.Client.Inbox.OpenOutboxAsync(
                    "ann",
                    new FillingStore(store, texts.Length + writes),
                    Cancel
                );
                foreach (var text in texts)
                    await outbox.SendAsync(new(room, text));
                await Assert.ThrowsAsync<IOException>(() => outbox.RunAsync(Cancel));
            }

            await using var next = await ChatUser.ConnectAsync("ann", node.Url);
            Assert.Empty(await DrainAsync(await next.Client.Inbox.OpenOutboxAsync("ann", store, Cancel)));
            Assert.Equal(texts, (await rooms.MessagesAsync(room, cancel: Cancel)).Select(message => message.Text));
        }
    }

    [Fact]
    public async Task A_waiting_message_reaches_neither_a_later_room_nor_another_account()
    {
        await using var node = await RealNode.StartAsync(_folder);
        await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
        await using var bob = await ChatUser.ConnectAsync("bob", node.Url);
        var store = new FolderOutboxStore(_folder.At("outbox"));
        var outbox = await ann.Client.Inbox.OpenOutboxAsync("ann", store, Cancel);
        await ann.Client.JoinAsync("desk", Cancel);
        await outbox.SendAsync(new("desk", "secret") { SeenSeq = 1 });

        await Assert.ThrowsAsync<CommandRefusedException>(() => ann.Client.Inbox.DeleteRoomAsync("desk", Cancel));
        await Assert.ThrowsAsync<CommandRefusedException>(() => ann.Client.Inbox.ReceiptsAsync("desk", Cancel));
        await node.Get<ActorCluster.ChatRooms.IChatRooms>().DeleteRoomAsync("desk", "ann", cancel: Cancel);
        await ann.UntilAsync("the end", user => user.Ended is [{ Code: ErrorCodes.RoomDeleted }], _ => "none");
        await ann.Client.JoinAsync("desk", Cancel);

        var foreign = await bob.Client.Inbox.OpenOutboxAsync("ann", store, Cancel);
        Assert.Equal(
            ErrorCodes.OtherUser,
            (await Assert.ThrowsAsync<ClusterClientException>(() => foreign.RunAsync(Cancel))).Code
        );
        Assert.True(await DrainAsync(outbox) is [{ Code: ErrorCodes.NotInRoom, Message.Text: "secret" }]);

        var key = await outbox.SendAsync(new("annex", "early"));
        Assert.Equal(2, (await DrainAsync(outbox)).Count);
        await ann.Client.JoinAsync("annex", Cancel);
        await outbox.RetryAsync(key);
        Assert.Single(await DrainAsync(outbox));

        var deep = System.Text.Json.JsonElement.Parse(new string('[', 63) + new string(']', 63));
        await outbox.SendAsync(new("annex", "") { Type = "deep", Data = deep });
        Assert.Equal(ErrorCodes.DataTooDeep, (await DrainAsync(outbox))[^1].Code);
    }

    [Fact]
    public async Task A_waiting_message_is_rejected_if_the_database_has_lost_its_room_or_what_it_answers()
    {
        var room = RoomAddress.Private("ticket-7");
        var store = new FolderOutboxStore(_folder.At("outbox"));
        using var restored = new TempFolder();
        foreach (var (folder, text) in new[] { (_folder, "secret"), (restored, "hello") })
        {
            await using var node = await RealNode.StartAsync(folder);
            await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
            var delivered = 0;
            ann.Client.ItemsReceived += batch => delivered += batch.Items.Count(item => item.Seq == 2);
            await ann.Client.Inbox.CreateWithHistoryAsync(room, "A ticket");
            await ann.Client.SayAsync(room, "seen", Cancel);
            await ann.Client.JoinAsync("hall", Cancel);
            var asked = await ann.Client.SayAsync("hall", $"{text}?", Cancel);
            await Eventually.IsAsync("both are delivered", () => delivered == 2, () => $"{delivered}");
            var outbox = await ann.Client.Inbox.OpenOutboxAsync("ann", store, Cancel);
            await outbox.SendAsync(new(room, text));
            await outbox.SendAsync(new("hall", text) { Reply = asked });
            if (folder != restored)
                continue;
            foreach (var rejected in await DrainAsync(outbox))
                await outbox.RetryAsync(rejected.Key);
            Assert.Equal(
                [(ErrorCodes.NotInRoom, "secret"), (ErrorCodes.NoSuchMessage, "secret")],
                (await DrainAsync(outbox)).Select(entry => (entry.Code!, entry.Message.Text))
            );
        }
    }

    [Fact]
    public async Task Waiting_commands_spare_the_successor_of_their_room_and_a_discarded_message_is_not_sent()
    {
        await using var node = await RealNode.StartAsync(_folder, configure: options =>
            options.Inbox.ClientsDeleteRooms = true
        );
        var rooms = node.Get<ActorCluster.ChatRooms.IChatRooms>();
        var online = Task.FromResult("ann");
        await using var ann = new ClusterClient(
            new()
            {
                Hosts = [node.Url],
                User = "ann",
                AccessToken = async _ => await online,
            }
        );
        await ann.ConnectAsync(Cancel);
        await ann.JoinAsync("desk", Cancel);
        await ann.JoinAsync("hall", Cancel);
        var outbox = await ann.Inbox.OpenOutboxAsync("ann", new FolderOutboxStore(_folder.At("outbox")), Cancel);
        var back = new TaskCompletionSource<string>();
        online = back.Task;
        Assert.Equal(1, node.Get<ClusterGateway>().Disconnect("ann", session: null));
        await Eventually.IsAsync("ann is offline", () => ann.Node == "", () => ann.Node);

        Task[] waiting = [ann.DoAsync("desk", "ban", "bob", cancel: Cancel), ann.Inbox.DeleteRoomAsync("desk", Cancel)];
        var regretted = await outbox.SendAsync(new("hall", "regretted"));
        var drained = DrainAsync(outbox);
        await outbox.SendAsync(new("hall", "meant"));
        await rooms.DeleteRoomAsync("desk", "ann", cancel: Cancel);
        await rooms.JoinAsync("desk", "ann", Cancel);
        await outbox.DiscardAsync(regretted);
        back.SetResult("ann");

        foreach (var command in waiting)
            Assert.Equal(ErrorCodes.NotInRoom, (await Assert.ThrowsAsync<CommandRefusedException>(() => command)).Code);
        await drained;
        Assert.Equal("meant", Assert.Single(await rooms.MessagesAsync("hall", cancel: Cancel)).Text);
        for (var round = 0; round < 20; round++)
        {
            await ann.JoinAsync("desk", Cancel);
            await ann.Inbox.DeleteRoomAsync("desk", Cancel);
        }
    }

    [Fact]
    public async Task A_support_room_has_shared_history_receipts_notices_and_an_end_across_nodes()
    {
        var url = new Uri($"http://127.0.0.1:{TestPorts.Next()}");
        ConcurrentQueue<JsonNode> posted = [];
        ConcurrentQueue<MemberReceipt> receipts = [];
        RequestDelegate receive = async context =>
            posted.Enqueue(
                (await JsonNode.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted))!
            );
        await using var one = await StartAsync("node1", url);
        await using var two = await StartAsync("node2", null);
        await using var ann = await ChatUser.ConnectAsync("ann", one.Url);
        await using var bob = await ChatUser.ConnectAsync("bob", two.Url);
        var room = RoomAddress.Private("case");
        await ann.Client.Inbox.CreateWithHistoryAsync(room, "Case", cancel: Cancel);
        await ann.Client.SayAsync(room, "earlier", Cancel);
        await one.Get<ActorCluster.ChatRooms.IChatRooms>()
            .DoAsync(
                ActorCluster.ChatRooms.RoomName.Private("case"),
                "ann",
                ActorCluster.ChatRooms.RoomAct.Invite,
                "bob",
                cancel: Cancel
            );
        await bob.Client.JoinAsync(room, Cancel);
        await bob.Client.Inbox.SetNotifyAsync(room, "all", Cancel);
        await bob.Client.Inbox.MuteAsync(room, DateTimeOffset.UnixEpoch.AddYears(50), Cancel);

        var listed = (await bob.Client.Inbox.RoomsAsync(cancel: Cancel)).Rooms;
        Assert.True(listed is [{ LastMessage.Text: "earlier", Notify: "all", MutedUntil.Year: 2020 }]);
        Assert.Same(
            listed[0].LastMessage!.Value.Text,
            (await bob.Client.Inbox.RoomsAsync(listed, cancel: Cancel)).Rooms[0].LastMessage!.Value.Text
        );

        ann.Client.Inbox.ReceiptReceived += receipts.Enqueue;
        Assert.Empty(await ann.Client.Inbox.ReceiptsAsync(room, Cancel));
        var seq = await ann.Client.SayAsync(room, "hello", Cancel);
        await Eventually.IsAsync("a notice", () => !posted.IsEmpty, () => "none");
        await bob.Client.MarkReadAsync(room, seq, Cancel);
        await Eventually.IsAsync("a receipt", () => receipts.Contains(new(room, "bob", seq)), () => "none");
        Assert.Equal(seq, (await ann.Client.Inbox.ReceiptsAsync(room, Cancel))["bob"]);

        await ann.Client.Inbox.DeleteRoomAsync(room, Cancel);
        await Eventually.IsAsync("the deletion", () => posted.Count == 2, () => $"{posted.Count}");
        Assert.Equal(
            ["message.unread bob Case", "room.deleted  "],
            posted.Select(body => $"{body["type"]} {body["data"]!["recipient"]} {body["data"]!["title"]}")
        );

        Task<RealNode> StartAsync(string name, Uri? at) =>
            RealNode.StartAsync(
                _folder,
                name,
                at,
                map: app => app.MapPost("/hook", receive),
                configure: options =>
                {
                    options.Inbox = new()
                    {
                        Receipts = true,
                        ClientsDeleteRooms = true,
                        NoticeDelay = TimeSpan.FromSeconds(1),
                    };
                    options.Webhooks["desk"] = new()
                    {
                        Url = $"{url}hook",
                        Secret = $"whsec_{Convert.ToBase64String(new byte[32])}",
                        Events = "message.unread,room.deleted",
                    };
                }
            );
    }

    [Fact]
    public async Task An_oversized_or_outdated_message_is_rejected_and_holds_up_no_other()
    {
        await using var node = await RealNode.StartAsync(_folder);
        await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
        await ann.Client.JoinAsync("desk", Cancel);
        var store = new FolderOutboxStore(_folder.At("outbox"));
        await using var yesterday = new ClusterClient(
            new() { Hosts = [node.Url], Time = new FakeTimeProvider(DateTimeOffset.UtcNow.AddDays(-1)) }
        );
        await (await yesterday.Inbox.OpenOutboxAsync("ann", store, Cancel)).SendAsync(new("desk", "old"));
        var outbox = await ann.Client.Inbox.OpenOutboxAsync("ann", store, Cancel);

        await outbox.SendAsync(new("desk", new string('x', 66_000)));
        await outbox.SendAsync(new("desk", "next"));

        Assert.Equal([ErrorCodes.Outdated, "BadCommand"], (await DrainAsync(outbox)).Select(entry => entry.Code));
    }

    [Fact]
    public async Task Receipts_end_with_the_twenty_first_member()
    {
        await using var node = await RealNode.StartAsync(_folder, configure: options => options.Inbox.Receipts = true);
        var rooms = node.Get<ActorCluster.ChatRooms.IChatRooms>();
        await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
        await ann.Client.JoinAsync("desk", Cancel);
        for (var member = 2; member <= 20; member++)
            await rooms.JoinAsync("desk", $"user{member}", cancel: Cancel);
        await rooms.ReadUpToAsync("desk", "user2", await ann.Client.SayAsync("desk", "hello", Cancel), Cancel);
        Assert.Contains("user2", (await ann.Client.Inbox.ReceiptsAsync("desk", Cancel)).Keys);

        await rooms.JoinAsync("desk", "user21", cancel: Cancel);

        Assert.Empty(await ann.Client.Inbox.ReceiptsAsync("desk", Cancel));
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Runs an outbox until nothing waits, and returns what was rejected.</summary>
    private static async Task<IReadOnlyList<OutboxEntry>> DrainAsync(ClientOutbox outbox)
    {
        using var stop = new CancellationTokenSource();
        var running = outbox.RunAsync(stop.Token);
        await Eventually.IsAsync(
            "nothing waits",
            () => outbox.Entries.All(entry => entry.Code is not null),
            () => $"{running.Exception}"
        );
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        return outbox.Entries;
    }

    private sealed class FillingStore(IOutboxStore inner, int writes) : IOutboxStore
    {
        public Task<byte[]> ReadAsync(string user, CancellationToken cancel) => inner.ReadAsync(user, cancel);

        public Task WriteAsync(string user, byte[] content) =>
            writes-- > 0 ? inner.WriteAsync(user, content) : throw new IOException("The disk is full.");
    }
}
